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
 * Logs that a replica holds writes back or refuses requests as busy, each at most once a
 * minute.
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

	private long loggedRefusals;

	private @Nullable Long loggedNanos;

	/** The start of the minute in which the time of held writes is being added up. */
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
		}
		WriteLimit limit = queue.limit();
		if (limit != null && heldNanos(queue, limit.cause()) >= MIN_HELD_NANOS
				&& this.loggedCauses.add(limit.cause())) {
			this.log.warn("%s holds writes back (%s). %s. See docs/operations/load.md".formatted(node,
					limit.cause().label(), WriteLimitText.of(limit)));
		}
		logRefusals(node, queue, now);
	}

	private long heldNanos(QueueReport queue, WriteLimit.Cause cause) {
		return queue.heldNanos().getOrDefault(cause, 0L) - this.heldBeforeNanos.getOrDefault(cause, 0L);
	}

	private void logRefusals(String node, QueueReport queue, long now) {
		if (queue.refusals() > this.seenRefusals) {
			this.limitAtRefusal = queue.limit();
		}
		this.seenRefusals = queue.refusals();
		// Lower the count of logged refusals if the replica's counter has been reset, as
		// happens in a new incarnation
		this.loggedRefusals = Math.min(this.loggedRefusals, queue.refusals());
		if (queue.refusals() > this.loggedRefusals
				&& (this.loggedNanos == null || now - this.loggedNanos >= INTERVAL_NANOS)) {
			String advice = (this.limitAtRefusal != null) ? WriteLimitText.of(this.limitAtRefusal)
					: "The meter vr.command.time shows which commands take its time";
			this.log.warn("%s is overloaded, and has refused %s requests as busy. %s".formatted(node,
					queue.refusals() - this.loggedRefusals, advice));
			this.loggedRefusals = queue.refusals();
			this.loggedNanos = now;
		}
	}

}
