package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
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
 * Spring WebSocket upgrade strategy that takes the raw socket over from Tomcat, or falls
 * back to the standard upgrade with TLS or another web server. It also falls back, for
 * good, if the Tomcat version turns out to be incompatible.
 */
public final class TomcatUpgradeStrategy implements RequestUpgradeStrategy {

	private static final Log logger = LogFactory.getLog(TomcatUpgradeStrategy.class);

	private static final String TOMCAT = "Apache Tomcat";

	private final AtomicBoolean takesOver = new AtomicBoolean(true);

	private final RequestUpgradeStrategy others = new StandardWebSocketUpgradeStrategy();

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
		// Browsers send an origin with every WebSocket handshake, processes do not
		if (request.getHeaders().getOrigin() != null) {
			response.setStatusCode(HttpStatus.FORBIDDEN);
			return;
		}
		ConnectionHandler conversations = (ConnectionHandler) WebSocketHandlerDecorator.unwrap(handler);
		Connection conversation = conversations.begin(attributes);
		if (conversation == null) {
			response.setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
			return;
		}
		HttpServletRequest servletRequest = ((ServletServerHttpRequest) request).getServletRequest();
		if (takesOver(servletRequest) && takeOver(servletRequest, conversations, conversation)) {
			String key = String.valueOf(request.getHeaders().getFirst("Sec-WebSocket-Key"));
			response.getHeaders().set(HttpHeaders.UPGRADE, "websocket");
			response.getHeaders().set(HttpHeaders.CONNECTION, "upgrade");
			response.getHeaders().set("Sec-WebSocket-Accept", WebSocketUpgrade.accept(key));
			if (selectedProtocol != null) {
				response.getHeaders().set("Sec-WebSocket-Protocol", selectedProtocol);
			}
		}
		else {
			this.others.upgrade(request, response, selectedProtocol, selectedExtensions, user, handler, attributes);
		}
	}

	private boolean takesOver(HttpServletRequest request) {
		return this.takesOver.get() && !request.isSecure()
				&& request.getServletContext().getServerInfo().startsWith(TOMCAT);
	}

	/**
	 * Take a connection over once the handshake is answered.
	 * @return {@code false} if this Tomcat does not let go of its connections
	 */
	private boolean takeOver(HttpServletRequest request, ConnectionHandler conversations, Connection conversation) {
		try {
			request.upgrade(TomcatUpgrade.class).to((socket) -> conversations.open(conversation, socket), (reason) -> {
				failed(reason);
				conversation.cut(CloseStatus.SERVER_ERROR, "socket takeover failed");
			});
			return true;
		}
		catch (IOException | ServletException | RuntimeException | LinkageError ex) {
			failed(ex);
			return false;
		}
	}

	private void failed(Throwable reason) {
		// What fails because the other end has gone says nothing of Tomcat
		if (!(reason instanceof IOException) && this.takesOver.getAndSet(false)) {
			logger.info("Cannot take over sockets from this Tomcat; falling back to its WebSocket implementation: "
					+ reason);
		}
	}

}
