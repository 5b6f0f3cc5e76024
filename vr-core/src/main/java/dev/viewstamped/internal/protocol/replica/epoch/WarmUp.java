package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import org.jspecify.annotations.Nullable;

/**
 * Catch-up phase of a reconfiguration (§7.5). The primary waits until the standbys to be
 * promoted are nearly up to date, so that the group barely pauses. It aborts the
 * reconfiguration if they make no progress.
 */
public final class WarmUp {

	/** How many view-change timeouts to wait for a silent standby before aborting. */
	private static final int SILENT_TIMEOUTS = 2;

	private static final int STALLED_TIMEOUTS = 45;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final NormalCase normalCase;

	private final TargetMembers group;

	private final long sinceNanos;

	private long progressNanos;

	private long minLag = Long.MAX_VALUE;

	WarmUp(ReplicaState state, FailureDetector failureDetector, NormalCase normalCase, TargetMembers group) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.normalCase = normalCase;
		this.group = group;
		this.sinceNanos = state.nowNanos();
		this.progressNanos = state.nowNanos();
	}

	TargetMembers group() {
		return this.group;
	}

	private boolean isWarm(Standby standby) {
		return this.failureDetector.health(standby.memberId()) == MemberHealth.HEALTHY;
	}

	/**
	 * Describe the standbys that the primary is waiting for.
	 * @return the description, or {@code null} if the warm-up is complete
	 */
	public @Nullable String waitingFor() {
		List<String> waits = new ArrayList<>();
		for (Standby standby : this.group.newcomers()) {
			if (!this.failureDetector.isInContact(standby.memberId())) {
				waits.add("the standby at " + standby.address() + ", which is not responding");
			}
			else if (!isWarm(standby)) {
				waits.add("the standby at " + standby.address() + ", which is "
						+ this.normalCase.reportedLag(standby.memberId()) + " ops behind");
			}
		}
		return waits.isEmpty() ? null : String.join("; ", waits);
	}

	/**
	 * Return why the reconfiguration should be aborted, or {@code null} to keep waiting.
	 */
	@Nullable String abortReason() {
		String impossible = this.group.whyImpossible();
		if (impossible != null) {
			return impossible;
		}
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		List<String> silent = new ArrayList<>();
		List<String> lagging = new ArrayList<>();
		long lag = 0;
		for (Standby standby : this.group.newcomers()) {
			if (this.failureDetector.isSilent(standby.memberId())) {
				silent.add(standby.address());
			}
			else if (this.failureDetector.isInContact(standby.memberId()) && !isWarm(standby)) {
				lag += this.normalCase.lag(standby.memberId());
				lagging.add(standby.address() + " (" + this.normalCase.reportedLag(standby.memberId()) + " ops)");
			}
		}
		if (!silent.isEmpty() && this.state.nowNanos() - this.sinceNanos > SILENT_TIMEOUTS * timeoutNanos) {
			return "There is no contact with the standby at " + TargetMembers.list(silent)
					+ ". Check that it is running and connected to the members, then retry the request.";
		}
		if (lag < this.minLag) {
			this.minLag = lag;
			this.progressNanos = this.state.nowNanos();
		}
		if (!lagging.isEmpty() && this.state.nowNanos() - this.progressNanos > STALLED_TIMEOUTS * timeoutNanos) {
			return "These standbys are behind and are not catching up: " + String.join(", ", lagging)
					+ ". Wait until they report that they are up to date, or find out what slows them down, then "
					+ "retry the request.";
		}
		return null;
	}

}
