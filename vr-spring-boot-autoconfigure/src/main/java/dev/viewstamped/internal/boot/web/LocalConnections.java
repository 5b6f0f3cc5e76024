package dev.viewstamped.internal.boot.web;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.internal.boot.config.ReceivedRequest;
import dev.viewstamped.internal.boot.config.SecretCheck;
import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeInterceptor;

/**
 * {@link HandshakeInterceptor} that accepts only direct WebSocket connections from this
 * machine, used when neither a secret nor a trusted network is configured.
 */
public final class LocalConnections implements HandshakeInterceptor {

	private static final Log logger = NonBlockingLog.of(LocalConnections.class);

	private final AtomicBoolean warned = new AtomicBoolean();

	@Override
	public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			Map<String, Object> attributes) {
		ReceivedRequest received = new ReceivedRequest(((ServletServerHttpRequest) request).getServletRequest());
		// A browser on this machine connects for a page from anywhere
		if (received.isFromThisMachine() && request.getHeaders().getOrigin() == null) {
			return true;
		}
		if (!this.warned.getAndSet(true)) {
			logger.warn("Refused a connection from " + received.request().getRemoteAddr()
					+ ". Connections from other machines, proxies and browsers are refused because 'vr.transport.secret' is not set. "
					+ SecretCheck.REMEDY);
		}
		response.setStatusCode(HttpStatus.FORBIDDEN);
		return false;
	}

	@Override
	public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			@Nullable Exception exception) {
	}

}
