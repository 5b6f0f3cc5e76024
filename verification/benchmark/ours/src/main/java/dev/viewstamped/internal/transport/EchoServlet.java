package dev.viewstamped.internal.transport;

import java.io.IOException;

import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * A WebSocket echo endpoint that takes over the connection from Tomcat in the same way as
 * the group's transport.
 */
public final class EchoServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	private final transient SocketTakeover takeover = new TomcatSocketTakeover();

	private final int maxMessageBytes;

	/**
	 * Create an endpoint.
	 * @param maxMessageBytes the maximum message size
	 */
	public EchoServlet(int maxMessageBytes) {
		this.maxMessageBytes = maxMessageBytes;
	}

	@Override
	protected void doGet(HttpServletRequest request, HttpServletResponse response)
			throws ServletException, IOException {
		response.setHeader("Upgrade", "websocket");
		response.setHeader("Connection", "upgrade");
		response.setHeader("Sec-WebSocket-Accept", WebSocketUpgrade.accept(request.getHeader("Sec-WebSocket-Key")));
		if (!this.takeover.takeOver(request, (socket) -> EchoSocket.echo(socket, this.maxMessageBytes),
				() -> log("The socket takeover failed"))) {
			throw new ServletException("Cannot take over sockets from this web server");
		}
	}

}
