package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The NIO selector of one event loop. The loop sleeps in {@link #select}, and reads and
 * writes its sockets there, so that messages need no hand-off between threads.
 */
public final class SocketSelector {

	private static final long NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

	private final Backlog backlog;

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	@SuppressWarnings("UnnecessaryLambda") // Allocated once, for the event loop
	private final Consumer<SelectionKey> onReady = (key) -> {
		this.sleeping = false;
		this.served = true;
		((Runnable) key.attachment()).run();
	};

	/** Opened lazily, so that a loop that never starts has nothing to release. */
	private volatile @Nullable Selector selector;

	private volatile @Nullable Thread loop;

	private volatile boolean sleeping;

	private boolean served;

	public SocketSelector(Backlog backlog) {
		this.backlog = backlog;
	}

	Backlog backlog() {
		return this.backlog;
	}

	/**
	 * Serve the sockets that are ready. If none is, sleep until one is, the loop is woken
	 * or the timeout elapses. Must be called on the loop.
	 * @param timeoutNanos the longest sleep, which is rounded up to milliseconds
	 * @param hasWork whether the loop has other work. A thread that adds some must call
	 * {@link #wake()} afterwards
	 */
	public void select(long timeoutNanos, BooleanSupplier hasWork) {
		try {
			Selector open = open();
			// Run only the tasks queued so far, because a task may queue itself again
			for (int left = this.tasks.size(); left > 0; left--) {
				this.tasks.remove().run();
			}
			this.sleeping = timeoutNanos > 0;
			if (this.sleeping && this.tasks.isEmpty() && !hasWork.getAsBoolean()) {
				open.select(this.onReady, 1 + (timeoutNanos - 1) / NANOS_PER_MILLI);
			}
			else {
				open.selectNow(this.onReady);
			}
			this.sleeping = false;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The event loop cannot wait for its sockets", ex);
		}
	}

	/**
	 * Serve the sockets that are ready, without sleeping. Must be called on the loop.
	 * @return whether any socket was ready, or has more data to read
	 */
	public boolean poll() {
		this.served = false;
		select(0, () -> true);
		return this.served || !this.tasks.isEmpty();
	}

	private Selector open() throws IOException {
		Selector open = this.selector;
		if (open == null) {
			open = Selector.open();
			this.selector = open;
			this.loop = Thread.currentThread();
		}
		return open;
	}

	public void wake() {
		if (this.sleeping) {
			this.sleeping = false;
			Objects.requireNonNull(this.selector).wakeup();
		}
	}

	/**
	 * Run a task in the next call of {@link #select}, which then does not sleep.
	 */
	public void execute(Runnable task) {
		this.tasks.add(task);
		wake();
	}

	/**
	 * Register a handler that the event loop runs whenever the channel is ready. Must be
	 * called from a task passed to {@link #execute}.
	 */
	SelectionKey register(SocketChannel channel, Runnable handler) throws IOException {
		return channel.register(open(), SelectionKey.OP_READ, handler);
	}

	/**
	 * Sleep for up to the given time. If the caller is the event loop, it keeps reading
	 * and writing its sockets while it waits.
	 */
	void pause(Duration time) throws InterruptedException {
		if (Thread.currentThread() == this.loop) {
			select(time.toNanos(), () -> false);
		}
		else {
			Thread.sleep(time.toMillis());
		}
	}

	/**
	 * Release the selector. Must be called on the loop, when it ends.
	 */
	public void close() {
		this.loop = null;
		Selector open = this.selector;
		try {
			if (open != null) {
				open.close();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to close the selector of an event loop", ex);
		}
	}

}
