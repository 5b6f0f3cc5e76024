package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Tomcat HTTP protocol handler that reserves a few threads, so that other replicas can
 * connect even when application requests occupy all worker threads. Tomcat creates it by
 * its name.
 */
public final class ReservedThreadsProtocol extends Http11NioProtocol {

	/**
	 * Called by Tomcat.
	 */
	public ReservedThreadsProtocol() {
		super(new Endpoint());
	}

	/**
	 * Whether something is all of a request for a link between members.
	 * @param received what has arrived on a new connection
	 * @return {@code true} if no thread will have to wait for more
	 */
	static boolean isMember(String received) {
		String request = received.toLowerCase(Locale.ROOT);
		int line = request.indexOf("\r\n");
		return line > 0 && request.startsWith("get ") && request.substring(0, line).endsWith("/peer http/1.1")
				&& request.endsWith("\r\n\r\n") && request.contains("\r\nupgrade: websocket\r\n")
				&& !request.contains("\r\ncontent-length:") && !request.contains("\r\ntransfer-encoding:");
	}

	private static final class Endpoint extends GracefulEndpoint {

		private static final int THREADS = 4;

		private static final int MAX_WAITING = 64;

		private static final int IDLE_SECONDS = 5;

		/** More than such a request has. */
		private static final int REQUEST_BYTES = 1 << 11;

		private final ThreadPoolExecutor reserve = new ThreadPoolExecutor(THREADS, THREADS, IDLE_SECONDS,
				TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), new GroupThreads().numbered("reserve"));

		/** Whether this Tomcat is one that this was written for, as far as is known. */
		private volatile boolean reserves = true;

		Endpoint() {
			this.reserve.allowCoreThreadTimeOut(true);
		}

		@Override
		public boolean processSocket(SocketWrapperBase<NioChannel> socket, SocketEvent event, boolean dispatch) {
			return (dispatch && event == SocketEvent.OPEN_READ && this.reserves && processInReserve(socket, event))
					|| super.processSocket(socket, event, dispatch);
		}

		private boolean processInReserve(SocketWrapperBase<NioChannel> socket, SocketEvent event) {
			try {
				if (isBusy() && !isSSLEnabled() && isMember(socket)) {
					this.reserve.execute(() -> super.processSocket(socket, event, false));
					return true;
				}
			}
			catch (RejectedExecutionException ex) {
				getLog().debug("The threads reserved for member connections are also exhausted", ex);
			}
			catch (LinkageError ex) {
				this.reserves = false;
				getLog().info("Cannot reserve threads for member connections in this version of Tomcat: " + ex);
			}
			return false;
		}

		private boolean isBusy() {
			Executor executor = getExecutor();
			return executor instanceof org.apache.tomcat.util.threads.ThreadPoolExecutor threads
					&& threads.getSubmittedCount() >= threads.getMaximumPoolSize();
		}

		/**
		 * Look at what has arrived, unless the connection is in use.
		 */
		private boolean isMember(SocketWrapperBase<NioChannel> socket) {
			if (!socket.getLock().tryLock()) {
				return false;
			}
			try {
				if (socket.getCurrentProcessor() != null || socket.isClosed()) {
					return false;
				}
				ByteBuffer received = ByteBuffer.allocate(REQUEST_BYTES);
				socket.read(false, received);
				String text = StandardCharsets.ISO_8859_1.decode(received.flip().duplicate()).toString();
				socket.unRead(received);
				return ReservedThreadsProtocol.isMember(text);
			}
			catch (IOException ex) {
				getLog().debug("Failed to peek at a request; leaving the connection to Tomcat", ex);
				return false;
			}
			finally {
				socket.getLock().unlock();
			}
		}

	}

}
