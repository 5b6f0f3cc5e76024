package dev.viewstamped.autoconfigure;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.VrOperations;
import dev.viewstamped.event.EventListeners;
import dev.viewstamped.event.Outbox;
import dev.viewstamped.event.RecentChanges;
import dev.viewstamped.event.RemoteSubscriptions;
import dev.viewstamped.replica.port.ReplicaReport;
import dev.viewstamped.replica.port.Role;
import dev.viewstamped.runtime.ReplicaRuntime;
import dev.viewstamped.runtime.VrNode;
import dev.viewstamped.service.ReplicatedMaps;
import dev.viewstamped.service.ServiceStateMachine;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ReplicatedEventListener}
 * methods.
 */
@AutoConfiguration(after = VrTemplateAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean({ VrOperations.class, VrNode.class, ServiceStateMachine.class })
public final class VrEventAutoConfiguration {

	@Bean
	RecentChanges vrRecentChanges(ReplicatedMaps maps, ServiceStateMachine service) {
		return new RecentChanges(maps, service.changes());
	}

	@Bean
	RemoteSubscriptions vrRemoteSubscriptions(ReplicatedMaps maps, ServiceStateMachine service, RecentChanges recent) {
		return new RemoteSubscriptions(maps, service.changes(), recent);
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	Outbox vrOutbox(ReplicatedMaps maps) {
		return new Outbox(maps);
	}

	@Bean
	EventListeners vrEventListeners(ConfigurableListableBeanFactory beanFactory, ReplicatedMaps maps,
			ServiceStateMachine service, RecentChanges recent, ObjectProvider<Outbox> outbox, VrOperations operations,
			VrNode node) {
		return new EventListeners(beanFactory, maps, service, recent, outbox.getIfAvailable(), operations,
				() -> isPrimary(node));
	}

	private static boolean isPrimary(VrNode node) {
		ReplicaReport replica = node.report().replica();
		return replica != null && replica.role() == Role.PRIMARY && replica.available();
	}

	/**
	 * Listeners may send commands and queries, so they begin after the replica or client,
	 * and end before it.
	 */
	@Bean
	NodeLifecycle vrEventLifecycle(EventListeners listeners) {
		return new NodeLifecycle(NodeLifecycle.PHASE + 1, listeners::start, listeners::stop, listeners::isRunning);
	}

}
