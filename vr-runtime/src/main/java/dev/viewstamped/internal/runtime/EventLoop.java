package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.core.StallWatch;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * The thread that owns a replica or a client session. In each round it reads its sockets,
 * handles a batch of events in order, ticks if a tick is due, and flushes the output. If
 * the loop has not run for a long time, it reports a gap before the next event, because
 * queued messages are then too old to be trusted.
 */
final class EventLoop {

	static final long TICK_NANOS = 5_000_000;

	/**
	 * The number of events after which to flush, so that other processes can work on the
	 * output while this loop continues. Without this limit, all in-flight work ends up
	 * moving through the group as a single batch, and CPU cores wait for each other.
	 */
	static final int BATCH_SIZE = 128;

	/**
	 * The batch size when the loop has a backlog. It is bounded so that messages from
	 * other members do not wait for the entire backlog.
	 */
	static final int MAX_BATCH_SIZE = 1024;

	/** Limits a sleep to 1/8 of gapNanos, so that it is not mistaken for a pause. */
	private static final int SLEEPS_PER_GAP = 8;

	private final Mailbox mailbox;

	private final Handler handler;

	private final CachedTime time;

	private final long gapNanos;

	private final Thread thread;

	private volatile boolean running = true;

	private long lastTickNanos;

	/** How long the loop has been allowed to sleep since it last read the clock. */
	private long plannedSleepNanos;

	/** Whether the loop's last iteration called the handler's tick method. */
	private boolean ticked;

	/** Whether the last round left work that does not depend on further events. */
	private boolean unfinished;

	/**
	 * Create a loop that has not been started.
	 * @param name the name of its thread
	 * @param mailbox the source of events
	 * @param handler handles the events
	 * @param time the clock
	 * @param gapNanos the pause of the loop after which queued messages are outdated
	 * @param threads creates the thread
	 */
	EventLoop(String name, Mailbox mailbox, Handler handler, CachedTime time, long gapNanos, GroupThreads threads) {
		this.mailbox = mailbox;
		this.handler = handler;
		this.time = time;
		this.gapNanos = gapNanos;
		this.thread = threads.newThread(name, this::run);
	}

	void start() {
		this.thread.start();
	}

	/**
	 * Return whether the loop is processing events.
	 */
	boolean isRunning() {
		return this.running && this.thread.getState() != Thread.State.NEW;
	}

	/**
	 * Wake the loop after events were added to the mailbox.
	 */
	void wake() {
		this.mailbox.wake();
	}

	/**
	 * Stop the loop after the current round, without waiting.
	 */
	void requestStop() {
		this.running = false;
		// Queue an empty task: unlike a wake-up, a loop about to sleep cannot miss it
		this.mailbox.selector().execute(() -> {
		});
	}

