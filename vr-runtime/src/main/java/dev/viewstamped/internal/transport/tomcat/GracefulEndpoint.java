package dev.viewstamped.internal.transport.tomcat;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

import org.apache.tomcat.util.net.Acceptor.AcceptorState;
import org.apache.tomcat.util.net.NioEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat NIO endpoint that, on graceful shutdown, serves the connections still in the
 * accept backlog instead of dropping them. By default, Tomcat closes the last connection
 * that it accepts and those that it has not accepted yet, so their clients cannot know
 * whether their requests were executed.
 */
final class GracefulEndpoint extends NioEndpoint {

	private @Nullable SocketChannel served;

	/**
	 * Serve an accepted connection that Tomcat is about to close because a graceful
	 * shutdown has begun. Tomcat also calls this method if serving a connection has
	 * failed, and that connection is closed as usual.
	 */
	@Override
	protected void destroySocket(SocketChannel socket) {
		if (isServing() && socket != this.served) {
			serve(socket);
		}
		else {
			super.destroySocket(socket);
		}
	}

	@Override
	protected void doCloseServerSocket() throws IOException {
		try {
			if (isServing() && this.acceptor.getState() == AcceptorState.ENDED
					&& getServerSocket() instanceof ServerSocketChannel port) {
				serveBacklog(port);
			}
		}
		finally {
			super.doCloseServerSocket();
		}
	}

	private void serveBacklog(ServerSocketChannel port) throws IOException {
		port.configureBlocking(false);
		for (SocketChannel next = port.accept(); next != null; next = port.accept()) {
			serve(next);
		}
	}

	private boolean isServing() {
		return isRunning() && !isPaused();
	}

	private void serve(SocketChannel socket) {
		this.served = socket;
		if (!setSocketOptions(socket)) {
			closeSocket(socket);
		}
	}

}
