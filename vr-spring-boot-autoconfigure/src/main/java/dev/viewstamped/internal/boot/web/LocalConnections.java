package dev.viewstamped.internal.boot.web;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.boot.config.ReceivedRequest;
import dev.viewstamped.internal.boot.config.SecretCheck;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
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

	private static final Log logger = LogFactory.getLog(LocalConnections.class);

	private final AtomicBoolean warned = new AtomicBoolean();

	@Override
	public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			Map<String, Object> attributes) throws UnknownHostException {
		ReceivedRequest received = new ReceivedRequest(((ServletServerHttpRequest) request).getServletRequest());
		if (isLocal(received)) {
			return true;
		}
		if (!this.warned.getAndSet(true)) {
			logger.warn("Refused a connection from " + received.request().getRemoteAddr()
					+ ". Connections from other machines are refused because 'vr.transport.secret' is not set. "
					+ SecretCheck.REMEDY);
		}
		response.setStatusCode(HttpStatus.FORBIDDEN);
		return false;
	}

	private static boolean isLocal(ReceivedRequest received) throws UnknownHostException {
		if (received.hasProxyHeader()) {
			return false;
		}
		HttpServletRequest request = received.request();
		boolean certain = !received.mayHaveForgedAddress()
				|| InetAddress.getByName(request.getLocalAddr()).isLoopbackAddress();
		return certain && LocalHosts.isLocal(InetAddress.getByName(request.getRemoteAddr()));
	}

	@Override
	public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			@Nullable Exception exception) {
	}

}
