package dev.viewstamped.internal.transport.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Listens on a port, and reads one HTTP request from each connection. Unauthenticated
 * requests are limited in size, duration and number. When there are too many, a new
 * connection evicts the oldest one, so that idle connections cannot keep a peer out.
 */
public final class PortListener implements AutoCloseable {

	private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

	static final int MAX_ANONYMOUS = 64;

	private static final long EVICTION_MILLIS = 20;

	private static final int BACKLOG = 1024;

	private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

	private static final Log logger = NonBlockingLog.of(PortListener.class);

	private final ServerSocketChannel server;

	private final @Nullable Supplier<SSLEngine> tls;

	private final Handler handler;

	private final GroupThreads threads;

	private final ExecutorService requests;

	/** The connections that occupy a thread and are not authenticated, oldest first. */
	private final SequencedSet<AcceptedConnection> anonymous = new LinkedHashSet<>();

	/**
	 * Open the port.
	 * @param tls creates the TLS engine of each connection, or {@code null} for no TLS
	 */
	public PortListener(InetSocketAddress address, @Nullable Supplier<SSLEngine> tls, Handler handler,
			GroupThreads threads) throws IOException {
		this.server = ServerSocketChannel.open();
		this.tls = tls;
		this.handler = handler;
		this.threads = threads;
		this.requests = threads.cachedPool("port");
		try {
			this.server.bind(address, BACKLOG);
		}
		catch (IOException ex) {
			this.server.close();
			throw ex;
		}
		Thread acceptor = threads.newThread("port", () -> GroupThreads.runUntilDone(this::acceptAll));
		// Keep the JVM alive while the port is open, as a web server does
		acceptor.setDaemon(false);
		acceptor.start();
	}

	public int port() {
		return this.server.socket().getLocalPort();
	}

	private void acceptAll() {
		boolean failing = false;
		while (this.server.isOpen()) {
			try {
				accept(this.server.accept());
				failing = false;
			}
			catch (IOException ex) {
				if (this.server.isOpen() && !failing) {
					logger.warn("Cannot accept connections on port " + port() + ", and will keep trying: " + ex);
				}
				failing = true;
				LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
			}
			catch (InterruptedException ex) {
				logger.debug("Ignoring an interrupt, because only closing the port ends this thread", ex);
			}
		}
	}

	private void accept(SocketChannel channel) throws InterruptedException {
		AcceptedConnection connection = new AcceptedConnection(channel, this.threads.scheduler(), REQUEST_TIMEOUT,
				this::remove);
		try {
			add(connection);
			this.requests.execute(() -> serve(connection));
		}
		catch (RuntimeException | Error ex) {
			end(connection);
			if (this.server.isOpen()) {
				throw ex;
			}
		}
	}

	private synchronized void add(AcceptedConnection connection) throws InterruptedException {
		while (this.anonymous.size() == MAX_ANONYMOUS) {
			// Evict the oldest connection. It stays in the set until its thread exits, so
			// move it to the end, and the next iteration evicts a different one
			AcceptedConnection oldest = this.anonymous.removeFirst();
			this.anonymous.add(oldest);
			oldest.close();
			wait(EVICTION_MILLIS);
		}
		this.anonymous.add(connection);
	}

	private synchronized void remove(AcceptedConnection connection) {
		this.anonymous.remove(connection);
		notifyAll();
	}

	private void serve(AcceptedConnection connection) {
		try {
			respond(connection);
			connection.finish();
		}
		catch (IOException ex) {
			logger.debug("A connection to port " + port() + " failed", ex);
		}
		catch (RuntimeException ex) {
			logger.warn("Failed to serve a request on port " + port(), ex);
		}
		finally {
			end(connection);
		}
	}

	private void respond(AcceptedConnection connection) throws IOException {
		try {
			if (this.tls != null) {
				connection.secure(this.tls.get());
			}
			this.handler.handle(new SocketExchange(connection, HttpHead.readRequest(connection::read)));
		}
		catch (ProtocolException ex) {
			new SocketExchange(connection, new HttpHead("", "", HttpHeaders.EMPTY)).sendMessage(HttpStatus.BAD_REQUEST,
					"Bad request: " + ex.getMessage());
		}
	}

	private void end(AcceptedConnection connection) {
		connection.end();
		remove(connection);
	}

	/**
	 * Close the port, and the connections that are not authenticated.
	 */
	@Override
	public void close() throws IOException {
		this.server.close();
		this.requests.shutdown();
		synchronized (this) {
			List.copyOf(this.anonymous).forEach(AcceptedConnection::close);
		}
	}

	/**
	 * Responds to requests, on a thread that it may block.
	 */
	@FunctionalInterface
	public interface Handler {

		void handle(SocketExchange exchange) throws IOException;

	}

}
