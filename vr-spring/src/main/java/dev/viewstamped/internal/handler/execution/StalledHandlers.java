package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker for each handler whose runs time out. Each such run delays all other
 * commands. If it ignores the interrupt, it also keeps its thread and the data that it
 * has read.
 * <p>
 * A breaker <em>opens</em> if several different calls time out in a row, or leave runs
 * that do not return. It also opens if a timer or an aborted run ends in an
 * {@link OutOfMemoryError}. It then refuses the handler's commands. After a delay that
 * doubles, it is <em>half-open</em>, and the next run is a trial. A trial that finishes
 * in time <em>closes</em> it, and one that times out opens it again. Thread-safe.
 */
public final class StalledHandlers {

	/** The delay between two calls of {@link #watch}. */
	public static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

	/** How many timeouts in a row, or aborted runs in the process, open a breaker. */
	static final int FAILURE_THRESHOLD = 4;

	/** With this many aborted runs, a handler whose runs do not return gets no trial. */
	static final int MAX_ABORTED = 32;

	private static final long FIRST_DELAY_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long MAX_DELAY_NANOS = Duration.ofSeconds(30).toNanos();

	private static final long CHECKS_UNTIL_LASTING = Duration.ofMinutes(5).dividedBy(CHECK_INTERVAL);

	private static final Log logger = NonBlockingLog.of(ServiceStateMachine.class);

	private final LongSupplier nanoTime;

	private final List<CommandExecution> aborted = new CopyOnWriteArrayList<>();

	/** The breakers of the handlers that have timed out. */
	private final Map<Handler, CircuitBreaker> breakers = new ConcurrentHashMap<>();

	/** The timers whose aborted attempt has run out of memory, until they are parked. */
	private final Set<UUID> timersOutOfMemory = ConcurrentHashMap.newKeySet();

	/** How often a run was aborted, or a breaker has opened or closed. */
	private long events;

	private long checksAsPrimary;

	private boolean handedOver;

