package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a command's changes fit into the state quota. All replicas hold the
 * same state, so without a limit they would all run out of memory together. The quota is
 * not part of the paper.
 * <ul>
 * <li>An area may grow only within its share, and the state only within the quota. A
 * command that grows neither always fits, however large the state already is.</li>
 * <li>A command that removes entries may exceed both limits by the reserve, so that what
 * it records about the removal cannot prevent it from freeing space.</li>
 * <li>An area with a {@link Reserve} of its own fits as long as it is smaller than the
 * reserve, even if the application has filled the quota.</li>
 * </ul>
 *
 * @param quotaBytes the maximum size of the state
 * @param layout the areas of the state
 * @param used the size of the state before the command
 */
public record StateQuota(long quotaBytes, StateLayout layout, StateSize used) {

	/** An empty state without a quota. */
	public static final StateQuota NONE = new StateQuota(Long.MAX_VALUE, StateLayout.UNDIVIDED, StateSize.ZERO);

	private static final int QUOTA_PER_RESERVE = 16;

	private static final long MIN_RESERVE_BYTES = 256 * 1024;

	/**
	 * Return whether a quota is enforced.
	 * @return {@code false} for {@link #NONE}
	 */
	public boolean isEnforced() {
		return this.quotaBytes != Long.MAX_VALUE;
	}

	/**
	 * Return the same quota for a state of another size.
	 */
	public StateQuota withUsed(StateSize size) {
		return new StateQuota(this.quotaBytes, this.layout, size);
	}

	/**
	 * Return the maximum size of an area.
	 */
	public long limitBytes(StateArea area) {
		int percent = area.percent();
		return (percent == 100) ? this.quotaBytes : (long) (this.quotaBytes / 100.0 * percent);
	}

	/**
	 * Return the amount by which a command that removes entries may exceed the limits.
	 */
	public long reserveBytes() {
		return Math.max(this.quotaBytes / QUOTA_PER_RESERVE, MIN_RESERVE_BYTES);
	}

	/**
	 * Return the usage of the overall quota and of each share.
	 * @return the usages, starting with the overall quota
	 */
	public List<Usage> usages() {
		List<Usage> usages = new ArrayList<>();
		usages.add(new Usage(null, this.used.totalBytes(), this.quotaBytes));
		for (StateArea area : this.layout.areas()) {
			if (limitBytes(area) < this.quotaBytes) {
				usages.add(new Usage(area, this.used.bytes(area), limitBytes(area)));
			}
		}
		return usages;
	}

	/**
	 * Check a command's changes against the limits.
	 * @param growth the effect of the changes on the size of the state
	 * @param mayUseReserve whether the command may use the reserve even if it removes no
	 * entries
	 * @return the limit that the changes exceed the most, or {@code null} if they fit
	 */
	public @Nullable Excess check(StateGrowth growth, boolean mayUseReserve) {
		StateSize size = growth.size();
		boolean reserved = mayUseReserve || growth.removesEntries();
		long extraBytes = reserved ? reserveBytes() : 0;
		boolean withinReserve = true;
		boolean leavesRoom = false;
		Excess worst = null;
		for (StateArea area : this.layout.areas()) {
			if (size.bytes(area) > 0 && !(area.auxiliary() && changesAreaWithOwnReserve(size))) {
				withinReserve &= (area.reserve() == Reserve.ALWAYS
						|| (area.reserve() == Reserve.ON_REMOVAL && reserved))
						&& this.used.bytes(area) + size.bytes(area) <= reserveBytes();
				leavesRoom |= area.leavesRoom();
				if (limitBytes(area) < this.quotaBytes && !shrinksOversizedState(growth, area)) {
					worst = worse(worst, area,
							excessBytes(this.used.bytes(area), size.bytes(area), limitBytes(area), extraBytes));
				}
			}
		}
		if (withinReserve) {
			return worst;
		}
		// Stop short of the quota to leave room for the application, unless the command
		// may use the reserve and the application has taken most of that room already
		if (leavesRoom && (!reserved || this.used.totalBytes() <= this.quotaBytes - reserveBytes() / 4)) {
			return worse(worst, null, excessBytes(this.used.totalBytes(), size.totalBytes(),
					this.quotaBytes - reserveBytes(), extraBytes / 2));
		}
		return worse(worst, null, excessBytes(countedBytes(reserved), size.totalBytes(), this.quotaBytes, extraBytes));
	}

	private boolean changesAreaWithOwnReserve(StateSize growth) {
		return this.layout.areas()
			.stream()
			.anyMatch((area) -> area.reserve() == Reserve.ALWAYS && growth.bytes(area) != 0);
	}

	/**
	 * Return whether the command shrinks the state while the area exceeds its share plus
	 * the reserve. That happens only after the quota was lowered, and the share must not
	 * then prevent the application from freeing space.
	 */
	private boolean shrinksOversizedState(StateGrowth growth, StateArea area) {
		return growth.removesEntries() && growth.size().totalBytes() < 0
				&& this.used.bytes(area) - reserveBytes() > limitBytes(area);
	}

	/**
	 * Return the used bytes that count against the quota. For a command that may use the
	 * reserve, this omits what areas hold in their own reserves, so that they cannot
	 * block removals.
	 */
	private long countedBytes(boolean reserved) {
		long bytes = this.used.totalBytes();
		if (reserved) {
			for (StateArea area : this.layout.areas()) {
				bytes -= (area.reserve() == Reserve.ALWAYS) ? Math.min(this.used.bytes(area), reserveBytes()) : 0;
			}
		}
		return bytes;
	}

	/**
	 * Return by how much a command's growth exceeds a limit plus the extra allowance. Any
	 * excess that existed before the command is not counted.
	 */
	private static long excessBytes(long usedBytes, long growthBytes, long limitBytes, long extraBytes) {
		long overBytes = Math.max(0, usedBytes + growthBytes - limitBytes) - extraBytes;
		return Math.min(overBytes, growthBytes);
	}

	private static @Nullable Excess worse(@Nullable Excess known, @Nullable StateArea share, long bytes) {
		return (bytes > 0 && (known == null || bytes > known.bytes)) ? new Excess(share, bytes) : known;
	}

	/**
	 * The usage of one limit.
	 *
	 * @param share the area to which the limit applies, or {@code null} for the overall
	 * quota
	 * @param usedBytes the current size
	 * @param limitBytes the limit
	 */
	public record Usage(@Nullable StateArea share, long usedBytes, long limitBytes) {

		/** The usage at which an operator should act. */
		public static final int WARNING_PERCENT = 80;

		/**
		 * Return the usage as a percentage.
		 * @return the percentage, rounded down, which may exceed 100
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
	 * @param share the area to which the limit applies, or {@code null} for the overall
	 * quota
	 * @param bytes the amount that the command would have to free in order to fit
	 */
	public record Excess(@Nullable StateArea share, long bytes) {

	}

}
