package dev.viewstamped.internal.transport.websocket;

import java.util.function.Consumer;

import jakarta.servlet.http.HttpServletRequest;

/**
 * Takes over the raw socket of a WebSocket upgrade request from the web server.
 */
@FunctionalInterface
public interface SocketTakeover {

	/** Leaves every socket with the web server. */
	SocketTakeover NONE = (_, _, _) -> false;

	/**
	 * Arrange to take the socket over after the upgrade response has been sent.
	 * @param request the upgrade request
	 * @param onSocket receives the socket, and must not block
	 * @param onFailure called instead if the takeover fails after this method returned
	 * @return {@code false} if the web server keeps the socket, in which case neither
	 * callback is called
	 */
	boolean takeOver(HttpServletRequest request, Consumer<ByteSocket> onSocket, Runnable onFailure);

}