	StalledHandlers(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/** Record an abort, which may also be due to a view change. */
	synchronized void onAborted(CommandExecution run) {
		forgetReturned();
		this.aborted.add(run);
		this.events++;
	}

	synchronized void onTimedOut(CommandExecution run) {
		this.breakers.computeIfAbsent(run.handler(), CircuitBreaker::new).onTimedOut(run);
	}

	/** The library's commands only run out of the memory that others have taken. */
	synchronized void onOutOfMemory(CommandExecution run) {
		if (!run.handler().isOwn()) {
			this.breakers.computeIfAbsent(run.handler(), CircuitBreaker::new).onOutOfMemory(run);
		}
	}

	/** Return whether an aborted attempt of a timer has run out of memory, only once. */
	boolean takeOutOfMemory(CommandExecution attempt) {
		noticeReturned();
		return !this.timersOutOfMemory.isEmpty() && this.timersOutOfMemory.remove(attempt.callId());
	}

	void onFinishedInTime(Handler handler) {
		CircuitBreaker breaker = this.breakers.get(handler);
		if (breaker != null) {
			synchronized (this) {
				breaker.onFinishedInTime();
			}
		}
	}

	/** A run does not report its own end, because it may have no memory left for that. */
	private void noticeReturned() {
		if (!this.aborted.isEmpty() && !this.aborted.stream().allMatch(CommandExecution::isRunning)) {
			forgetReturned();
		}
	}

	private synchronized void forgetReturned() {
		List<CommandExecution> returned = this.aborted.stream().filter((run) -> !run.isRunning()).toList();
		this.aborted.removeAll(returned);
		returned.stream().filter(CommandExecution::isOutOfMemory).forEach(this::onOutOfMemory);
		this.breakers.values().forEach((breaker) -> breaker.runs.removeIf((run) -> !run.isRunning()));
	}

	/** Return whether a handler must not run now. Asking does not use up a trial. */
	boolean refuses(Handler handler) {
		noticeReturned();
		CircuitBreaker breaker = this.breakers.get(handler);
		if (breaker == null) {
			return false;
		}
		synchronized (this) {
			return breaker.isOpen();
		}
	}

	/**
	 * Return whether a timer must wait. While the breaker is closed, it waits for its own
	 * aborted run, so one timer that never returns takes only one thread.
	 * @param callId the ID of its earlier attempts, if it has failed
	 */
	public boolean holdsTimer(Handler handler, @Nullable UUID callId) {
		CircuitBreaker breaker = this.breakers.get(handler);
		if (breaker == null) {
			return false;
		}
		synchronized (this) {
			return breaker.isClosed() ? breaker.callsStillRunning().contains(callId) : breaker.isOpen();
		}
	}

	/** Return a number that changes whenever a timer that was held may run again. */
	public synchronized long resumptions() {
		return this.events - abortedRuns() - this.breakers.values().stream().filter(CircuitBreaker::isOpen).count();
	}

	/**
	 * Measure for how long handlers are stalled. Time is measured in calls, so that a
	 * pause of the process counts as a single interval.
	 * @param primary whether this replica is the primary
	 * @return whether to transfer leadership, which is due once in each process
	 */
	public synchronized boolean watch(boolean primary) {
		forgetReturned();
		this.checksAsPrimary = primary ? this.checksAsPrimary + 1 : 0;
		boolean due = false;
		for (CircuitBreaker breaker : this.breakers.values()) {
			// On a backup, a half-open breaker has had no chance of a trial
			boolean tried = breaker.isOpen() || this.checksAsPrimary > CHECKS_UNTIL_LASTING;
			if (breaker.isStalled() && ++breaker.checks > CHECKS_UNTIL_LASTING && primary && tried
					&& !this.handedOver) {
				logger.warn(breaker.describe());
				due = true;
			}
		}
		this.handedOver |= due;
		return due;
	}

	/** Return the health details about the handlers that are stalled. */
	public synchronized List<String> warnings() {
		return this.breakers.values().stream().filter(CircuitBreaker::isStalled).map(CircuitBreaker::describe).toList();
	}

	/** Return how many aborted runs have not returned. */
	public long abortedRuns() {
		return this.aborted.stream().filter(CommandExecution::isRunning).count();
	}

	private final class CircuitBreaker {

		private final Handler handler;

		/** The calls that have timed out since a run last finished in time. */
		private final Set<UUID> callsInARow = new HashSet<>();

		/**
		 * The runs that have timed out since the breaker last closed, until they return.
		 */
		private final List<CommandExecution> runs = new ArrayList<>();

		/** The time between the opening and the trial, or zero while it is closed. */
		private long delayNanos;

		private long openedNanos;

		private long checks;

		/** Whether the latest failure was a lack of memory. */
		private boolean outOfMemory;

		CircuitBreaker(Handler handler) {
			this.handler = handler;
		}

		void onTimedOut(CommandExecution run) {
			this.runs.add(run);
			this.outOfMemory = false;
			if (!isClosed()) {
				open(Math.min(2 * this.delayNanos, MAX_DELAY_NANOS));
				return;
			}
			// The library's commands time out only because of the application's functions
			// or a slow machine, and refusing them would also stop sessions and locks
			if (!this.handler.isOwn()) {
				this.callsInARow.add(run.callId());
			}
			// Among successful calls, only the process's bound limits lost threads
			int maxAborted = (this.callsInARow.size() == 1) ? MAX_ABORTED : FAILURE_THRESHOLD;
			if (this.callsInARow.size() >= FAILURE_THRESHOLD
					|| (abortedRuns() >= maxAborted && callsStillRunning().size() > 1)) {
				open(FIRST_DELAY_NANOS);
				logger.warn(describe());
			}
		}

		void onOutOfMemory(CommandExecution run) {
			if (run.isScheduled() && run.isAborted()) {
				StalledHandlers.this.timersOutOfMemory.add(run.callId());
			}
			// One caller's oversized request must not refuse those of the others
			if (run.isScheduled() || run.isAborted() || !isClosed()) {
				this.outOfMemory = true;
				open(Math.clamp(2 * this.delayNanos, FIRST_DELAY_NANOS, MAX_DELAY_NANOS));
				logger.warn(describe());
			}
		}

		private void open(long newDelayNanos) {
			this.delayNanos = newDelayNanos;
			this.openedNanos = StalledHandlers.this.nanoTime.getAsLong();
			StalledHandlers.this.events++;
		}

		void onFinishedInTime() {
			this.callsInARow.clear();
			if (!isClosed()) {
				this.delayNanos = 0;
				this.checks = 0;
				this.runs.clear();
				StalledHandlers.this.events++;
				logger.info("The command '%s' finishes in time again".formatted(this.handler.name()));
			}
		}

		boolean isClosed() {
			return this.delayNanos == 0;
		}

		boolean isOpen() {
			return !isClosed() && (StalledHandlers.this.nanoTime.getAsLong() - this.openedNanos < this.delayNanos
					|| lacksThreads());
		}

		/** A half-open breaker whose runs have returned only waits for a call. */
		boolean isStalled() {
			return isOpen() || (!isClosed() && !callsStillRunning().isEmpty());
		}

		private boolean lacksThreads() {
			return !callsStillRunning().isEmpty() && abortedRuns() >= MAX_ABORTED;
		}

		Set<UUID> callsStillRunning() {
			return this.runs.stream()
				.filter(CommandExecution::isRunning)
				.map(CommandExecution::callId)
				.collect(Collectors.toSet());
		}

		String describe() {
			if (this.outOfMemory) {
				return "The command '%s' is refused until a trial run finishes in time: %s has run out of memory. Bound what it allocates"
					.formatted(this.handler.name(), this.handler);
			}
			CommandExecution waiting = this.runs.stream().filter(CommandExecution::isRunning).findFirst().orElse(null);
			boolean restart = lacksThreads() || (waiting != null && this.checks > CHECKS_UNTIL_LASTING);
			return "The command '%s' is refused until a trial run finishes in time: %s %s. %s%s".formatted(
					this.handler.name(), this.handler,
					(waiting != null) ? "waits at " + waiting.where() : "keeps timing out", trialAdvice(),
					restart ? "Restart this instance, once the group can do without it and its memory"
							: "Check what it waits for, and give that call a timeout");
		}

		private String trialAdvice() {
			if (lacksThreads()) {
				return "No trial runs while %s aborted runs have not returned. ".formatted(MAX_ABORTED);
			}
			return isOpen() ? ""
					: "Its next call on this instance is that trial. If it succeeds, ignore this warning. ";
		}

	}

}
