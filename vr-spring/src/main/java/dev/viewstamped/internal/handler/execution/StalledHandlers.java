package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * A circuit breaker for each handler whose runs do not return when they are aborted, as
 * when they wait on a socket. Each such run holds a thread and the data that it has read.
 * <p>
 * A handler stalls if aborting it leaves too many such runs in this process, more than
 * one of them its own. Its commands are then refused. Once one of its runs returns, it
 * gets one run at a time until one finishes in time. Beyond the limit, each handler thus
 * adds at most two runs. Thread-safe.
 */
public final class StalledHandlers {

	/** The delay between two calls of {@link #watch}. */
	public static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

	static final long CHECKS_UNTIL_LASTING = Duration.ofMinutes(5).dividedBy(CHECK_INTERVAL);

	static final int MAX_ABORTED = 4;

	private static final Log logger = NonBlockingLog.of(ServiceStateMachine.class);

	private final List<CommandExecution> aborted = new CopyOnWriteArrayList<>();

	private final Map<Handler, Stall> stalls = new ConcurrentHashMap<>();

	private long aborts;

	synchronized void onAborted(CommandExecution run) {
		forgetReturned();
		this.aborts++;
		this.aborted.add(run);
		List<CommandExecution> own = this.aborted.stream().filter((it) -> it.handler() == run.handler()).toList();
		Stall stall = this.stalls.get(run.handler());
		if (stall != null) {
			stall.awaited = List.of(run);
		}
		else if (this.aborted.size() >= MAX_ABORTED && own.size() > 1) {
			this.stalls.put(run.handler(), new Stall(own));
		}
	}

	void onFinishedInTime(Handler handler) {
		if (this.stalls.remove(handler) != null) {
			logger.info("The command '%s' finishes in time again".formatted(handler.name()));
		}
	}

	private void forgetReturned() {
		this.aborted.removeIf((run) -> !run.isRunning());
		this.stalls.values().stream().filter((stall) -> !stall.refuses()).forEach((stall) -> stall.awaited = List.of());
	}

	/**
	 * Return whether a handler must not run now, and warn the first time in each stall.
	 */
	public boolean refuses(Handler handler) {
		Stall stall = this.stalls.get(handler);
		if (stall == null) {
			return false;
		}
		synchronized (this) {
			boolean refuses = stall.refuses();
			if (refuses && !stall.logged) {
				stall.logged = true;
				logger.warn(stall.describe());
			}
			return refuses;
		}
	}

	/**
	 * Measure for how long handlers are refused. Time is measured in calls, so that a
	 * pause of the process counts as a single interval.
	 * @param primary whether this replica is the primary
	 * @return whether to transfer leadership, which is due once in a lasting stall
	 */
	public synchronized boolean watch(boolean primary) {
		forgetReturned();
		boolean due = false;
		for (Stall stall : this.stalls.values()) {
			if (stall.refuses() && ++stall.checks > CHECKS_UNTIL_LASTING && primary && !stall.handedOver) {
				logger.warn(stall.describe());
				due = true;
			}
		}
		if (due) {
			this.stalls.values().forEach((stall) -> stall.handedOver = true);
		}
		return due;
	}

	/** Return the health details about the handlers that are refused. */
	public synchronized List<String> warnings() {
		return this.stalls.values().stream().filter(Stall::refuses).map(Stall::describe).toList();
	}

	/** Return whether an aborted run of a call or timer has not returned. */
	public boolean isStillRunning(UUID callId) {
		return this.aborted.stream().anyMatch((run) -> run.isRunning() && run.callId().equals(callId));
	}

	/** Return how many aborted runs have not returned. */
	public long abortedRuns() {
		return this.aborted.stream().filter(CommandExecution::isRunning).count();
	}

	/** Return how many aborted runs have returned. No refusal ends unless this rises. */
	public synchronized long returnedRuns() {
		return this.aborts - abortedRuns();
	}

	private static final class Stall {

		/** The aborted runs of which one must return before the handler runs again. */
		private List<CommandExecution> awaited;

		private long checks;

		private boolean logged;

		private boolean handedOver;

		Stall(List<CommandExecution> awaited) {
			this.awaited = awaited;
		}

		boolean refuses() {
			return !this.awaited.isEmpty() && this.awaited.stream().allMatch(CommandExecution::isRunning);
		}

		String describe() {
			CommandExecution run = this.awaited.get(0);
			return "The command '%s' is refused until an aborted run of its handler returns: %s waits at %s. %s"
				.formatted(run.handler().name(), run.handler(), run.where(), (this.checks > CHECKS_UNTIL_LASTING)
						? "This has lasted for five minutes. Restart this instance, once the group can do without it and its memory"
						: "Check what it waits for, and give that call a timeout");
		}

	}

}
