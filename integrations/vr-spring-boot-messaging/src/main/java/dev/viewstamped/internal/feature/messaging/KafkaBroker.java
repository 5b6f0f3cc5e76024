package dev.viewstamped.internal.feature.messaging;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.aopalliance.aop.Advice;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.DefaultIntroductionAdvisor;
import org.springframework.aop.support.DelegatingIntroductionInterceptor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;

/**
 * Adapts Kafka listener containers. A consumer that does not poll in time loses its
 * partitions, so a listener returns its record before that. {@link KafkaRedelivery} then
 * has it delivered again, without using up an attempt.
 */
public final class KafkaBroker implements Broker {

	private static final String POLL_INTERVAL = ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG;

	private final ListableBeanFactory beans;

	public KafkaBroker(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Stream<?> containers() {
		return Stream.concat(
				this.beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false).values().stream(),
				this.beans.getBeanProvider(KafkaListenerEndpointRegistry.class)
					.stream()
					.flatMap((registry) -> registry.getListenerContainers().stream()));
	}

	@Override
	public @Nullable ListenerContainer adapt(Object container) {
		return (container instanceof AbstractMessageListenerContainer<?, ?> kafka)
				? new Container(kafka, maxPollInterval(kafka).dividedBy(2)) : null;
	}

	/**
	 * Return a container's {@code max.poll.interval.ms}. A container does not expose its
	 * consumer factory, so the shortest interval of all factories and binders applies.
	 */
	private Duration maxPollInterval(AbstractMessageListenerContainer<?, ?> container) {
		Object own = container.getContainerProperties().getKafkaConsumerProperties().get(POLL_INTERVAL);
		Object standard = ConsumerConfig.configDef().defaultValues().get(POLL_INTERVAL);
		Stream<Object> intervals = (own != null) ? Stream.of(own)
				: Stream.concat(intervalsOfBinders(), consumerFactories()
					.map((factory) -> factory.getConfigurationProperties().getOrDefault(POLL_INTERVAL, standard)));
		return Duration.ofMillis(intervals.mapToLong((millis) -> Long.parseLong(millis.toString().strip()))
			.min()
			.orElse(((Number) Objects.requireNonNull(standard)).longValue()));
	}

	private Stream<String> intervalsOfBinders() {
		return Binder.get(this.beans.getBean(Environment.class))
			.bind("spring.cloud.stream", Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of)
			.entrySet()
			.stream()
			.filter((property) -> property.getKey().contains(POLL_INTERVAL))
			.map(Map.Entry::getValue);
	}

	private Stream<ConsumerFactory<?, ?>> consumerFactories() {
		return Stream.<ConsumerFactory<?, ?>>concat(
				this.beans.getBeanProvider(ConsumerFactory.class).stream().map((bean) -> (ConsumerFactory<?, ?>) bean),
				this.beans.getBeanProvider(AbstractKafkaListenerContainerFactory.class)
					.stream()
					.map((bean) -> (ConsumerFactory<?, ?>) bean.getConsumerFactory()))
			.filter(Objects::nonNull);
	}

	private static final class Container implements ListenerContainer {

		private final AbstractMessageListenerContainer<?, ?> container;

		private final long patienceNanos;

		/** How long each consumer thread has waited since its last poll, at most. */
		@SuppressWarnings("ThreadLocalUsage") // A thread belongs to one container
		private final ThreadLocal<Long> waitedNanos = ThreadLocal.withInitial(() -> 0L);

		Container(AbstractMessageListenerContainer<?, ?> container, Duration patience) {
			this.container = container;
			this.patienceNanos = patience.toNanos();
		}

		@Override
		public String describe() {
			ContainerProperties properties = this.container.getContainerProperties();
			Object[] topics = (properties.getTopics() != null) ? properties.getTopics()
					: properties.getTopicPartitions();
			return "the Kafka topics " + ((topics != null) ? Arrays.toString(topics) : properties.getTopicPattern());
		}

		@Override
		public @Nullable Object listener() {
			return this.container.getContainerProperties().getMessageListener();
		}

		@Override
		public void install(Object listener, WaitingListener advice) {
			new KafkaRedelivery(advice).install(this.container);
			if (isAsynchronous()) {
				// Its message is acknowledged before its outcome is known, so it cannot
				// wait
				return;
			}
			ProxyFactory factory = advice.proxyFactory(listener);
			// The container follows this interface to find the listener's own type
			DelegatingMessageListener<Object> delegating = () -> listener;
			factory.addAdvisor(0, new DefaultIntroductionAdvisor(new DelegatingIntroductionInterceptor(delegating)));
			ContainerProperties properties = this.container.getContainerProperties();
			// The listener already has the application's advice, which must not run twice
			properties.setAdviceChain();
			properties.setMessageListener(factory.getProxy());
		}

		@Override
		public void installLater(WaitingListener advice) {
			new KafkaRedelivery(advice).install(this.container);
			ContainerProperties properties = this.container.getContainerProperties();
			properties
				.setAdviceChain(
						Stream
							.concat(Stream.of(advice),
									Stream.of(properties.getAdviceChain())
										.filter((it) -> !(it instanceof WaitingListener)))
							.toArray(Advice[]::new));
		}

		@Override
		public Object keyOf(Object message) {
			Object first = (message instanceof Iterable<?> batch && batch.iterator().hasNext())
					? batch.iterator().next() : message;
			return (first instanceof ConsumerRecord<?, ?> record)
					? record.topic() + "-" + record.partition() + "@" + record.offset() : "";
		}

		@Override
		public boolean allowsWaiting(long nanos) {
			this.waitedNanos.set(this.waitedNanos.get() + nanos);
			if (this.waitedNanos.get() >= this.patienceNanos) {
				this.waitedNanos.set(Math.min(this.waitedNanos.get(), nanosSinceOldestPoll()));
			}
			return this.container.isRunning() && this.waitedNanos.get() < this.patienceNanos;
		}

		private long nanosSinceOldestPoll() {
			return this.container.metrics()
				.values()
				.stream()
				.flatMap((metrics) -> metrics.values().stream())
				.filter((metric) -> metric.metricName().name().equals("last-poll-seconds-ago"))
				.mapToLong((metric) -> TimeUnit.SECONDS.toNanos(((Number) metric.metricValue()).longValue() + 1))
				.max()
				.orElse(Long.MAX_VALUE);
		}

		@Override
		public boolean redelivers() {
			return true;
		}

		@Override
		public void onRedelivery() {
			this.waitedNanos.remove();
		}

		@Override
		public boolean isAsynchronous() {
			return listener() instanceof AsyncRepliesAware aware && aware.isAsyncReplies();
		}

	}

}
