package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.io.runtime.NodeReport;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.service.execution.LocalService;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.template.CommandObserver;
import dev.viewstamped.internal.service.template.VrTemplate;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.spring.context.GroupEventPublisher;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link VrTemplate}, and for the
 * event that tells when it can be used.
 */
@AutoConfiguration(after = { VrReplicaAutoConfiguration.class, VrClientAutoConfiguration.class })
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean({ VrClient.class, HandlerRegistry.class, PayloadMapper.class })
public final class VrTemplateAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrTemplateAutoConfiguration.class);

	private static final Duration READY_INTERVAL = Duration.ofMillis(20);

	@Bean
	@ConditionalOnMissingBean(VrOperations.class)
	VrTemplate vrTemplate(VrProperties properties, VrClient client, PayloadMapper mapper, HandlerRegistry registry,
			ObjectProvider<ServiceStateMachine> stateMachine, ObjectProvider<CommandObserver> observers) {
		LocalService service = stateMachine.getIfAvailable();
		int maxCommandBytes = Math.toIntExact(properties.limits().commandSize().toBytes());
		return new VrTemplate(client, mapper, registry, (service != null) ? service : LocalService.NONE,
				properties.timing().requestTimeout(), maxCommandBytes, all(observers.orderedStream().toList()));
	}

	@Bean
	@ConditionalOnBean(GroupMonitor.class)
	GroupEventPublisher vrGroupEventPublisher(GroupMonitor monitor, ApplicationEventPublisher publisher) {
		return new GroupEventPublisher(monitor, publisher);
	}

	@Bean
	@ConditionalOnBean(VrNode.class)
	PeriodicTask vrGroupReadyPublisher(VrNode node, ApplicationEventPublisher publisher, GroupThreads threads) {
		return new PeriodicTask("group-ready", SmartLifecycle.DEFAULT_PHASE, READY_INTERVAL,
				() -> !publishWhenReady(node.report(), publisher), threads);
	}

	private static boolean publishWhenReady(NodeReport report, ApplicationEventPublisher publisher) {
		if (report.isAvailable()) {
			try {
				publisher.publishEvent(new GroupReadyEvent(report.group()));
			}
			catch (RuntimeException | Error ex) {
				logger.error("A GroupReadyEvent listener failed. It will not be called again until "
						+ "the application restarts", ex);
			}
		}
		return report.isAvailable();
	}

	private static CommandObserver all(List<CommandObserver> observers) {
		return (command, outcome, nanos) -> observers
			.forEach((observer) -> observer.completed(command, outcome, nanos));
	}

}
