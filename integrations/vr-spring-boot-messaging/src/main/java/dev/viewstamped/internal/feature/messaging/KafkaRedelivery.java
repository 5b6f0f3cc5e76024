package dev.viewstamped.internal.feature.messaging;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;

import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.EOSMode;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.ClassUtils;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Waits after a transient failure of a Kafka listener, and has its records delivered
 * again. The container's error handler and its processor of rollbacks do not see that
 * failure, so they neither count an attempt nor skip a record.
 */
final class KafkaRedelivery {

	/** Seeks to the failed records, and never gives up on one. */
	private final DefaultErrorHandler seeking = new DefaultErrorHandler(
			new FixedBackOff(0, FixedBackOff.UNLIMITED_ATTEMPTS));

	private final WaitingListener listener;

	KafkaRedelivery(WaitingListener listener) {
		this.listener = listener;
		this.seeking.setClassifications(Map.of(), true);
	}

	<K, V> void install(AbstractMessageListenerContainer<K, V> container) {
		boolean transactional = isTransactional(container.getContainerProperties());
		CommonErrorHandler handler = container.getCommonErrorHandler();
		if (handler == null && !transactional) {
			// The container would create this default when it starts
			handler = new DefaultErrorHandler();
		}
		if (handler != null && !(handler instanceof WaitingListener.Installed)) {
			container.setCommonErrorHandler(override(handler, new ErrorHandler(handler, transactional)));
		}
		AfterRollbackProcessor<? super K, ? super V> processor = container.getAfterRollbackProcessor();
		if (!(processor instanceof WaitingListener.Installed)) {
			container.setAfterRollbackProcessor(override(processor, new RollbackProcessor<>(processor)));
		}
	}

	@SuppressWarnings("removal") // The container still honours the deprecated property
	private static boolean isTransactional(ContainerProperties properties) {
		return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
	}

