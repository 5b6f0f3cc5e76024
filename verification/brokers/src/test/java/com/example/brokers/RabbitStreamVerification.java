package com.example.brokers;

import org.junit.jupiter.api.BeforeAll;

/**
 * The {@link StreamScenarios} beside RabbitMQ.
 */
class RabbitStreamVerification extends StreamScenarios {

	private RabbitServer rabbit;

	@BeforeAll
	void startAll() throws Exception {
		this.rabbit = new RabbitServer();
		startStream("spring.rabbitmq.port=" + this.rabbit.port(), "spring.cloud.stream.default-binder=rabbit");
	}

	@Override
	void send(String message) {
		this.rabbit.template().convertAndSend("test", "", message);
	}

	@Override
	void stopBroker() {
		this.rabbit.close();
	}

}
