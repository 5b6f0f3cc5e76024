package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.internal.node.DrainRule;
import dev.viewstamped.internal.node.DrainRule.Kind;
import dev.viewstamped.internal.node.DrainRule.Step;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import org.apache.commons.logging.Log;

/**
 * Delays the application's shutdown, up to a timeout, until this replica can stop safely.
 * A primary transfers leadership first.
 */
final class Drain {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

	private static final Duration TRANSFER_RETRY_INTERVAL = Duration.ofSeconds(1);

	private final Supplier<NodeReport> reports;

	private final Runnable leadershipTransfer;

	private final DrainRule rule;

	private final LongSupplier nanoTime;

	private final BooleanSupplier running;

	/**
	 * Create a drain.
	 * @param reports the supplier of the node's current report
	 * @param leadershipTransfer the callback that transfers leadership to another member
	 * @param rule the policy that decides the next step
	 * @param running whether the replica is still running
	 * @param nanoTime a monotonic clock in nanoseconds
	 */
	Drain(Supplier<NodeReport> reports, Runnable leadershipTransfer, DrainRule rule, BooleanSupplier running,
			LongSupplier nanoTime) {
		this.reports = reports;
		this.leadershipTransfer = leadershipTransfer;
		this.rule = rule;
		this.running = running;
		this.nanoTime = nanoTime;
	}

	/**
	 * Wait until the replica can stop safely.
	 * @param timeout the maximum time to wait
	 * @return whether the other members can continue without this replica
	 */
	boolean await(Duration timeout) {
		long startNanos = this.nanoTime.getAsLong();
		long lastTransferNanos = startNanos - TRANSFER_RETRY_INTERVAL.toNanos();
		String announced = "";
		for (;;) {
			long now = this.nanoTime.getAsLong();
			NodeReport report = this.reports.get();
			Step step = this.rule.next(Objects.requireNonNull(report.replica()), report::isConnected);
			if (step.kind() == Kind.DONE) {
				logger.info(name() + " is stopping after draining for "
						+ TimeUnit.NANOSECONDS.toMillis(now - startNanos) + " ms: " + step.reason());
				return true;
			}
			if (now - startNanos >= timeout.toNanos()) {
				logger.warn(name() + " is stopping because 'vr.drain.timeout' (" + timeout.toMillis()
						+ " ms) elapsed while it was still waiting " + step.reason());
				return false;
			}
			if (step.kind() == Kind.TRANSFER_LEADERSHIP
					&& now - lastTransferNanos >= TRANSFER_RETRY_INTERVAL.toNanos()) {
				lastTransferNanos = now;
				this.leadershipTransfer.run();
			}
			if (!step.reason().equals(announced)) {
				announced = step.reason();
				logger.info(name() + " is draining and waits " + announced);
			}
			if (!this.running.getAsBoolean() || isInterruptedWithin(POLL_INTERVAL)) {
				return false;
			}
		}
	}

	private static boolean isInterruptedWithin(Duration time) {
		try {
			TimeUnit.NANOSECONDS.sleep(time.toNanos());
			return false;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return true;
		}
	}

	private String name() {
		return NodeWatch.name(this.reports.get());
	}

}
