package dev.viewstamped.internal.transport;

import java.security.Principal;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketExtension;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.handler.WebSocketHandlerDecorator;
import org.springframework.web.socket.server.HandshakeFailureException;
import org.springframework.web.socket.server.RequestUpgradeStrategy;
import org.springframework.web.socket.server.standard.StandardWebSocketUpgradeStrategy;

/**
 * Spring WebSocket upgrade strategy that admits an inbound connection. The connection
 * uses this library's WebSocket implementation if its socket can be taken over, and the
 * web server's implementation otherwise.
 */
public final class ConnectionUpgradeStrategy implements RequestUpgradeStrategy {

	private final SocketTakeover takeover;

	private final RequestUpgradeStrategy others = new StandardWebSocketUpgradeStrategy();

	public ConnectionUpgradeStrategy(SocketTakeover takeover) {
		this.takeover = takeover;
	}

	@Override
	public String[] getSupportedVersions() {
		return this.others.getSupportedVersions();
	}

	@Override
	public List<WebSocketExtension> getSupportedExtensions(ServerHttpRequest request) {
		return List.of();
	}

	@Override
	public void upgrade(ServerHttpRequest request, ServerHttpResponse response, @Nullable String selectedProtocol,
			List<WebSocketExtension> selectedExtensions, @Nullable Principal user, WebSocketHandler handler,
			Map<String, Object> attributes) throws HandshakeFailureException {
		if (ConnectionHandler.isFromBrowser(request.getHeaders())) {
			response.setStatusCode(HttpStatus.FORBIDDEN);
			return;
		}
		ConnectionHandler connectionHandler = (ConnectionHandler) WebSocketHandlerDecorator.unwrap(handler);
		Connection connection = connectionHandler.accept(attributes);
		if (connection == null) {
			response.setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
			return;
		}
		HttpServletRequest servletRequest = ((ServletServerHttpRequest) request).getServletRequest();
		if (this.takeover.takeOver(servletRequest, (socket) -> connectionHandler.open(connection, socket),
				() -> connection.cut(CloseStatus.SERVER_ERROR, "socket takeover failed"))) {
			response.getHeaders().putAll(WebSocketUpgrade.acceptance(request.getHeaders()));

		}
		else {
			this.others.upgrade(request, response, selectedProtocol, selectedExtensions, user, handler, attributes);
		}
	}

}
