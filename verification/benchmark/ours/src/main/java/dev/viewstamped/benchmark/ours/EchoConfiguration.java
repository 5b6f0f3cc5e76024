package dev.viewstamped.benchmark.ours;

import dev.viewstamped.internal.transport.EchoServlet;

import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.BinaryWebSocketHandler;
import org.springframework.web.socket.server.standard.ServletServerContainerFactoryBean;

/**
 * Two echo endpoints: a standard Tomcat WebSocket, and one that uses the same kind of
 * connection as the replicas.
 */
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
class EchoConfiguration implements WebSocketConfigurer {

	static final String WEB_SOCKET = "/echo";

	static final String PEER_CONNECTION = "/echo-link";

	static final int MAX_MESSAGE_BYTES = 1 << 17;

	@Override
	public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
		registry.addHandler(new BinaryWebSocketHandler() {

			@Override
			protected void handleBinaryMessage(WebSocketSession session, BinaryMessage message) throws Exception {
				session.sendMessage(message);
			}

		}, WEB_SOCKET);
	}

	@Bean
	ServletServerContainerFactoryBean echoContainer() {
		ServletServerContainerFactoryBean container = new ServletServerContainerFactoryBean();
		container.setMaxBinaryMessageBufferSize(MAX_MESSAGE_BYTES);
		return container;
	}

	@Bean
	ServletRegistrationBean<EchoServlet> echoLink() {
		return new ServletRegistrationBean<>(new EchoServlet(MAX_MESSAGE_BYTES), PEER_CONNECTION);
	}

}
