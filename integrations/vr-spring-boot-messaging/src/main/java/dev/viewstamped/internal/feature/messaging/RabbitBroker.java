package dev.viewstamped.internal.feature.messaging;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.rabbitmq.client.Channel;
import org.jspecify.annotations.Nullable;

import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.core.MessageListener;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.adapter.AbstractAdaptableMessageListener;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Adapts RabbitMQ listener containers. A quorum queue limits how often it delivers a
 * message, so a listener keeps its message until the container stops.
 */
public final class RabbitBroker implements Broker {

	private final ListableBeanFactory beans;

	public RabbitBroker(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Stream<?> containers() {
		return Stream.concat(
				this.beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false).values().stream(),
				this.beans.getBeanProvider(RabbitListenerEndpointRegistry.class)
					.stream()
					.flatMap((registry) -> registry.getListenerContainers().stream()));
	}

	@Override
	public @Nullable ListenerContainer adapt(Object container) {
		return (container instanceof AbstractMessageListenerContainer rabbit) ? new Container(rabbit) : null;
	}

	private record Container(AbstractMessageListenerContainer container) implements ListenerContainer {

		@Override
		public String describe() {
			return "the RabbitMQ queues " + List.of(this.container.getQueueNames());
		}

		@Override
		public @Nullable Object listener() {
			return this.container.getMessageListener();
		}

		@Override
		public void install(Object listener, WaitingListener advice) {
			ProxyFactory factory = advice.proxyFactory(listener);
			// The container asks an adapter how it settles messages, and lets it trace
			// replies
			factory.setProxyTargetClass(listener instanceof AbstractAdaptableMessageListener
					&& !Modifier.isFinal(listener.getClass().getModifiers()));
			this.container.setupMessageListener((MessageListener) factory.getProxy());
		}

		/**
		 * The container's advice chain cannot be extended, but only replaced. So install
		 * the advice just before the first message.
		 */
		@Override
		public void installLater(WaitingListener advice) {
			this.container.addAfterReceivePostProcessors((message) -> {
				Object listener = Objects.requireNonNull(listener());
				if (!(listener instanceof WaitingListener.Installed)) {
					install(listener, advice);
				}
				return message;
			});
		}

		@Override
		public Object keyOf(Object message) {
			return message.hashCode();
		}

		@Override
		public boolean allowsWaiting(long waitedNanos) {
			return this.container.isActive();
		}

		/**
		 * Close the channel, which requeues its messages in their order. An exception
		 * alone would leave it to the application's settings whether the message is
		 * discarded.
		 */
		@Override
		public RuntimeException giveBack(MessageReturnedException reason, @Nullable Object[] arguments)
				throws IOException {
			if (arguments[arguments.length - 1] instanceof Channel channel) {
				channel.abort();
			}
			return new ImmediateRequeueAmqpException(reason);
		}

		@Override
		public boolean isAsynchronous() {
			return listener() instanceof MessageListener listener && listener.isAsyncReplies();
		}

	}

}
