package com.example.brokers;

import org.junit.jupiter.api.BeforeAll;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;

/**
 * The {@link ListenerScenarios} beside RabbitMQ, with settings that discard a message
 * after its first failure.
 */
class RabbitListenerVerification extends ListenerScenarios {

	private RabbitServer rabbit;

	@BeforeAll
	void startAll() throws Exception {
		this.rabbit = new RabbitServer();
		this.rabbit.createQueue("test");
		start(Listener.class, "spring.rabbitmq.port=" + this.rabbit.port(),
				"spring.rabbitmq.listener.simple.default-requeue-rejected=false",
				"spring.rabbitmq.listener.simple.retry.enabled=true",
				"spring.rabbitmq.listener.simple.retry.max-retries=0");
	}

	@Override
	void send(String message) {
		this.rabbit.template().convertAndSend("test", message);
	}

	@Override
	void stopListener() {
		this.context.getBean(RabbitListenerEndpointRegistry.class).stop();
	}

	@Override
	void startListener() {
		this.context.getBean(RabbitListenerEndpointRegistry.class).start();
	}

	@Override
	void stopBroker() {
		this.rabbit.close();
	}

	record Listener(Script script) {

		@RabbitListener(queues = "test")
		void on(String message) {
			this.script.on(message);
		}

		@RabbitListener(queues = RabbitServer.DEAD_LETTERS)
		void onDeadLetter(String message) {
			this.script.failed.add(new AmqpRejectAndDontRequeueException(message));
		}

	}

}
