package dev.viewstamped.autoconfigure;

import dev.viewstamped.GroupCondition.Code;
import java.time.Clock;
import java.time.Duration;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.EventListeners;
import dev.viewstamped.internal.feature.event.Outbox;
import dev.viewstamped.internal.feature.event.RecentChanges;
import dev.viewstamped.internal.feature.event.RemoteSubscriptions;
import dev.viewstamped.internal.feature.lock.LeasedLocks;
import dev.viewstamped.internal.feature.lock.LocalLockRequests;
import dev.viewstamped.internal.io.runtime.HeapBudget;
import dev.viewstamped.internal.io.runtime.ReplicaRuntime;
import dev.viewstamped.internal.io.runtime.SystemTime;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import dev.viewstamped.internal.spring.config.ShutdownTimeout;
import dev.viewstamped.internal.spring.context.NodeLifecycle;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ReplicatedEventListener}
 * methods.
 */
@AutoConfiguration(after = { VrTemplateAutoConfiguration.class, VrLocksAutoConfiguration.class })
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean({ VrOperations.class, VrNode.class, ServiceStateMachine.class })
public final class VrEventAutoConfiguration {

	/**
	 * Listeners may use the group and its locks, so they start after both and stop first.
	 */
	private static final int PHASE = NodeLifecycle.PHASE + 2;

	@Bean
	RecentChanges vrRecentChanges(ReplicatedMaps maps, ServiceStateMachine service, ObjectProvider<HeapBudget> heap) {
		long maxBytes = heap.getIfAvailable(() -> HeapBudget.sharedBy(1)).changeBufferBytes();
		return new RecentChanges(maps, service.changes(), maxBytes, System::nanoTime);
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
			VrNode node, LocalLockRequests claims, GroupThreads threads) {
		// Not the ReplicatedLocks bean, which the application may replace
		LeasedLocks locks = new LeasedLocks(claims, operations, new SystemTime(Clock.systemUTC()));
		return new EventListeners(beanFactory, maps, service, recent, outbox.getIfAvailable(), operations, locks,
				() -> isPrimary(node), threads);
	}

	private static boolean isPrimary(VrNode node) {
		ReplicaReport replica = node.report().replica();
		return replica != null && replica.role() == Role.PRIMARY && replica.available();
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	PeriodicTask vrEventSourceWatch(EventListeners listeners, VrNode node, GroupThreads threads) {
		return new PeriodicTask("event-source", PHASE + 1, Duration.ofMillis(250),
				() -> listeners.replicaDetached(isDetached(node.report().replica())), threads);
	}

	private static boolean isDetached(@Nullable ReplicaReport replica) {
		if (replica == null) {
			return false;
		}
		Condition condition = replica.condition();
		return replica.status() == Status.RETIRED || replica.status() == Status.STOPPED
				|| (condition != null && condition.code() == Code.SUPERSEDED);
	}

	@Bean
	NodeLifecycle vrEventLifecycle(EventListeners listeners, Environment environment) {
		Duration timeout = ShutdownTimeout.of(environment, Duration.ZERO);
		return new NodeLifecycle(PHASE, listeners::start, () -> listeners.stop(timeout), listeners::isRunning);
	}

}
