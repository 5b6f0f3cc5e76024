package dev.viewstamped.internal.status;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.diagnostics.WriteLimitText;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a replica holds writes back or refuses requests as busy, each at most once in
 * a minute.
 */
final class OverloadWatch {

	private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	/**
	 * Writes that are held for less than this within a minute are not worth a warning.
	 */
	private static final long MIN_HELD_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Log log;

	private long seenRefusals;

	/** The limit that was in force at the latest refusal, which may be logged later. */
	private @Nullable WriteLimit limitAtRefusal;

	private long unloggedRefusals;

	private boolean hasLoggedRefusals;

	/** The start of the current minute. */
	private @Nullable Long minuteNanos;

	private Map<WriteLimit.Cause, Long> heldBeforeNanos = Map.of();

	private final Set<WriteLimit.Cause> loggedCauses = EnumSet.noneOf(WriteLimit.Cause.class);

	OverloadWatch(Log log) {
		this.log = log;
	}

	void accept(String node, QueueReport queue, long now) {
		if (this.minuteNanos == null || now - this.minuteNanos >= INTERVAL_NANOS) {
			this.minuteNanos = now;
			this.heldBeforeNanos = queue.heldNanos();
			this.loggedCauses.clear();
			this.hasLoggedRefusals = false;
		}
		WriteLimit limit = queue.limit();
		if (limit != null && heldNanos(queue, limit.cause()) >= MIN_HELD_NANOS
				&& this.loggedCauses.add(limit.cause())) {
			this.log.warn("%s holds writes back (%s). %s. See docs/operations/load.md".formatted(node,
					limit.cause().label(), WriteLimitText.of(limit)));
		}
		logRefusals(node, queue);
	}

	private long heldNanos(QueueReport queue, WriteLimit.Cause cause) {
		return queue.heldNanos().getOrDefault(cause, 0L) - this.heldBeforeNanos.getOrDefault(cause, 0L);
	}

	private void logRefusals(String node, QueueReport queue) {
		// The replica's counter falls when a new incarnation resets it
		if (queue.refusals() > this.seenRefusals) {
			this.unloggedRefusals += queue.refusals() - this.seenRefusals;
			this.limitAtRefusal = queue.limit();
		}
		this.seenRefusals = queue.refusals();
		if (this.unloggedRefusals > 0 && !this.hasLoggedRefusals) {
			String advice = (this.limitAtRefusal != null) ? WriteLimitText.of(this.limitAtRefusal)
					: "The meter vr.command.time shows which commands take its time";
			this.log.warn("%s is overloaded, and has refused %s requests as busy. %s".formatted(node,
					this.unloggedRefusals, advice));
			this.unloggedRefusals = 0;
			this.hasLoggedRefusals = true;
		}
	}

}
