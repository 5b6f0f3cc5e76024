package com.example.brokers;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.kafka.core.KafkaTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link StreamScenarios} beside Kafka, with a binder that has its own environment.
 */
class KafkaStreamVerification extends StreamScenarios {

	private KafkaServer kafka;

	@BeforeAll
	void startAll() throws Exception {
		this.kafka = new KafkaServer();
		startStream("spring.kafka.bootstrap-servers=" + this.kafka.address(), "spring.cloud.stream.default-binder=own",
				"spring.cloud.stream.binders.own.type=kafka",
				"spring.cloud.stream.binders.own.environment.spring.cloud.stream.kafka.binder.configuration.max.poll.interval.ms=10000");
	}

	@Test
	void recordIsReturnedBeforeThePollIntervalEnds() throws Exception {
		this.script.refusals.set(Integer.MAX_VALUE);
		send("a");
		Programs.await("the record was delivered again", () -> this.script.invocations.get() >= 3);
		this.script.refusals.set(0);
		awaitApplied("a");
	}

	@Test
	void waitsOfEarlierPollsDoNotCount() throws Exception {
		for (int i = 0; i < 8; i++) {
			this.script.refusals.set(4);
			deliver("message " + i);
		}
		assertThat(this.script.invocations).hasValue(8);
	}

	@Override
	@SuppressWarnings("unchecked")
	void send(String message) throws Exception {
		this.context.getBean(KafkaTemplate.class).send("test", message).get();
	}

	@Override
	void stopBroker() {
		this.kafka.close();
	}

}
