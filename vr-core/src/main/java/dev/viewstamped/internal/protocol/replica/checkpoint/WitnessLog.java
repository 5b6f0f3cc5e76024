package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.log.LogBase;

/**
 * Truncates the log of a witness that keeps only the log (§6.1). This witness has no
 * state, and may have been part of the quorum that committed an entry. It therefore drops
 * an entry, in memory and on disk, only once a quorum of full members holds it.
 * <p>
 * At its size limit, the log <i>overflows</i>: the witness drops the oldest committed
 * entries anyway. If it stopped instead, every long failure of a full member would become
 * an outage, and would block the reconfiguration that replaces that member. View changes
 * remain safe, because they compare viewstamps, which the witness retains.
 */
final class WitnessLog {

	/**
	 * A log that exceeds its size limit is truncated to 1/16 below the limit, so that it
	 * is not truncated again for every entry.
	 */
	private static final int OVERFLOW_DIVISOR = 16;

	private final ReplicaState state;

	private final LogApplier applier;

	/** The membership at the log's start and after each later change, by op-number. */
	private final NavigableMap<Long, Membership> memberships = new TreeMap<>();

	WitnessLog(ReplicaState state, LogApplier applier) {
		this.state = state;
		this.applier = applier;
	}

	void onApplied(Entry entry) {
		Membership membership = this.applier.appliedMembership();
		if (this.memberships.isEmpty() || this.memberships.lastEntry().getValue() != membership) {
			this.memberships.put(entry.opNumber(), membership);
		}
	}

	/**
	 * Continue from a log base that was read from disk or received from another member.
	 */
	void onInstalled(WitnessBase base) {
		this.memberships.clear();
		this.memberships.put(base.history().opNumber(), this.applier.appliedMembership());
		if (base.stableEpoch() == this.state.epoch()) {
			this.state.witnesses().raiseStableOpNumber(base.stableOpNumber());
		}
	}

	/**
	 * Drop the entries that a quorum of full members holds, and the oldest applied
	 * entries if the log exceeds its limit.
	 */
	void truncate() {
		Log log = this.state.log();
		long before = log.base().opNumber();
		long applied = this.applier.appliedNumber();
		long stable = this.state.witnesses().stableOpNumber();
		if (Math.min(stable, applied) > before) {
			log.truncate(Math.min(stable, applied), 0, 0);
		}
		long maxBytes = this.state.options().checkpoints().maxLogBytes();
		if (log.bytes() > maxBytes && !isReplaced()) {
			log.truncate(applied, Long.MAX_VALUE, maxBytes - maxBytes / OVERFLOW_DIVISOR - log.bytesAfter(applied));
		}
		if (log.base().opNumber() > before) {
			store(log.base(), stable);
		}
	}

	/**
	 * A replaced witness gets no more entries, and the new members may still need those
	 * that it has.
	 */
	private boolean isReplaced() {
		return this.applier.appliedMembership().replaced().contains(this.state.self());
	}

	private void store(LogBase base, long stableOpNumber) {
		Map.Entry<Long, Membership> atBase = Objects.requireNonNull(this.memberships.floorEntry(base.opNumber()));
		this.memberships.headMap(atBase.getKey()).clear();
		if (this.state.durability().isDurable()) {
			this.state.durability()
				.checkpoint(new WitnessBase(base.history(), base.timestampNanos(), atBase.getValue(), stableOpNumber,
						this.state.epoch())
					.toCheckpoint());
		}
	}

}
