package dev.viewstamped.internal.io.transport;

import java.io.IOException;

import dev.viewstamped.internal.io.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.io.websocket.SocketTakeover;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * A WebSocket endpoint that sends back what it gets, on a connection that is taken over
 * from Tomcat as those of the group's links are.
 */
public final class EchoServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	private final transient SocketTakeover takeover = new TomcatSocketTakeover();

	private final int maxMessageBytes;

	/**
	 * Create an endpoint.
	 * @param maxMessageBytes size of the largest message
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
