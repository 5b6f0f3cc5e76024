package dev.viewstamped.internal.handler.execution;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use the outbox's share of the quota once half of it is taken. Timers
 * can wait, so they leave the second half to callers. A command whose events go only to
 * listeners without a backlog is not refused for the backlog of another. One ordering key
 * leaves the second half to the other keys.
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

	/** Whether the half for one key applies. The library's commands serve all keys. */
	private final boolean limitsKeys;

	/** A listener for which the command stores an event with a key that has its half. */
	private @Nullable String listenerWithFullKey;

	OutboxShare(StateQuota quota, boolean limitsKeys) {
		this.quota = quota;
		this.limitsKeys = limitsKeys;
	}

	/**
	 * Record that the command is about to store an event for a listener.
	 * @param fraction returns the listener's events as a fraction of a backlog of the
	 * given bytes
	 * @param bytesOfKey returns the size of the pending events with the same ordering key
	 */
	public void beforeStoring(String listener, LongFunction<Double> fraction, LongSupplier bytesOfKey) {
		if (!isHalfFull(this.quota)) {
			return;
		}
		if (this.limitsKeys && bytesOfKey.getAsLong() > this.quota.limitBytes(area(this.quota)) / 2) {
			this.listenerWithFullKey = listener;
		}
		if (this.backlog <= 1 && this.examined.add(listener)) {
			this.backlog = Math.max(this.backlog,
					fraction.apply(this.quota.limitBytes(area(this.quota)) / SHARE_PER_BACKLOG));
		}
	}

	/**
	 * Check the command's changes against a quota.
	 * @param canWait whether the command is that of a timer
	 * @return the refusal, or {@code null} if they fit
	 */
	@Nullable QuotaRefusal check(StateQuota limits, StateGrowth growth, boolean mayUseReserve, boolean canWait) {
		if (this.listenerWithFullKey != null && growth.size().bytes(area(limits)) > 0) {
			return new QuotaRefusal(limits, growth, whole(limits, growth), this.listenerWithFullKey);
		}
		StateQuota.Excess excess = excess(limits, growth, mayUseReserve, canWait);
		return (excess != null) ? new QuotaRefusal(limits, growth, excess) : null;
	}

	private StateQuota.@Nullable Excess excess(StateQuota limits, StateGrowth growth, boolean mayUseReserve,
			boolean canWait) {
		if (!this.examined.isEmpty() && this.backlog <= (canWait ? 0.5 : 1)) {
			return limits.check(growth, mayUseReserve, area(limits));
		}
		if (canWait && isLeftToCallers(limits, growth)) {
			return whole(limits, growth);
		}
		return limits.check(growth, mayUseReserve);
	}

	private static StateQuota.Excess whole(StateQuota limits, StateGrowth growth) {
		return new StateQuota.Excess(area(limits), growth.size().bytes(area(limits)));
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

	public static StateArea area(StateQuota quota) {
		return Objects.requireNonNull(quota.layout().areaOf(MAP));
	}

}
