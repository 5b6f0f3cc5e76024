package dev.viewstamped.internal.feature.messaging;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.commons.logging.Log;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cloud.stream.binder.AbstractMessageChannelBinder;
import org.springframework.cloud.stream.binder.Binding;
import org.springframework.cloud.stream.binder.BindingCreatedEvent;
import org.springframework.cloud.stream.binder.DefaultBinderFactory;
import org.springframework.cloud.stream.config.ConsumerEndpointCustomizer;
import org.springframework.cloud.stream.config.ListenerContainerCustomizer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.core.MessageProducer;
import org.springframework.messaging.MessageChannel;
import org.springframework.util.ClassUtils;

/**
 * Makes the consumers of Spring Cloud Stream wait like other listeners. A binder creates
 * its containers itself, and runs its retries and its dead-letter handling inside their
 * listeners. So each container gets a {@link WaitingListener}, and each endpoint hides
 * the failures that it retries from the binder.
 */
public final class StreamBinders implements DefaultBinderFactory.Listener, ApplicationListener<BindingCreatedEvent> {

	private static final Log logger = NonBlockingLog.of(StreamBinders.class);

	private final Supplier<ListenerContainers> containers;

	/** The destinations whose consumers wait, until their bindings are announced. */
	private final Set<String> waiting = ConcurrentHashMap.newKeySet();

	public StreamBinders(Supplier<ListenerContainers> containers) {
		this.containers = containers;
	}

	@Override
	@SuppressWarnings("unchecked")
	public void afterBinderContextInitialized(String configuration, ConfigurableApplicationContext context) {
		context.getBeansOfType(AbstractMessageChannelBinder.class).forEach((name, binder) -> {
			binder.setContainerCustomizer(extend(ListenerContainerCustomizer.class, name, context,
					(arguments) -> configureContainer(arguments.get(0))));
			binder.setConsumerEndpointCustomizer(extend(ConsumerEndpointCustomizer.class, name, context,
					(arguments) -> configureEndpoint((MessageProducer) arguments.get(0), (String) arguments.get(1))));
		});
	}

	/**
	 * Return a customizer that calls those that a binder was given, and then a last step.
	 * It is a proxy, because Kafka's binder looks for further interfaces.
	 */
	private static <T> T extend(Class<T> type, String binder, ConfigurableApplicationContext context,
			Consumer<List<Object>> last) {
		List<Object> injected = Stream.of(context.getBeanFactory().getDependenciesForBean(binder))
			.filter(context::containsBean)
			.map(context::getBean)
			.toList();
		List<T> given = context.getBeanProvider(type).orderedStream().filter(injected::contains).toList();
		ProxyFactory factory = new ProxyFactory(type, (MethodInterceptor) (call) -> {
			Object result = null;
			for (T customizer : given) {
				result = AopUtils.invokeJoinpointUsingReflection(customizer, call.getMethod(), call.getArguments());
			}
			if (call.getMethod().getName().equals("configure")) {
				last.accept(Arrays.asList(call.getArguments()));
			}
			return result;
		});
		given.stream()
			.flatMap((it) -> Stream.of(ClassUtils.getAllInterfaces(it)))
			.filter(type::isAssignableFrom)
			.forEach(factory::addInterface);
		return type.cast(factory.getProxy());
	}

	private void configureContainer(Object container) {
		if (this.containers.get().supports(container)) {
			this.containers.get().configure(container);
		}
	}

	private void configureEndpoint(MessageProducer endpoint, String destination) {
		if (!this.containers.get().takePrepared()) {
			return;
		}
		MessageChannel input = Objects.requireNonNull(endpoint.getOutputChannel());
		endpoint.setOutputChannel((message, timeout) -> {
			try {
				return input.send(message, timeout);
			}
			catch (RuntimeException ex) {
				if (WaitingListener.takesOver(ex)) {
					return true;
				}
				throw ex;
			}
		});
		this.waiting.add(destination);
	}

	@Override
	public void onApplicationEvent(BindingCreatedEvent event) {
		if (event.getSource() instanceof Binding<?> binding && binding.isInput()
				&& !this.waiting.remove(binding.getName())) {
			logger
				.warn(("The consumer of '%s' does not wait for the group, so it can lose a message whose command fails during an outage. "
						+ "If it sends commands, use the binder for Kafka or RabbitMQ, and declare its customizers as beans instead of setting them in a BinderCustomizer")
					.formatted(binding.getName()));
		}
	}

}
