package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * The body of an asynchronous response, written with non-blocking I/O. Unlike those of an
 * {@code SseEmitter}, its methods never wait for the client. It is thread-safe.
 */
class EventStream implements WriteListener, AsyncListener {

	private static final Log logger = LogFactory.getLog(EventStream.class);

	/** Limits what the container copies for a client that does not read. */
	private static final int SLICE_BYTES = 8 * 1024;

	private final AsyncContext context;

	private final ServletOutputStream output;

	private final Runnable abort;

	private final Runnable onIdle;

	private final Queue<ByteBuffer> pending = new ArrayDeque<>();

	private boolean started;

	private boolean flushed = true;

	private boolean ending;

	private volatile boolean idle;

	private volatile boolean closed;

	EventStream(AsyncContext context, Runnable abort, Runnable onIdle) throws IOException {
		this.context = context;
		this.output = context.getResponse().getOutputStream();
		this.abort = abort;
		this.onIdle = onIdle;
	}

	/**
	 * Turn the response to a request into a stream.
	 * @param onIdle called when the stream has become {@linkplain #isIdle() idle} after
	 * it had to wait
	 */
	static EventStream open(HttpServletRequest request, Runnable onIdle) throws IOException {
		EventStream stream = new EventStream(request.startAsync(), AbortValve.abortOf(request), onIdle);
		stream.context.setTimeout(0);
		stream.context.addListener(stream);
		stream.output.setWriteListener(stream);
		return stream;
	}

	/**
	 * Return whether the stream is open and the network has accepted all that was sent.
	 */
	boolean isIdle() {
		return this.idle && !this.closed;
	}

	boolean isClosed() {
		return this.closed;
	}

	void send(String text) {
		send(List.of(text.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Send events. The arrays are not copied, so that streams can share them.
	 */
	synchronized void send(List<byte[]> events) {
		events.forEach((event) -> this.pending.add(ByteBuffer.wrap(event)));
		this.idle = false;
		write();
	}

	/**
	 * End the response, or close the connection if the client has stopped reading.
	 */
	synchronized void end() {
		this.ending = true;
		write();
	}

	@Override
	public synchronized void onWritePossible() {
		this.started = true;
		write();
		if (this.idle) {
			this.onIdle.run();
		}
	}

	private void write() {
		// Until the first callback, servlet filters may still add headers
		if (!this.started || this.closed) {
			return;
		}
		try {
			this.idle = writePending();
			if (this.ending) {
				this.closed = true;
				if (this.idle) {
					this.context.complete();
				}
				else {
					this.abort.run();
				}
			}
		}
		catch (IOException | IllegalStateException ex) {
			logger.debug("A watcher has disconnected", ex);
			this.closed = true;
			this.abort.run();
		}
	}

	@SuppressWarnings("ByteBufferBackingArray") // The buffers wrap whole arrays
	private boolean writePending() throws IOException {
		while (this.output.isReady()) {
			ByteBuffer next = this.pending.peek();
			if (next != null) {
				int length = Math.min(next.remaining(), SLICE_BYTES);
				this.output.write(next.array(), next.position(), length);
				this.flushed = false;
				if (!next.position(next.position() + length).hasRemaining()) {
					this.pending.remove();
				}
			}
			else if (!this.flushed) {
				this.flushed = true;
				this.output.flush();
			}
			else {
				return true;
			}
		}
		return false;
	}

	/**
	 * Waits for a write that is in progress, because the container reuses the response
	 * for another request afterwards.
	 */
	@Override
	public synchronized void onError(Throwable failure) {
		this.closed = true;
	}

	@Override
	public void onError(AsyncEvent event) {
		fail(event);
	}

	@Override
	public void onTimeout(AsyncEvent event) {
		fail(event);
	}

	private synchronized void fail(AsyncEvent event) {
		this.closed = true;
		// Otherwise, the container would render an error page
		event.getAsyncContext().complete();
	}

	/**
	 * Must not be synchronized, because Tomcat calls it with a lock that a write may
	 * need.
	 */
	@Override
	public void onComplete(AsyncEvent event) {
		this.closed = true;
	}

	@Override
	public void onStartAsync(AsyncEvent event) {
		// The request is never dispatched again
	}

}
