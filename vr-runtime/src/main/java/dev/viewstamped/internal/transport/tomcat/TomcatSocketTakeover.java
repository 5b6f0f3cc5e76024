package dev.viewstamped.internal.transport.tomcat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.SocketTakeover;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.commons.logging.Log;

/**
 * Takes over sockets from Tomcat. It declines with any other web server. If the Tomcat
 * version turns out to be incompatible, it declines all later requests.
 */
public final class TomcatSocketTakeover implements SocketTakeover {

	private static final Log logger = NonBlockingLog.of(TomcatSocketTakeover.class);

	private static final String TOMCAT = "Apache Tomcat";

	private final AtomicBoolean plainCompatible = new AtomicBoolean(true);

	/** Whether TLS sockets can be taken over, which also depends on the TLS engine. */
	private final AtomicBoolean tlsCompatible = new AtomicBoolean(true);

	@Override
	public boolean takeOver(HttpServletRequest request, Consumer<ByteSocket> onSocket, Runnable onFailure) {
		AtomicBoolean compatible = request.isSecure() ? this.tlsCompatible : this.plainCompatible;
		if (!compatible.get() || !request.getServletContext().getServerInfo().startsWith(TOMCAT)) {
			return false;
		}
		try {
			request.upgrade(TomcatUpgrade.class).onTakeover(onSocket, (reason) -> {
				failed(compatible, reason);
				onFailure.run();
			});
			return true;
		}
		catch (IOException | ServletException | RuntimeException | LinkageError ex) {
			failed(compatible, ex);
			return false;
		}
	}

	private static void failed(AtomicBoolean compatible, Throwable reason) {
		// Disable takeovers if this Tomcat is incompatible. An IOException does not show
		// that, as it only means that the remote side disconnected
		if (!(reason instanceof IOException) && compatible.getAndSet(false)) {
			logger.info("Cannot take over sockets from this Tomcat; falling back to its WebSocket implementation: "
					+ reason);
		}
	}

}
