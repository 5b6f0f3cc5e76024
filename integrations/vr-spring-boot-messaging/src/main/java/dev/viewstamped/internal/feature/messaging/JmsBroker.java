package dev.viewstamped.internal.feature.messaging;

import java.util.Objects;
import java.util.stream.Stream;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.support.JmsUtils;
import org.springframework.util.ErrorHandler;

/**
 * Adapts JMS listener containers. A JMS broker limits how often it delivers a message, so
 * a listener keeps its message until the container stops, which rolls the session back.
 */
public final class JmsBroker implements Broker {

	private final ListableBeanFactory beans;

	public JmsBroker(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Stream<?> containers() {
		return Stream.concat(
				this.beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false).values().stream(),
				this.beans.getBeanProvider(JmsListenerEndpointRegistry.class)
					.stream()
					.flatMap((registry) -> registry.getListenerContainers().stream()));
	}

	@Override
	public @Nullable ListenerContainer adapt(Object container) {
		return (container instanceof AbstractMessageListenerContainer jms) ? new Container(jms) : null;
	}

	private record Container(AbstractMessageListenerContainer container) implements ListenerContainer {

		@Override
		public String describe() {
			String name = this.container.getDestinationName();
			return "the JMS destination " + ((name != null) ? name : this.container.getDestination());
		}

		@Override
		public @Nullable Object listener() {
			return this.container.getMessageListener();
		}

		@Override
		public void install(Object listener, WaitingListener advice) {
			this.container.setupMessageListener(advice.proxyFactory(listener).getProxy());
			ErrorHandler handler = this.container.getErrorHandler();
			if (handler != null) {
				this.container.setErrorHandler((failure) -> {
					if (!(failure instanceof MessageReturnedException)) {
						handler.handleError(failure);
					}
				});
			}
		}

		@Override
		public Object keyOf(Object message) {
			try {
				return Objects.requireNonNullElse(((Message) message).getJMSMessageID(), message.hashCode());
			}
			catch (JMSException ex) {
				throw JmsUtils.convertJmsAccessException(ex);
			}
		}

		@Override
		public boolean allowsWaiting(long waitedNanos) {
			return this.container.isRunning();
		}

		@Override
		public void rewind(Object message) throws JMSException {
			if (message instanceof BytesMessage bytes) {
				bytes.reset();
			}
			else if (message instanceof StreamMessage stream) {
				stream.reset();
			}
		}

	}

}
