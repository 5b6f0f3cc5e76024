package dev.viewstamped.internal.status;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a replica refuses requests as busy, at most once a minute.
 */
final class OverloadWatch {

	private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final Log log;

	private long loggedRefusals;

	private @Nullable Long loggedNanos;

	OverloadWatch(Log log) {
		this.log = log;
	}

	void accept(String node, QueueReport queue, long now) {
		// Lower the count of logged refusals if the replica's counter has been reset, as
		// happens in a new incarnation
		this.loggedRefusals = Math.min(this.loggedRefusals, queue.refusals());
		if (queue.refusals() > this.loggedRefusals
				&& (this.loggedNanos == null || now - this.loggedNanos >= INTERVAL_NANOS)) {
			this.log.warn(
					"%s is overloaded, and has refused %s requests as busy. The meter vr.command.time shows which commands take its time"
						.formatted(node, queue.refusals() - this.loggedRefusals));
			this.loggedRefusals = queue.refusals();
			this.loggedNanos = now;
		}
	}

}
