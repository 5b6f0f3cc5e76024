package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether the changes of a command fit into the state. All replicas hold the same
 * state, so without a bound they would run out of memory together. Not in the paper.
 * <ul>
 * <li>An area may grow only within its share, and the state only within the quota. A
 * command that grows neither always fits, however large the state already is.</li>
 * <li>A command that removes entries may exceed both by the reserve, so that the events,
 * timers and audit entries that it records cannot keep it from freeing space.</li>
 * <li>Locks, HTTP sessions and the records of a removal fit while their area is smaller
 * than the reserve, even if the application has filled the quota.</li>
 * </ul>
 *
 * @param quotaBytes the size up to which the state may grow
 * @param shares the parts of the quota that features may take
 * @param used the size of the state before the command
 */
public record StateQuota(long quotaBytes, StateShares shares, StateSize used) {

	/** An empty state without a quota. */
	public static final StateQuota NONE = new StateQuota(Long.MAX_VALUE, StateShares.DEFAULT, StateSize.ZERO);

	private static final StateArea[] AREAS = StateArea.values();

	private static final int QUOTA_PER_RESERVE = 16;

	private static final long MIN_RESERVE_BYTES = 256 * 1024;

	/**
	 * Return whether there is a quota.
	 * @return {@code false} for {@link #NONE}
	 */
	public boolean isEnforced() {
		return this.quotaBytes != Long.MAX_VALUE;
	}

	/**
	 * Return the size up to which an area may grow.
	 * @param area the area
	 * @return bytes
	 */
	public long limitBytes(StateArea area) {
		int percent = this.shares.percent(area);
		return (percent == 100) ? this.quotaBytes : (long) (this.quotaBytes / 100.0 * percent);
	}

	/**
	 * Return by how much a command that removes entries may exceed the limits.
	 * @return bytes
	 */
	public long reserveBytes() {
		return Math.max(this.quotaBytes / QUOTA_PER_RESERVE, MIN_RESERVE_BYTES);
	}

	/**
	 * Return the used part of the quota as a whole, and of each share.
	 * @return the limits, the quota first
	 */
	public List<Usage> usages() {
		List<Usage> usages = new ArrayList<>();
		usages.add(new Usage(null, this.used.totalBytes(), this.quotaBytes));
		for (StateArea area : AREAS) {
			if (limitBytes(area) < this.quotaBytes) {
				usages.add(new Usage(area, this.used.bytes(area), limitBytes(area)));
			}
		}
		return usages;
	}

	/**
	 * Check the changes of a command.
	 * @param growth the effect of the changes
	 * @param mayUseReserve whether the command may use the reserve even if it removes no
	 * entry
	 * @return the limit that the changes exceed most; {@code null} if they fit
	 */
	public @Nullable Excess check(StateGrowth growth, boolean mayUseReserve) {
		StateSize size = growth.size();
		boolean reserved = mayUseReserve || growth.removesEntries();
		long extraBytes = reserved ? reserveBytes() : 0;
		// The timer that ends a session or a lease is bounded by the session or lease
		boolean ownTimers = size.bytes(StateArea.SESSIONS) != 0 || size.bytes(StateArea.LOCKS) != 0;
		boolean withinReserve = true;
		Excess worst = null;
		for (StateArea area : AREAS) {
			if (size.bytes(area) > 0 && !(area == StateArea.TIMERS && ownTimers)) {
				withinReserve &= hasOwnReserve(area, reserved)
						&& this.used.bytes(area) + size.bytes(area) <= reserveBytes();
				if (limitBytes(area) < this.quotaBytes && !shrinksOversizedState(growth, area)) {
					worst = worse(worst, area,
							excessBytes(this.used.bytes(area), size.bytes(area), limitBytes(area), extraBytes));
				}
			}
		}
		return withinReserve ? worst : worse(worst, null,
				excessBytes(countedBytes(reserved), size.totalBytes(), this.quotaBytes, extraBytes));
	}

	/**
	 * An area gets beyond its share and the reserve only if the quota is lowered. That
	 * must not keep the application from freeing space.
	 */
	private boolean shrinksOversizedState(StateGrowth growth, StateArea area) {
		return growth.removesEntries() && growth.size().totalBytes() < 0
				&& this.used.bytes(area) - reserveBytes() > limitBytes(area);
	}

	/**
	 * Sessions and locks have reserves of their own, and must not use up that of
	 * removals.
	 */
	private long countedBytes(boolean reserved) {
		long ownReserveBytes = Math.min(this.used.bytes(StateArea.SESSIONS), reserveBytes())
				+ Math.min(this.used.bytes(StateArea.LOCKS), reserveBytes());
		return this.used.totalBytes() - (reserved ? ownReserveBytes : 0);
	}

	private static boolean hasOwnReserve(StateArea area, boolean reserved) {
		return switch (area) {
			case SESSIONS, LOCKS -> true;
			case OUTBOX, TIMERS -> reserved;
			case APPLICATION -> false;
		};
	}

	/** A command is not held responsible for what was above the limit before it. */
	private static long excessBytes(long usedBytes, long growthBytes, long limitBytes, long extraBytes) {
		long overBytes = Math.max(0, usedBytes + growthBytes - limitBytes) - extraBytes;
		return Math.min(overBytes, growthBytes);
	}

	private static @Nullable Excess worse(@Nullable Excess known, @Nullable StateArea share, long bytes) {
		return (bytes > 0 && (known == null || bytes > known.bytes)) ? new Excess(share, bytes) : known;
	}

	/**
	 * The used part of a limit.
	 *
	 * @param share the area whose share it is; {@code null} for the quota as a whole
	 * @param usedBytes the current size
	 * @param limitBytes the limit
	 */
	public record Usage(@Nullable StateArea share, long usedBytes, long limitBytes) {

		/** From here on an operator should act. */
		public static final int WARNING_PERCENT = 80;

		/**
		 * Return the used part.
		 * @return percent, rounded down; may exceed 100
		 */
		public long percent() {
			return 100 * this.usedBytes / this.limitBytes;
		}

		/**
		 * Describe the usage for an operator.
		 * @return a sentence without a full stop
		 */
		public String describe() {
			return (this.share != null)
					? "The '%s' share of the replicated state is %s %% full (%s of %s bytes)"
						.formatted(this.share.label(), percent(), this.usedBytes, this.limitBytes)
					: "The replicated state is at %s %% of its quota (%s of %s bytes)".formatted(percent(),
							this.usedBytes, this.limitBytes);
		}

	}

	/**
	 * A limit that a command would exceed.
	 *
	 * @param share the area whose share it is; {@code null} for the quota as a whole
	 * @param bytes how much the command would have to free in order to fit
	 */
	public record Excess(@Nullable StateArea share, long bytes) {

	}

}
