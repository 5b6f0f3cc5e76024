package com.example.brokers;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.springframework.boot.jms.autoconfigure.DefaultJmsListenerContainerFactoryConfigurer;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;

/**
 * The {@link ListenerScenarios} beside Artemis. The messages are bytes, which can be read
 * only once unless they are reset.
 */
class JmsListenerTests extends ListenerScenarios {

	private ArtemisServer artemis;

	@BeforeAll
	void startAll() throws Exception {
		this.artemis = new ArtemisServer();
		start(Listener.class, "spring.artemis.mode=native", "spring.artemis.broker-url=" + this.artemis.url(),
				"spring.jms.listener.receive-timeout=50ms");

	}

	@Override
	void stopBroker() throws Exception {
		this.artemis.stop();
	}

	@Override
	void send(String message) {
		this.context.getBean(JmsTemplate.class).convertAndSend("test", message.getBytes(StandardCharsets.UTF_8));
	}

	@Override
	void stopListener() {
		CompletableFuture<Void> stopped = new CompletableFuture<>();
		this.context.getBean(JmsListenerEndpointRegistry.class).stop(() -> stopped.complete(null));
		stopped.join();
	}

	@Override
	void startListener() {
		this.context.getBean(JmsListenerEndpointRegistry.class).start();
	}

	record Listener(Script script) {

		@JmsListener(destination = "test")
		void on(byte[] message) {
			this.script.on(new String(message, StandardCharsets.UTF_8));
		}

		@Bean
		static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(
				DefaultJmsListenerContainerFactoryConfigurer configurer, ConnectionFactory connections, Script script) {
			DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
			configurer.configure(factory, connections);
			factory.setErrorHandler(script.failed::add);
			return factory;
		}

	}

}
