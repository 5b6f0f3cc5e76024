package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.replica.port.Time;
import java.time.Duration;
import java.util.Objects;

import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * The thread that owns a replica or a client session. In each round it handles a batch of
 * events in order, ticks if a tick is due, and flushes the output. If the loop has not
 * run for a long time, it reports a gap before the next event, because queued messages
 * are then too old to be trusted.
 */
final class EventLoop {

	static final long TICK_NANOS = 5_000_000;

	/**
	 * What {@link Handler#batch()} is unless a handler knows better.
	 */
	static final int BATCH = 128;

	/**
	 * So many are taken at once where the loop is behind with its work, so that messages
	 * of other members do not wait for all of it.
	 */
	static final int LARGEST_BATCH = 1024;

	private final Mailbox mailbox;

	private final Handler handler;

	private final CachedTime time;

	private final long gapNanos;

	private final Thread thread;

	private volatile boolean running = true;

	private long lastTickNanos;

	/** Whether the last round has left something to do without further events. */
	private boolean unfinished;

	/**
	 * Create a loop that has not been started.
	 * @param name the name of its thread
	 * @param mailbox the source of events
	 * @param handler handles the events
	 * @param time the clock
	 * @param gapNanos the shortest pause of the loop that counts as a gap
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
	 * Whether somebody takes events.
	 * @return {@code true} from the start until the loop stops
	 */
	boolean isRunning() {
		return this.running && this.thread.getState() != Thread.State.NEW;
	}

	/**
	 * Events have been put into the mailbox.
	 */
	void wake() {
		this.mailbox.wake();
	}

	/**
	 * Let the current round be the last one. Does not wait.
	 */
	void requestStop() {
		this.running = false;
		this.mailbox.wake();
	}

	/**
	 * Let the current round end and wait for the thread.
	 * @param timeout how long to wait
	 * @return whether the thread has ended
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
			this.time.look();
			this.handler.start();
			// The first batch is a part of the start too: it does for the first time all
			// that is done in each round, after whatever was found on disk
			boolean more = this.handler.flush();
			this.lastTickNanos = this.time.look();
			while (this.running) {
				if (!more) {
					this.mailbox.await(TICK_NANOS);
				}
				if (this.running) {
					more = round();
				}
			}
		}
		catch (Throwable ex) {
			this.running = false;
			failure = ex;
		}
		this.handler.end(this.mailbox, failure);
	}

	/**
	 * Hand over a batch of events, and tick when it is time.
	 * @return whether there is more to do at once
	 */
	boolean round() {
		boolean behind = this.unfinished || this.mailbox.size() > LARGEST_BATCH;
		int most = behind ? LARGEST_BATCH : this.handler.batch();
		int events = 0;
		while (events < most && !this.mailbox.isEmpty()) {
			if (look()) {
				this.handler.handle(Objects.requireNonNull(this.mailbox.poll()));
				events++;
			}
		}
		look();
		if (this.time.inputNanos() - this.lastTickNanos >= TICK_NANOS) {
			this.lastTickNanos = this.time.inputNanos();

			this.handler.tick();
		}
		this.unfinished = this.handler.flush();
		return this.unfinished || !this.mailbox.isEmpty();
	}

	/**
	 * Look at the clock, for the event that is next.
	 * @return {@code false} if no round ran for long, so that another event may be next
	 */
	private boolean look() {
		long lastNanos = this.time.inputNanos();
		long sinceNanos = this.time.look() - lastNanos;
		if (sinceNanos <= this.gapNanos) {
			return true;
		}
		this.handler.gap(this.mailbox, sinceNanos);
		this.time.look();
		return false;
	}

	/**
	 * The callbacks of a loop, all of which run on its thread.
	 */
	interface Handler {

		/**
		 * The first call.
		 */
		void start();

		/**
		 * An event.
		 * @param event the event
		 */
		void handle(LoopEvent event);

		/**
		 * After so many events goes out what they led to, so that others work on that
		 * while this loop has more. Without it, all that is under way comes to move
		 * through the group as one, and cores wait for each other.
		 * @return the number of events
		 */
		default int batch() {
			return BATCH;
		}

		/**
		 * Some milliseconds have passed.
		 */
		void tick();

		/**
		 * The events at hand have been handed over.
		 * @return whether there is more to do without further events
		 */
		boolean flush();

		/**
		 * The loop did not run for long.
		 * @param mailbox what has waited meanwhile
		 * @param nanos for how long it did not
		 */
		void gap(Mailbox mailbox, long nanos);

		/**
		 * The last call.
		 * @param mailbox what nobody took
		 * @param failure what ended the loop; {@code null} if it was asked to
		 */
		void end(Mailbox mailbox, @Nullable Throwable failure);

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
		private long look() {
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
