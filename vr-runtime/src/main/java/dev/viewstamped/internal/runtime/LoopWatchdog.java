package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.diagnostics.StackText;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import org.apache.commons.logging.Log;

/**
 * Passes on the reports of a replica's event loop, and reports in its place while the
 * loop is stuck. Time is measured in checks, so that a pause of the whole process counts
 * as a single interval. Thread-safe.
 */
final class LoopWatchdog {

	static final int CHECKS_UNTIL_STUCK = 4;

	private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

	/** Long enough for most causes that all replicas share to pass without a restart. */
	private static final Duration RESTART_AFTER = Duration.ofMinutes(5);

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final Duration interval;

	private final Consumer<NodeReport> publisher;

	private volatile NodeReport lastOfLoop;

	private long lastProgress;

	private long checks;

	private boolean reportedStuck;

	LoopWatchdog(NodeReport first, long viewChangeTimeoutNanos, Consumer<NodeReport> publisher) {
		this.lastOfLoop = first;
		// An idle loop sleeps for up to a third of the view-change timeout
		this.interval = Duration.ofNanos(Math.max(MIN_INTERVAL.toNanos(), viewChangeTimeoutNanos / 2));
		this.publisher = publisher;
	}

	/** Return the delay between two calls of {@link #check}. */
	Duration interval() {
		return this.interval;
	}

	/** Return the loop's own latest report, on which decisions about the group rest. */
	NodeReport lastOfLoop() {
		return this.lastOfLoop;
	}

	synchronized void publish(NodeReport report) {
		if (this.reportedStuck) {
			this.reportedStuck = false;
			logger.info(NodeWatch.name(report) + ": 'stuck-loop' is resolved");
		}
		this.lastOfLoop = report;
		this.checks = 0;
		this.publisher.accept(report);
	}

	/**
	 * Check whether the loop has moved on.
	 * @param progress see {@link EventLoop#progress()}
	 * @return whether the process needs a restart, which the only member of a group in
	 * memory mode never does, because it would lose the state
	 */
	synchronized boolean check(long progress, Supplier<StackTraceElement[]> stack) {
		this.checks = (progress != 0 && progress == this.lastProgress) ? this.checks + 1 : 0;
		this.lastProgress = progress;
		NodeReport last = this.lastOfLoop;
		ReplicaReport replica = Objects.requireNonNull(last.replica());
		if (this.checks == CHECKS_UNTIL_STUCK) {
			RuntimeException where = new RuntimeException("Stack trace of the event loop");
			where.setStackTrace(stack.get());
			Condition condition = new Condition.StuckLoop(StackText.of(where.getStackTrace()));
			NodeReport stuck = new NodeReport(last.group(), replica.outOfGroup(replica.status(), 0, condition), -1,
					new Diagnosis(condition), last.connections(), last.counters(), last.storage());
			this.publisher.accept(stuck);
			this.reportedStuck = true;
			logger.warn("%s: %s: %s".formatted(NodeWatch.name(last), condition.code().label(),
					Objects.requireNonNull(stuck.condition()).message()), where);
		}
		boolean hasOnlyCopy = last.storage() == null && replica.status().hasLog() && replica.configuration().size() == 1
				&& replica.configuration().contains(replica.memberId());
		return !hasOnlyCopy && this.interval.multipliedBy(this.checks).compareTo(RESTART_AFTER) >= 0;
	}

}
