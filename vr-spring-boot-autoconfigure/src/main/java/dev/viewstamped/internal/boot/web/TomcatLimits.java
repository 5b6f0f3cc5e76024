package dev.viewstamped.internal.boot.web;

import java.util.concurrent.Semaphore;

import dev.viewstamped.internal.runtime.HeapBudget;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;

import org.springframework.boot.tomcat.TomcatConnectorCustomizer;

/**
 * Fits Tomcat into the heap. It allocates the buffers of a connection, and then those of
 * a request, before the application can refuse it. Its own limits ignore the heap, and it
 * has none for the requests on virtual threads.
 */
public final class TomcatLimits implements TomcatConnectorCustomizer {

	/** As many threads as Tomcat's pool has. */
	private static final int MIN_THREADS = 200;

	private final long bytes;

	private final boolean limitsConnections;

	/**
	 * Create the limits.
	 * @param bytes the heap for waiting requests, and likewise for connections
	 * @param limitsConnections whether the application leaves that limit to the library
	 */
	public TomcatLimits(long bytes, boolean limitsConnections) {
		this.bytes = bytes;
		this.limitsConnections = limitsConnections;
	}

	@Override
	public void customize(Connector connector) {
		if (!(connector.getProtocolHandler() instanceof AbstractProtocol<?> protocol)) {
			return;
		}
		if (this.limitsConnections) {
			int connections = (int) Math.min(protocol.getMaxConnections(), this.bytes / idleBytes(protocol));
			// The others wait in the operating system, where they take no heap
			protocol.setAcceptCount(protocol.getAcceptCount() + protocol.getMaxConnections() - connections);
			protocol.setMaxConnections(connections);
		}
		if (protocol.getExecutor() instanceof VirtualThreadExecutor threads) {
			// More than may wait for the group, so that the others can be refused
			Semaphore running = new Semaphore(
					(int) Math.max(MIN_THREADS, this.bytes / HeapBudget.SERVLET_REQUEST_BYTES * 9 / 8));
			protocol.setExecutor((task) -> threads.execute(() -> {
				running.acquireUninterruptibly();
				try {
					task.run();
				}
				finally {
					running.release();
				}
			}));
		}
	}

	/** Return the buffers of an idle connection, as measured on Tomcat 11. */
	private static int idleBytes(AbstractProtocol<?> protocol) {
		boolean http2 = protocol.findUpgradeProtocols().length > 0;
		if (protocol instanceof AbstractHttp11Protocol<?> http && http.isSSLEnabled()) {
			return (http2 ? 96 : 76) * 1024;
		}
		return (http2 ? 56 : 20) * 1024;
	}

}
