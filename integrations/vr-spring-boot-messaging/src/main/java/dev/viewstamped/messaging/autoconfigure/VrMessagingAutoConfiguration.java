package dev.viewstamped.messaging.autoconfigure;

import java.util.List;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.messaging.Broker;
import dev.viewstamped.internal.feature.messaging.JmsBroker;
import dev.viewstamped.internal.feature.messaging.KafkaBroker;
import dev.viewstamped.internal.feature.messaging.ListenerContainers;
import dev.viewstamped.internal.feature.messaging.RabbitBroker;
import dev.viewstamped.internal.feature.messaging.StreamBinders;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.messaging.ListenerContainerConfigurer;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that makes the listeners of Kafka,
 * JMS and RabbitMQ wait while the group cannot serve their calls. It backs off if the
 * application defines its own {@link ListenerContainerConfigurer}.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@Conditional(VrMessagingAutoConfiguration.OnAnyBroker.class)
@ConditionalOnBean(GroupMonitor.class)
@ConditionalOnMissingBean(ListenerContainerConfigurer.class)
public final class VrMessagingAutoConfiguration {

	private static final String KAFKA = "org.springframework.kafka.listener.MessageListenerContainer";

	private static final String JMS = "org.springframework.jms.listener.MessageListenerContainer";

	private static final String JMS_API = "jakarta.jms.Message";

	private static final String STREAM = "org.springframework.cloud.stream.binder.DefaultBinderFactory";

	private static final String RABBIT = "org.springframework.amqp.rabbit.listener.MessageListenerContainer";

	@Bean
	ListenerContainers vrListenerContainers(List<Broker> brokers, GroupMonitor monitor) {
		return new ListenerContainers(brokers, monitor);
	}

	@Bean
	MeterContributor vrListenerMeters(ListenerContainers containers) {
		return (meters) -> meters.gauge("vr.listeners.waiting", "Threads of message listeners that wait for the group",
				containers, ListenerContainers::waitingThreads);
	}

	@Bean
	@ConditionalOnClass(name = KAFKA)
	Broker vrKafkaBroker(ListableBeanFactory beans) {
		return new KafkaBroker(beans);
	}

	@Bean
	@ConditionalOnClass(name = { JMS, JMS_API })
	Broker vrJmsBroker(ListableBeanFactory beans) {
		return new JmsBroker(beans);
	}

	@Bean
	@ConditionalOnClass(name = RABBIT)
	Broker vrRabbitBroker(ListableBeanFactory beans) {
		return new RabbitBroker(beans);
	}

	@Bean
	SmartInitializingSingleton vrAsyncListenerCheck(ListableBeanFactory beans) {
		return () -> ListenerContainers.warnOfAsyncMethods(beans);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = STREAM)
	static class StreamConfiguration {

		@Bean
		StreamBinders vrStreamBinders(ObjectProvider<ListenerContainers> containers) {
			return new StreamBinders(containers::getObject);
		}

	}

	static class OnAnyBroker extends AnyNestedCondition {

		OnAnyBroker() {
			super(ConfigurationPhase.PARSE_CONFIGURATION);
		}

		@ConditionalOnClass(name = KAFKA)
		static class Kafka {

		}

		@ConditionalOnClass(name = { JMS, JMS_API })
		static class Jms {

		}

		@ConditionalOnClass(name = RABBIT)
		static class Rabbit {

		}

		@ConditionalOnClass(name = STREAM)
		static class CloudStream {

		}

	}

}
