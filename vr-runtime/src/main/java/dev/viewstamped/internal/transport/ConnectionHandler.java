package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.internal.transport.http.SocketExchange;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.SessionFrameSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketMessage;
import org.springframework.web.socket.WebSocketSession;

/**
 * Spring {@link WebSocketHandler} for a replica's inbound connections. Creates the state
 * for each connection, and forwards frames and close events to it. Accepts partial
 * messages, so that no full-size message buffer is allocated for an unauthenticated
 * connection.
 */
final class ConnectionHandler implements WebSocketHandler {

	private static final String ATTRIBUTE = Connection.class.getName();

	private final TransportContext context;

	private final Supplier<@Nullable Connection> connectionFactory;

	ConnectionHandler(TransportContext context, Supplier<@Nullable Connection> connectionFactory) {
		this.context = context;
		this.connectionFactory = connectionFactory;

	}

	/**
	 * Create the state for an incoming connection.
	 * @param attributes the attributes of the WebSocket session, if one will be created
	 * @return the connection, or {@code null} if the connection limit has been reached
	 */
	@Nullable Connection accept(Map<String, Object> attributes) {
		Connection connection = this.context.isFull() ? null : this.connectionFactory.get();
		if (connection != null) {
			attributes.put(ATTRIBUTE, connection);
		}
		return connection;
	}

	/**
	 * Run a connection directly on its socket, bypassing the web server.
	 */
	void open(Connection connection, ByteSocket socket) {
		// Start on another thread, because a failed start closes the socket, which is not
		// possible until this thread has finished the HTTP upgrade
		this.context.after(Duration.ZERO,
				new DirectFrameSocket(this.context, connection, socket, null, "an inbound connection")::start);
	}

	/**
	 * Answer a request on the replica's own port, and run its connection.
	 */
	void upgrade(SocketExchange exchange) throws IOException {
		if (isFromBrowser(exchange.headers())) {
			exchange.sendMessage(HttpStatus.FORBIDDEN, "Browsers cannot connect to a replica");
			return;
		}
		if (!WebSocketUpgrade.isRequested(exchange.method(), exchange.headers())) {
			exchange.sendMessage(HttpStatus.BAD_REQUEST, "This endpoint accepts only WebSocket connections");
			return;
		}
		Connection connection = accept(new HashMap<>());
		if (connection == null) {
			exchange.sendMessage(HttpStatus.SERVICE_UNAVAILABLE, "The replica accepts no connection at the moment");
			return;
		}
		try {
			open(connection, exchange.upgrade(WebSocketUpgrade.acceptance(exchange.headers())));
		}
		catch (IOException ex) {
			connection.cut(CloseStatus.SERVER_ERROR, "upgrade failed");
			throw ex;
		}
	}

	/**
	 * Return whether a WebSocket handshake comes from a browser. Browsers always send an
	 * Origin header, but replicas and clients do not.
	 */
	static boolean isFromBrowser(HttpHeaders request) {
		return request.getOrigin() != null;
	}

	@Override
	public void afterConnectionEstablished(WebSocketSession session) {
		Connection connection = connection(session);
		connection.opened(new SessionFrameSocket(session, this.context.settings().silenceTimeout(),
				this.context.writers(), () -> connection.cut(CloseStatus.SERVER_ERROR, "sending failed")));
	}

	@Override
	public void handleMessage(WebSocketSession session, WebSocketMessage<?> message) {
		if (message instanceof BinaryMessage binary) {
			connection(session).received(binary.getPayload(), binary.isLast());
			this.context.selector().wake();
		}
		else if (!(message instanceof PongMessage)) {
			connection(session).malformed("expected a binary message");
		}
	}

	@Override
	public void handleTransportError(WebSocketSession session, Throwable exception) {
		connection(session).cut(CloseStatus.SERVER_ERROR, "connection lost");
	}

	@Override
	public void afterConnectionClosed(WebSocketSession session, CloseStatus status) {
		if (isViolation(status)) {
			connection(session).malformed("invalid WebSocket frame (code " + status.getCode() + ")");
		}
		else {
			connection(session).cut(CloseStatus.NORMAL, describe(status));
		}
		this.context.remove(connection(session));
	}

	private static boolean isViolation(CloseStatus status) {
		// BAD_DATA (1007) is left out: it means that the remote end rejected our data,
		// not that it sent an invalid frame
		return status.equalsCode(CloseStatus.PROTOCOL_ERROR) || status.equalsCode(CloseStatus.TOO_BIG_TO_PROCESS);
	}

	static String describe(CloseStatus status) {
		if (status.equalsCode(CloseStatus.NORMAL)) {
			return "closed normally by the remote side";
		}
		if (status.equalsCode(CloseStatus.GOING_AWAY)) {
			// A running node sends this code too, when it gives up a silent connection
			// or reconnects
			return "closed by the remote side, for example to shut down";
		}
		return status.equalsCode(CloseStatus.NO_CLOSE_FRAME) ? "connection closed unexpectedly"
				: "closed by the remote side with code " + status.getCode();
	}

	@Override
	public boolean supportsPartialMessages() {
		return true;
	}

	private static Connection connection(WebSocketSession session) {
		return (Connection) Objects.requireNonNull(session.getAttributes().get(ATTRIBUTE));
	}

}
