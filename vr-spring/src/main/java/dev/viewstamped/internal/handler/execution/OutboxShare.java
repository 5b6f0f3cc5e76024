package dev.viewstamped.internal.handler.execution;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;

import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use the outbox's share of the quota once half of it is taken. Timers
 * can wait, so they leave the second half to callers. A command whose events go only to
 * listeners without a backlog is not refused for the backlog of another.
 */
public final class OutboxShare {

	/** The name of the map with the pending events. */
	public static final String MAP = "vr.outbox";

	/** A listener has a backlog once its events take the share divided by this value. */
	private static final int SHARE_PER_BACKLOG = 4;

	private final StateQuota quota;

	/** The listeners whose backlog has been examined. */
	private final Set<String> examined = new HashSet<>(0);

	/** The most that any of those listeners has, as a fraction of a backlog. */
	private double backlog;

	OutboxShare(StateQuota quota) {
		this.quota = quota;
	}

	/**
	 * Record that the command is about to store an event for a listener.
	 * @param fraction returns the listener's events as a fraction of a backlog of the
	 * given bytes
	 */
	public void beforeStoring(String listener, LongFunction<Double> fraction) {
		if (this.backlog <= 1 && isHalfFull(this.quota) && this.examined.add(listener)) {
			this.backlog = Math.max(this.backlog,
					fraction.apply(this.quota.limitBytes(area(this.quota)) / SHARE_PER_BACKLOG));
		}
	}

	/**
	 * Check the command's changes against a quota.
	 * @param canWait whether the command is that of a timer
	 * @return the limit that they exceed, or {@code null} if they fit
	 */
	StateQuota.@Nullable Excess check(StateQuota limits, StateGrowth growth, boolean mayUseReserve, boolean canWait) {
		if (!this.examined.isEmpty() && this.backlog <= (canWait ? 0.5 : 1)) {
			return limits.check(growth, mayUseReserve, area(limits));
		}
		if (canWait && isLeftToCallers(limits, growth)) {
			return new StateQuota.Excess(area(limits), growth.size().bytes(area(limits)));
		}
		return limits.check(growth, mayUseReserve);
	}

	/**
	 * Return whether a timer with the given changes has to wait for the outbox to drain.
	 */
	public static boolean isLeftToCallers(StateQuota quota, StateGrowth growth) {
		return growth.size().bytes(area(quota)) > 0 && isHalfFull(quota);
	}

	private static boolean isHalfFull(StateQuota quota) {
		return quota.used().bytes(area(quota)) > quota.limitBytes(area(quota)) / 2;
	}

	private static StateArea area(StateQuota quota) {
		return Objects.requireNonNull(quota.layout().areaOf(MAP));
	}

}
