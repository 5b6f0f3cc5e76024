package dev.viewstamped.internal.feature.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.spi.Causes;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.log.LogAccessor;
import org.springframework.kafka.KafkaException.Level;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.SeekUtils;

/**
 * Has the records that a {@link WaitingListener} returns delivered again. The container's
 * error handler and its processor of rollbacks do not see those records, so they neither
 * count an attempt nor skip them. They receive all other failures unchanged.
 */
final class KafkaRedelivery {

	private static final LogAccessor logger = new LogAccessor(NonBlockingLog.of(KafkaRedelivery.class));

	private final WaitingListener listener;

	KafkaRedelivery(WaitingListener listener) {
		this.listener = listener;
	}

	<K, V> void install(AbstractMessageListenerContainer<K, V> container) {
		CommonErrorHandler handler = container.getCommonErrorHandler();
		if (handler == null && !isTransactional(container.getContainerProperties())) {
			// The container would create this default when it starts
			handler = new DefaultErrorHandler();
		}
		if (handler != null) {
			container.setCommonErrorHandler(proxy(handler, this::handleError));
		}
		AfterRollbackProcessor<? super K, ? super V> processor = container.getAfterRollbackProcessor();
		container.setAfterRollbackProcessor(proxy(processor, KafkaRedelivery::processRollback));
	}

	@SuppressWarnings("removal") // The container still honours the deprecated property
	private static boolean isTransactional(ContainerProperties properties) {
		return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
	}

	@SuppressWarnings("unchecked")
	private static <T> T proxy(T target, MethodInterceptor interceptor) {
		ProxyFactory factory = new ProxyFactory(target);
		factory.addAdvice(interceptor);
		return (T) factory.getProxy();
	}

	/**
	 * Intercept the methods of {@link CommonErrorHandler} that receive an exception,
	 * records, a consumer and a container.
	 */
	private @Nullable Object handleError(MethodInvocation call) throws Throwable {
		@Nullable Object[] arguments = call.getArguments();
		if (!(arguments.length >= 4 && arguments[0] instanceof Exception thrown && arguments[1] != null
				&& arguments[2] instanceof Consumer<?, ?> consumer
				&& arguments[3] instanceof MessageListenerContainer container
				&& (isReturned(thrown) || this.listener.delays(arguments[1], thrown)))) {
			return call.proceed();
		}
		return switch (call.getMethod().getName()) {
			case "handleOne" -> false;
			case "handleBatchAndReturnRemaining" -> arguments[1];
			default -> {
				// Without a recovery, this seeks and throws what the container expects
				SeekUtils.seekOrRecover(thrown, toList(arguments[1]), consumer, container, false, (record, ex) -> false,
						logger, Level.DEBUG);
				yield null;
			}
		};
	}

	/**
	 * Intercept the methods of {@link AfterRollbackProcessor}, whose arguments start with
	 * the records, and end with a consumer, a container, an exception and two options.
	 */
	private static @Nullable Object processRollback(MethodInvocation call) throws Throwable {
		@Nullable Object[] arguments = call.getArguments();
		int last = arguments.length - 1;
		if (last >= 5 && arguments[last - 2] instanceof Exception thrown
				&& arguments[last - 4] instanceof Consumer<?, ?> consumer && isReturned(thrown)) {
			SeekUtils.doSeeksToBegin(toList(arguments[0]), consumer, logger);
			return null;
		}
		return call.proceed();
	}

	private static boolean isReturned(Exception thrown) {
		return Causes.first(thrown, (cause) -> (cause instanceof MessageReturnedException) ? cause : null) != null;
	}

	private static List<ConsumerRecord<?, ?>> toList(@Nullable Object records) {
		List<ConsumerRecord<?, ?>> list = new ArrayList<>();
		((Iterable<?>) Objects.requireNonNull(records)).forEach((record) -> list.add((ConsumerRecord<?, ?>) record));
		return list;
	}

}