	/**
	 * Stop the loop after the current round and wait for its thread to exit.
	 * @param timeout the maximum time to wait
	 * @return whether the thread has exited
	 */
	boolean stop(Duration timeout) {
		requestStop();
		if (this.thread.getState() == Thread.State.NEW) {
			return true;
		}
		try {
			this.thread.join(Math.max(1, timeout.toMillis()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return !this.thread.isAlive();
	}

	private void run() {
		Throwable failure = null;
		try {
			this.time.readClock();
			this.handler.start();
			// Flush before reading the clock, so that the first flush does not count as a
			// pause. It can be slow, because it runs cold code on the state from disk
			boolean more = this.handler.flush();
			this.lastTickNanos = this.time.readClock();
			while (this.running) {
				this.plannedSleepNanos = more ? 0 : sleepNanos();
				this.mailbox.await(this.plannedSleepNanos);
				if (this.running) {
					more = round();
				}
			}
		}
		catch (Throwable ex) {
			this.running = false;
			failure = ex;
		}
		try {
			this.handler.onStop(this.mailbox, failure);
		}
		finally {
			this.mailbox.selector().close();
		}
	}

	/**
	 * Return how long the loop may sleep. It sleeps for longer than one tick interval
	 * only if the handler has ticked since the last event, and is idle.
	 */
	long sleepNanos() {
		long idleNanos = this.ticked ? this.handler.idleNanos() : 0;
		return Math.max(TICK_NANOS, Math.min(idleNanos, this.gapNanos / SLEEPS_PER_GAP));
	}

	/**
	 * Dispatch a batch of events, and tick if a tick is due.
	 * @return whether more work is ready
	 */
	boolean round() {
		boolean behind = this.unfinished || this.mailbox.size() > MAX_BATCH_SIZE;
		int limit = behind ? MAX_BATCH_SIZE : BATCH_SIZE;
		int events = 0;
		while (events < limit && !this.mailbox.isEmpty()) {
			if (readClock()) {
				this.handler.handle(Objects.requireNonNull(this.mailbox.poll()));
				events++;
			}
		}
		readClock();
		this.ticked = this.time.inputNanos() - this.lastTickNanos >= TICK_NANOS;
		if (this.ticked) {
			this.lastTickNanos = this.time.inputNanos();

			this.handler.tick();
		}
		this.unfinished = this.handler.flush();
		return this.unfinished || !this.mailbox.isEmpty();
	}

	/**
	 * Read the clock, and notify the handler if the loop has paused since the last read.
	 * @return {@code false} after a long pause, which may have dropped queued events
	 */
	private boolean readClock() {
		long lastNanos = this.time.inputNanos();
		long sinceNanos = this.time.readClock() - lastNanos;
		long stalledNanos = sinceNanos - this.plannedSleepNanos;
		this.plannedSleepNanos = 0;
		if (stalledNanos > StallWatch.MIN_STALL_NANOS) {
			this.handler.onStall(stalledNanos);
		}
		if (sinceNanos <= this.gapNanos) {
			return true;
		}
		this.handler.onGap(this.mailbox, stalledNanos);
		this.time.readClock();
		return false;
	}

	/**
	 * The callbacks of a loop, all of which run on its thread.
	 */
	interface Handler {

		/**
		 * Called once, before any other method.
		 */
		void start();

		void handle(LoopEvent event);

		/**
		 * Called every few milliseconds, unless the handler is idle.
		 */
		void tick();

		/**
		 * Return for how long the next tick can wait if no event arrives.
		 */
		default long idleNanos() {
			return 0;
		}

		/**
		 * Called after each batch of events.
		 * @return whether there is remaining work that does not depend on further events
		 */
		boolean flush();

		/**
		 * Called when the loop has stalled, even briefly, for example in a GC pause.
		 */
		default void onStall(long nanos) {
		}

		/**
		 * Called when the loop has paused for so long that queued messages are outdated.
		 * @param mailbox the events that were queued in the meantime
		 * @param nanos how long the loop has certainly been paused
		 */
		void onGap(Mailbox mailbox, long nanos);

		/**
		 * Called once, when the loop stops.
		 * @param mailbox the unprocessed events
		 * @param failure the failure that stopped the loop, or {@code null} if the stop
		 * was requested
		 */
		void onStop(Mailbox mailbox, @Nullable Throwable failure);

	}

	/**
	 * The loop's clock, which the loop reads once per event to save clock reads. If the
	 * loop pauses after a read, its peers see the same effect as if its messages were
	 * delayed.
	 */
	static final class CachedTime implements Time {

		private final Time clocks;

		/** Confined to the loop's thread. */
		private long inputNanos;

		CachedTime(Time clocks) {
			this.clocks = clocks;
			this.inputNanos = clocks.monotonicNanos();
		}

		/**
		 * Read the clock for the next event. The event must already be queued, so that a
		 * lease that this replica grants never starts before the request for it arrived.
		 */
		private long readClock() {
			this.inputNanos = this.clocks.monotonicNanos();
			return this.inputNanos;
		}

		@Override
		public long inputNanos() {
			return this.inputNanos;
		}

		@Override
		public long monotonicNanos() {
			return this.clocks.monotonicNanos();
		}

		@Override
		public long wallClockNanos() {
			return this.clocks.wallClockNanos();
		}

	}

}
