package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a command's changes fit into the state quota. All replicas hold the
 * same state, so without a limit they would all run out of memory together. The quota is
 * not part of the paper.
 * <ul>
 * <li>The state is divided into areas, such as the outbox. An area may grow only up to
 * its share of the quota, and the whole state only up to the quota. A command that grows
 * neither always fits, however large the state already is.</li>
 * <li>A command that removes entries may exceed both limits by a small allowance, the
 * reserve. It can then free space even if it also writes data, such as an outbox
 * event.</li>
 * <li>An area with a {@link Reserve} of its own fits as long as it is smaller than the
 * reserve, even if the application has filled the quota.</li>
 * </ul>
 *
 * @param quotaBytes the maximum size of the state
 * @param layout the areas of the state
 * @param used the size of the state before the command
 * @param source the member that sets the quota, if it is known
 */
public record StateQuota(long quotaBytes, StateLayout layout, StateSize used, @Nullable QuotaSource source) {

	/** An empty state without a quota. */
	public static final StateQuota NONE = new StateQuota(Long.MAX_VALUE, StateLayout.UNDIVIDED, StateSize.ZERO);

	private static final int QUOTA_PER_RESERVE = 16;

	private static final long MIN_RESERVE_BYTES = 256 * 1024;

	public StateQuota(long quotaBytes, StateLayout layout, StateSize used) {
		this(quotaBytes, layout, used, null);
	}

	public StateQuota withSource(QuotaSource newSource) {
		return new StateQuota(this.quotaBytes, this.layout, this.used, newSource);
	}

	public boolean isEnforced() {
		return this.quotaBytes != Long.MAX_VALUE;
	}

	public StateQuota withUsed(StateSize size) {
		return new StateQuota(this.quotaBytes, this.layout, size, this.source);
	}

	/**
	 * Return the maximum size of a part of the state, such as the outbox.
	 */
	public long limitBytes(StateArea area) {
		int percent = area.percent();
		return (percent == 100) ? this.quotaBytes : (long) (this.quotaBytes / 100.0 * percent);
	}

	/**
	 * Return the size of the reserve, which is the allowance by which a command that
	 * removes map entries may exceed the quota.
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
	 * Check whether a command's changes fit into the state quota and into the share of
	 * each state area that they enlarge.
	 * @param growth the effect of the changes on the size of the state
	 * @param mayUseReserve whether the command may exceed the limits by
	 * {@link #reserveBytes()}, as a command that removes map entries always may
	 * @return the limit that the changes exceed the most, or {@code null} if they fit
	 */
	public @Nullable Excess check(StateGrowth growth, boolean mayUseReserve) {
		return check(growth, mayUseReserve, null);
	}

	/**
	 * Variant of {@link #check(StateGrowth, boolean)} that lets one area exceed its
	 * share.
	 */
	public @Nullable Excess check(StateGrowth growth, boolean mayUseReserve, @Nullable StateArea exempt) {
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
				if (limitBytes(area) < this.quotaBytes && !area.equals(exempt)
						&& !shrinksOversizedState(growth, area)) {
					worst = worse(worst, area,
							excessBytes(this.used.bytes(area), size.bytes(area), limitBytes(area), extraBytes));
				}
			}
		}
		if (withinReserve) {
			return worst;
		}
		// Some areas, such as HTTP sessions, stop growing below the quota to leave room
		// for the application. Commands that may exceed the quota (reserved) are exempt
		// once the state is nearly full anyway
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
	 * Return whether a command shrinks the state as a whole while the given area is far
	 * over its limit, as happens after the quota was lowered. Such a command may still
	 * add to that area, or the application could not free any space.
	 */
	private boolean shrinksOversizedState(StateGrowth growth, StateArea area) {
		return growth.removesEntries() && growth.size().totalBytes() < 0
				&& this.used.bytes(area) - reserveBytes() > limitBytes(area);
	}

	/**
	 * Return the size of the state to compare with the quota.
	 * @param reserved whether the command may exceed the quota, for example to remove map
	 * entries. The bytes that areas such as locks may hold on top of the quota are then
	 * left out, so that they cannot make the removal fail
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
	 * Return how many of the bytes that a command adds to the state lie beyond
	 * {@code limitBytes + extraBytes}. The result is zero or less if they all fit.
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
