package dev.viewstamped.internal.feature.messaging;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and when the work for one message is retried.
 * <p>
 * There is one limit. If the primary does not know a command, or its outcome stays
 * unknown, although the group is available and its members stay the same, then no rollout
 * or failover is about to help.
 */
final class RetrySchedule {

	static final Duration UNKNOWN_LIMIT = Duration.ofMinutes(30);

	private static final long FIRST_DELAY_MILLIS = 50;

	private static final long MAX_DELAY_MILLIS = 3_000;

	/** The delay during an outage, which is cut short when the outage ends. */
	private static final long OUTAGE_DELAY_MILLIS = 10_000;

	/** Longer than the other delays, because each attempt may apply the command. */
	private static final long MAX_UNKNOWN_DELAY_MILLIS = 120_000;

	private long delayMillis;

	private volatile boolean committed;

	/** Since when the command or its outcome has been unknown in a healthy group. */
	private @Nullable Long unknownSinceNanos;

	private List<GroupStatus.Member> members = List.of();

	/**
	 * Return whether a failure is caused by the state of the group, and not by the
	 * message. That includes a full quota, which would refuse the next messages too.
	 */
	static boolean isTransient(VrException failure) {
		return switch (failure) {
			case CommandRejectedException rejection ->
				rejection.isRetryable() || rejection.getReason() == Reason.STATE_FULL;
			case ReplicaUnavailableException _, CommandOutcomeUnknownException _ -> true;
			default -> false;
		};
	}

	/**
	 * Record a transient failure.
	 * @return the delay before the next attempt, or {@code null} to give up
	 */
	synchronized @Nullable Duration next(VrException failure, GroupStatus status, long nowNanos) {
		boolean mayBeApplied = failure instanceof CommandOutcomeUnknownException;
		boolean unknown = status.available() && (mayBeApplied || (failure instanceof CommandRejectedException rejection
				&& rejection.getReason() == Reason.UNKNOWN_COMMAND));
		List<GroupStatus.Member> current = (status.replica() != null) ? status.replica().members() : List.of();
		if (!unknown || this.unknownSinceNanos == null || !current.equals(this.members)) {
			this.unknownSinceNanos = unknown ? nowNanos : null;
			this.members = current;
		}
		else if (nowNanos - this.unknownSinceNanos >= UNKNOWN_LIMIT.toNanos()) {
			return null;
		}
		if (!status.available()) {
			return Duration.ofMillis(OUTAGE_DELAY_MILLIS);
		}
		this.delayMillis = Math.clamp(2 * this.delayMillis, FIRST_DELAY_MILLIS,
				mayBeApplied ? MAX_UNKNOWN_DELAY_MILLIS : MAX_DELAY_MILLIS);
		return Duration.ofMillis(this.delayMillis);
	}

	/**
	 * Record that an attempt has committed its transaction although a call in it failed.
	 */
	void onCommit() {
		this.committed = true;
	}

	boolean hasCommitted() {
		return this.committed;
	}

}
