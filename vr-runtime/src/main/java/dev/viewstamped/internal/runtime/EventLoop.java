package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.protocol.replica.core.StallWatch;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * The thread that owns a replica or a client session. In each round it reads its sockets,
 * handles a batch of events in order, ticks if a tick is due, and flushes the output. If
 * the loop has not run for a long time, for example in a GC pause, it calls
 * {@link Handler#onLongPause} before the next event, because the queued messages are then
 * outdated.
 */
final class EventLoop {

	static final long TICK_NANOS = 5_000_000;

	/**
	 * The number of events after which the loop sends its outgoing messages, so that
	 * other replicas can process them while this loop continues. Without this limit, the
	 * replicas would take turns working on one large batch instead of working in
	 * parallel.
	 */
	static final int BATCH_SIZE = 128;

	/**
	 * The batch size when the loop has a backlog. It is bounded so that messages from
	 * other members do not wait for the entire backlog.
	 */
	static final int MAX_BATCH_SIZE = 1024;

	/**
	 * The loop sleeps for at most {@code longPauseNanos} divided by this value, so that
	 * an idle sleep is not mistaken for a process pause.
	 */
	private static final int SLEEPS_PER_GAP = 3;

	/** After this many rounds without a tick, regular ticks cost less than planning. */
	private static final int MAX_PLANNED_ROUNDS = 24;

	private final Mailbox mailbox;

	private final Handler handler;

	private final CachedTime time;

	private final long longPauseNanos;

	private final GroupThreads threads;

	private final Thread thread;

	private volatile boolean running = true;

	/** Counts the events and rounds, for the {@link LoopWatchdog}. */
	private final AtomicLong steps = new AtomicLong();

	/** The time of the latest tick. */
	private long lastTickNanos;

	/** How long after the latest tick the next one is due. */
	private long intervalNanos = TICK_NANOS;

	/** How long the loop has been allowed to sleep since it last read the clock. */
	private long plannedSleepNanos;

	private int roundsSinceTick;

	/**
	 * For how much longer the loop ticks regularly, because it has run late. A stall
	 * within a long sleep cannot be measured.
	 */
	private long watchfulNanos;

	/** Whether the last round left work that does not depend on further events. */
	private boolean unfinished;

	/**
	 * Create a loop that has not been started.
	 * @param name the name of its thread
	 * @param mailbox the source of events
	 * @param handler handles the events
	 * @param time the clock
	 * @param longPauseNanos the pause of the loop after which queued messages are
	 * outdated
	 * @param threads creates the thread
	 */
	EventLoop(String name, Mailbox mailbox, Handler handler, CachedTime time, long longPauseNanos,
			GroupThreads threads) {
		this.mailbox = mailbox;
		this.handler = handler;
		this.time = time;
		this.longPauseNanos = longPauseNanos;
		this.threads = threads;
		this.thread = threads.newThread(name, this::run);
	}

	void start() {
		this.thread.start();
	}

	boolean isRunning() {
		return this.running && this.thread.getState() != Thread.State.NEW;
	}

	/**
	 * Return a number that rises while the loop works or is idle. It is 0 before the
	 * first round and once the loop is to stop.
	 */
	long progress() {
		return this.running ? this.steps.get() : 0;
	}

	StackTraceElement[] stackTrace() {
		return this.thread.getStackTrace();
	}

	void wake() {
		this.mailbox.wake();
	}

	/**
	 * Stop the loop after the current round, without waiting.
	 */
	void requestStop() {
		this.running = false;
		// Wake the loop with an empty task, because a plain wake-up is lost if the loop
		// is just about to sleep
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
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		return !this.thread.isAlive();
	}

	private void run() {
		Throwable failure = null;
		try {
			this.time.readClock();
			this.handler.start();
			// Flush once before pause detection starts. The first flush can be slow, as
			// it processes the state loaded from disk, and must not count as a process
			// pause
			boolean more = this.handler.flush();
			this.lastTickNanos = this.time.readClock();
			while (this.running) {
				this.mailbox.await(more ? 0 : planSleep());
				if (this.running) {
					more = round();
				}
			}
		}
		catch (Throwable ex) {
			this.running = false;
			failure = ex;
			if (ex instanceof OutOfMemoryError) {
				this.threads.reportOutOfMemory();
			}
		}
		try {
			this.handler.onStop(this.mailbox, failure);
		}
		finally {
			this.mailbox.selector().close();
		}
	}

	/**
	 * Decide how long the loop may sleep while it waits for events.
	 * @return the time until the next tick, in nanoseconds
	 */
	long planSleep() {
		this.plannedSleepNanos = Math.max(0, this.intervalNanos - sinceTickNanos());
		return this.plannedSleepNanos;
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
		tickIfDue();
		this.unfinished = this.handler.flush();
		boolean paused = !readClock();
		planTick();
		return paused || this.unfinished || !this.mailbox.isEmpty();
	}

	private void tickIfDue() {
		this.roundsSinceTick++;
		if (sinceTickNanos() >= this.intervalNanos) {
			this.lastTickNanos = this.time.inputNanos();
			this.roundsSinceTick = 0;
			this.handler.tick();
		}
	}

	/**
	 * Put the next tick off until the handler's next deadline, unless the loop is busy.
	 */
	private void planTick() {
		boolean ticked = this.roundsSinceTick == 0;
		boolean busy = this.roundsSinceTick > MAX_PLANNED_ROUNDS || this.watchfulNanos > 0;
		long untilDeadlineNanos = Math.min(busy ? 0 : this.handler.idleNanos(ticked),
				this.longPauseNanos / SLEEPS_PER_GAP - sinceTickNanos());
		this.intervalNanos = Math.max(TICK_NANOS, sinceTickNanos() + untilDeadlineNanos);
	}

	private long sinceTickNanos() {
		return this.time.inputNanos() - this.lastTickNanos;
	}

	/**
	 * Read the clock, and notify the handler if the loop has paused since the last read.
	 * @return {@code false} after a long pause, which may have dropped queued events
	 */
	private boolean readClock() {
		this.steps.setOpaque(this.steps.getPlain() + 1);
		long lastNanos = this.time.inputNanos();
		long sinceNanos = this.time.readClock() - lastNanos;
		long stalledNanos = sinceNanos - this.plannedSleepNanos;
		this.plannedSleepNanos = 0;
		this.watchfulNanos = (stalledNanos > StallWatch.MIN_STALL_NANOS / 2) ? this.longPauseNanos
				: this.watchfulNanos - sinceNanos;
		if (stalledNanos > StallWatch.MIN_STALL_NANOS) {
			this.handler.onStall(stalledNanos);
		}
		if (sinceNanos <= this.longPauseNanos) {
			return true;
		}
		this.handler.onLongPause(this.mailbox, stalledNanos);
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
		 * @param ticked whether the latest round has ended with a tick
		 */
		default long idleNanos(boolean ticked) {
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
		void onLongPause(Mailbox mailbox, long nanos);

		/**
		 * Called once, when the loop stops.
		 * @param mailbox the unprocessed events
		 * @param failure the failure that stopped the loop, or {@code null} if the stop
		 * was requested
		 */
		void onStop(Mailbox mailbox, @Nullable Throwable failure);

	}

	/**
	 * A clock that caches the monotonic time once per event, to save clock reads. A stale
	 * value is safe, because to other replicas a pause after the read looks like a delay
	 * in the network.
	 */
	static final class CachedTime implements Time {

		private final Time clocks;

		/**
		 * The cached monotonic time of the current event. Confined to the loop's thread.
		 */
		private long inputNanos;

		CachedTime(Time clocks) {
			this.clocks = clocks;
			this.inputNanos = clocks.monotonicNanos();
		}

		/**
		 * Update the cached time for the next event. Call this only once the event is
		 * queued, so that its time is not before its arrival. Otherwise, a read lease
		 * that this replica grants in response would expire too early.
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