	/**
	 * Return a proxy of the target, in which the methods that another object declares
	 * replace the target's. The other methods differ between releases of Spring.
	 */
	@SuppressWarnings("unchecked")
	private static <T> T override(T target, Object overrides) {
		ProxyFactory factory = new ProxyFactory(target);
		factory.addInterface(WaitingListener.Installed.class);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Method method = ClassUtils.getMostSpecificMethod(call.getMethod(), overrides.getClass());
			return (method.getDeclaringClass() == overrides.getClass())
					? AopUtils.invokeJoinpointUsingReflection(overrides, method, call.getArguments()) : call.proceed();
		});
		return (T) factory.getProxy();
	}

	private static List<ConsumerRecord<?, ?>> toList(Iterable<? extends ConsumerRecord<?, ?>> records) {
		List<ConsumerRecord<?, ?>> list = new ArrayList<>();
		records.forEach(list::add);
		return list;
	}

	private final class ErrorHandler implements CommonErrorHandler {

		private final CommonErrorHandler delegate;

		private final boolean transactional;

		ErrorHandler(CommonErrorHandler delegate, boolean transactional) {
			this.delegate = delegate;
			this.transactional = transactional;
		}

		@Override
		public boolean handleOne(Exception thrown, ConsumerRecord<?, ?> record, Consumer<?, ?> consumer,
				MessageListenerContainer container) {
			return !KafkaRedelivery.this.listener.delays(record, thrown)
					&& this.delegate.handleOne(thrown, record, consumer, container);
		}

		@Override
		public void handleRemaining(Exception thrown, List<ConsumerRecord<?, ?>> records, Consumer<?, ?> consumer,
				MessageListenerContainer container) {
			redeliverIfTransient(thrown, records, consumer, container);
			this.delegate.handleRemaining(thrown, records, consumer, container);
		}

		@Override
		public void handleBatch(Exception thrown, ConsumerRecords<?, ?> batch, Consumer<?, ?> consumer,
				MessageListenerContainer container, Runnable retry) {
			redeliverIfTransient(thrown, batch, consumer, container);
			try {
				this.delegate.handleBatch(thrown, batch, consumer, container, escaping(retry, batch));
			}
			catch (Escape escape) {
				redeliver(escape.failure, batch, consumer, container);
			}
		}

		@Override
		@SuppressWarnings("unchecked")
		public <K, V> ConsumerRecords<K, V> handleBatchAndReturnRemaining(Exception thrown, ConsumerRecords<?, ?> batch,
				Consumer<?, ?> consumer, MessageListenerContainer container, Runnable retry) {
			try {
				return KafkaRedelivery.this.listener.delays(batch, thrown) ? (ConsumerRecords<K, V>) batch
						: this.delegate.handleBatchAndReturnRemaining(thrown, batch, consumer, container,
								escaping(retry, batch));
			}
			catch (Escape _) {
				return (ConsumerRecords<K, V>) batch;
			}
		}

		/**
		 * An error handler may retry a batch by itself, and would count any exception.
		 */
		private Runnable escaping(Runnable retry, ConsumerRecords<?, ?> batch) {
			return () -> {
				try {
					retry.run();
				}
				catch (RuntimeException ex) {
					if (isTransient(ex, batch)) {
						throw new Escape(ex);
					}
					throw ex;
				}
			};
		}

		private void redeliverIfTransient(Exception thrown, Iterable<? extends ConsumerRecord<?, ?>> records,
				Consumer<?, ?> consumer, MessageListenerContainer container) {
			if (isTransient(thrown, records)) {
				redeliver(thrown, records, consumer, container);
			}
		}

		/**
		 * In a transaction, the wait is left to the processor of the rollback.
		 */
		private boolean isTransient(Exception thrown, Object records) {
			return this.transactional ? WaitingListener.transientCause(thrown) != null
					: KafkaRedelivery.this.listener.delays(records, thrown);
		}

		private void redeliver(Exception thrown, Iterable<? extends ConsumerRecord<?, ?>> records,
				Consumer<?, ?> consumer, MessageListenerContainer container) {
			// This throws the exception that tells the container of a retry
			KafkaRedelivery.this.seeking.handleRemaining(thrown, toList(records), consumer, container);

		}

	}

	private final class RollbackProcessor<K, V> implements AfterRollbackProcessor<K, V> {

		private final AfterRollbackProcessor<K, V> delegate;

		RollbackProcessor(AfterRollbackProcessor<K, V> delegate) {
			this.delegate = delegate;
		}

		@Override
		public void process(List<ConsumerRecord<K, V>> records, Consumer<K, V> consumer,
				MessageListenerContainer container, Exception thrown, boolean recoverable, EOSMode mode) {
			if (!redelivers(records, consumer, thrown)) {
				this.delegate.process(records, consumer, container, thrown, recoverable, mode);
			}
		}

		@Override
		public void processBatch(ConsumerRecords<K, V> batch, List<ConsumerRecord<K, V>> records,
				Consumer<K, V> consumer, MessageListenerContainer container, Exception thrown, boolean recoverable,
				EOSMode mode) {
			if (!redelivers(records, consumer, thrown)) {
				this.delegate.processBatch(batch, records, consumer, container, thrown, recoverable, mode);
			}
		}

		private boolean redelivers(List<ConsumerRecord<K, V>> records, Consumer<K, V> consumer, Exception thrown) {
			boolean delayed = KafkaRedelivery.this.listener.delays(records, thrown);
			if (delayed) {
				records.stream()
					.collect(Collectors.toMap((record) -> new TopicPartition(record.topic(), record.partition()),
							ConsumerRecord::offset, Math::min))
					.forEach(consumer::seek);
			}
			return delayed;
		}

	}

	/**
	 * Carries a transient failure past the retries of an error handler.
	 */
	@SuppressWarnings("serial")
	private static final class Escape extends Error {

		private final RuntimeException failure;

		Escape(RuntimeException failure) {
			super(failure);
			this.failure = failure;
		}

	}

}
