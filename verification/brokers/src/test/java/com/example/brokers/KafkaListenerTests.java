package com.example.brokers;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.VrOperations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.Assert;
import org.springframework.util.backoff.FixedBackOff;
import dev.viewstamped.messaging.ListenerContainerConfigurer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link ListenerScenarios} beside Kafka, with an error handler that skips a record
 * at its first failure.
 */
@Tag("thorough")
class KafkaListenerTests extends ListenerScenarios {

	private static final FixedBackOff NO_RETRY = new FixedBackOff(0, 0);

	private KafkaServer kafka;

	@BeforeAll
	void startAll() throws Exception {
		this.kafka = new KafkaServer();
		start(Listeners.class, "spring.kafka.bootstrap-servers=" + this.kafka.address(),
				"spring.kafka.consumer.auto-offset-reset=earliest", "spring.kafka.consumer.fetch-max-wait=20ms");
	}

	@ParameterizedTest
	@ValueSource(strings = { "impatient", "batch" })
	void recordIsReturnedBeforeThePollIntervalEnds(String topic) throws Exception {
		this.script.refusals.set(Integer.MAX_VALUE);
		send(topic, "a");
		Programs.await("the record was delivered again",
				() -> this.script.invocations.get() >= 3 || !this.script.failed.isEmpty());
		this.script.refusals.set(0);
		awaitApplied("a");
	}

	@Test
	void transientFailureDoesNotUseTheRetriesOfABatch() throws Exception {
		KafkaMessageListenerContainer<String, String> container = container("retried");
		container.getContainerProperties()
			.setMessageListener((BatchMessageListener<String, String>) (batch) -> this.script.on(batch.get(0).value()));
		container.setCommonErrorHandler(
				new DefaultErrorHandler((record, ex) -> this.script.failed.add(ex), new FixedBackOff(0, 1)));
		this.script.refusals.set(2);
		this.script.listener = (message) -> {
			Assert.state(this.script.invocations.get() > 1, "The first attempt fails");
			this.vr.submit(new Apply(message)).join();
		};
		send("retried", "a");
		this.context.getBean(ListenerContainerConfigurer.class).configure(container);
		container.start();
		try {
			awaitApplied("a");
		}
		finally {
			container.stop();
		}
	}

	@Test
	void asynchronousFailureIsRetried() throws Exception {
		this.script.refusals.set(3);
		send("asynchronous", "a");
		awaitApplied("a");
	}

	@Test
	void errorHandlerThatDoesNotSeekKeepsTheRecord() throws Exception {
		DefaultErrorHandler handler = new DefaultErrorHandler((record, ex) -> this.script.failed.add(ex), NO_RETRY);
		handler.setSeekAfterError(false);
		KafkaMessageListenerContainer<String, String> container = container("no-seek");
		container.setCommonErrorHandler(handler);
		this.script.listener = (message) -> this.vr.submit(new Apply(message)).join();
		deliverThrough(container, "no-seek");
	}

	@Test
	@SuppressWarnings("unchecked")
	void transactionOfTheContainerIsRolledBackBeforeTheWait() throws Exception {
		DefaultKafkaProducerFactory<String, String> producers = new DefaultKafkaProducerFactory<>(
				(Map<String, Object>) this.context.getBean(ProducerFactory.class).getConfigurationProperties());
		producers.setTransactionIdPrefix("test-");
		KafkaMessageListenerContainer<String, String> container = container("transactional");
		container.getContainerProperties().setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
		container.setAfterRollbackProcessor(
				new DefaultAfterRollbackProcessor<>((record, ex) -> this.script.failed.add(ex), NO_RETRY));
		deliverThrough(container, "transactional");
		producers.destroy();
	}

	@SuppressWarnings("unchecked")
	private KafkaMessageListenerContainer<String, String> container(String topic) {
		ContainerProperties properties = new ContainerProperties(topic);
		properties.setGroupId(topic);
		properties.setMessageListener((MessageListener<String, String>) (record) -> this.script.on(record.value()));
		return new KafkaMessageListenerContainer<>(
				(ConsumerFactory<String, String>) this.context.getBean(ConsumerFactory.class), properties);
	}

	private void deliverThrough(MessageListenerContainer container, String topic) throws Exception {
		this.script.refusals.set(3);
		send(topic, "a");
		send(topic, "b");
		this.context.getBean(ListenerContainerConfigurer.class).configure(container);
		container.start();
		try {
			awaitApplied("b");
			assertThat(this.script.applied).containsExactly("a", "b");
			assertThat(this.script.invocations).hasValue(5);
		}
		finally {
			container.stop();
		}
	}

	@Override
	void send(String message) throws Exception {
		send("test", message);
	}

	@SuppressWarnings("unchecked")
	private void send(String topic, String message) throws Exception {
		this.context.getBean(KafkaTemplate.class).send(topic, message).get();
	}

	@Override
	void stopListener() {
		container().stop();
	}

	@Override
	void startListener() {
		container().start();
	}

	private MessageListenerContainer container() {
		return this.context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("test");
	}

	@Override
	void stopBroker() {
		this.kafka.close();
	}

	record Listeners(Script script, VrOperations vr) {

		private static final String SHORT_INTERVAL = "max.poll.interval.ms=2000";

		@KafkaListener(id = "test", topics = "test")
		@KafkaListener(id = "impatient", topics = "impatient", properties = SHORT_INTERVAL)
		void on(String message) {
			this.script.on(message);
		}

		@KafkaListener(id = "batch", topics = "batch", batch = "true", properties = SHORT_INTERVAL)
		void onBatch(List<String> messages) {
			messages.forEach(this.script::on);
		}

		@KafkaListener(id = "asynchronous", topics = "asynchronous")
		CompletableFuture<Void> onLater(String message) {
			return this.vr.submit(new Apply(message)).thenApply((result) -> null);
		}

		@Bean
		static CommonErrorHandler errorHandler(Script script) {
			return new DefaultErrorHandler((record, ex) -> script.failed.add(ex), NO_RETRY);
		}

	}

}
