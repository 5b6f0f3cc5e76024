package com.example.stomp;

import java.lang.reflect.Type;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.test.EmbeddedVrCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompFrameHandler;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.WebSocketStompClient;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the relay in {@code docs/guide/events.md} with real sockets.
 */
@Tag("thorough")
class UserMessagesTests {

	private static final String PROBE = "probe";

	@Test
	void messageReachesTheSocketsOfItsUserOnEveryInstance() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class).build()) {
			cluster.start();
			List<String> laptop = connect(cluster, 1, "ann");
			List<String> phone = connect(cluster, 2, "ann");
			List<String> other = connect(cluster, 2, "bob");
			UserMessages messages = cluster.replica(0).getBean(UserMessages.class);
			messages.send("ann", "first");
			messages.send("ann", "second");
			messages.send("bob", "third");
			await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
				assertThat(List.of(laptop, phone))
					.allSatisfy((received) -> assertThat(received).filteredOn((text) -> !text.equals(PROBE))
						.containsExactly("first", "second"));
				assertThat(other).containsOnly(PROBE, "third");
			});
		}
	}

	/** Subscribe at an instance, and return the messages that arrive. */
	private static List<String> connect(EmbeddedVrCluster cluster, int member, String user) {
		List<String> received = new CopyOnWriteArrayList<>();
		WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());
		client.setMessageConverter(new StringMessageConverter());
		client.connectAsync(cluster.baseUrl(member).replace("http", "ws") + "/stomp?" + user,
				new StompSessionHandlerAdapter() {
				})
			.join()
			.subscribe("/user/queue/messages", new StompFrameHandler() {

				@Override
				public Type getPayloadType(StompHeaders headers) {
					return String.class;
				}

				@Override
				public void handleFrame(StompHeaders headers, @Nullable Object payload) {
					received.add(String.valueOf(payload));
				}

			});
		await().atMost(Duration.ofMinutes(1)).until(() -> {
			cluster.replica(member)
				.getBean(SimpMessagingTemplate.class)
				.convertAndSendToUser(user, "/queue/messages", PROBE);
			return !received.isEmpty();
		});
		return received;
	}

	@SpringBootApplication
	@EnableWebSocketMessageBroker
	static class Application implements WebSocketMessageBrokerConfigurer {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.setPreservePublishOrder(true).enableSimpleBroker("/queue");
		}

		@Override
		public void registerStompEndpoints(StompEndpointRegistry registry) {
			registry.addEndpoint("/stomp").setHandshakeHandler(new DefaultHandshakeHandler() {

				@Override
				protected Principal determineUser(ServerHttpRequest request, WebSocketHandler handler,
						Map<String, Object> attributes) {
					String user = request.getURI().getQuery();
					return () -> user;
				}

			});
		}

	}

}
