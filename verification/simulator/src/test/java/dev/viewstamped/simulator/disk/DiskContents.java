package dev.viewstamped.simulator.disk;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.simulator.check.CommittedLog;
import dev.viewstamped.simulator.check.ViewLog.View;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The contents of a disk after a sequence of storage calls: the persistent state and the
 * log. Only the viewstamps of the log entries are recorded.
 * <p>
 * The epoch, views, incarnation and log must advance as they do in memory. Before an
 * entry or a checkpoint is stored, the persistent state must record a protocol version,
 * which locks out releases that cannot read it.
 */
public final class DiskContents {

	private final String owner;

	/**
	 * The viewstamps from op-number 1, with {@code null} for entries that a checkpoint
	 * covers.
	 */
	private final List<@Nullable Viewstamp> log = new ArrayList<>();

	private @Nullable PersistentState persistentState;

	private long baseOpNumber;

	/** The number of op-numbers before the log, whose viewstamps are unknown. */
	private long skipped;

	private long agreed;

	DiskContents(String owner) {
		this.owner = owner;
	}

	/** Return the present contents, which later writes do not affect. */
	public DiskContents copy() {
		DiskContents copy = new DiskContents(this.owner);
		copy.log.addAll(this.log);
		copy.persistentState = this.persistentState;
		copy.baseOpNumber = this.baseOpNumber;
		copy.skipped = this.skipped;
		copy.agreed = this.agreed;
		return copy;
	}

	public @Nullable PersistentState persistentState() {
		return this.persistentState;
	}

	public long opNumber() {
		return this.skipped + this.log.size();
	}

	/**
	 * Return the op-number up to which a checkpoint replaces the log.
	 */
	long baseOpNumber() {
		return this.baseOpNumber;
	}

	/**
	 * Return the viewstamp of a log entry.
	 * @return the viewstamp, or {@code null} if the entry is absent or known only as part
	 * of a checkpoint
	 */
	public @Nullable Viewstamp viewstamp(long opNumber) {
		return (opNumber > this.skipped && opNumber <= opNumber()) ? this.log.get((int) (opNumber - this.skipped - 1))
				: null;
	}

	/**
	 * Return the op-number up to which the log matches the committed entries.
	 */
	public long agreed(CommittedLog canon) {
		long limit = Math.min(canon.opNumber(), opNumber());
		if (this.agreed < Math.min(this.baseOpNumber, limit)
				&& canon.get(this.baseOpNumber).entry().viewstamp().equals(viewstamp(this.baseOpNumber))) {
			this.agreed = this.baseOpNumber;
		}
		while (this.agreed < limit && canon.get(canon.after(this.agreed))
			.entry()
			.viewstamp()
			.equals(viewstamp(canon.after(this.agreed)))) {
			this.agreed = canon.after(this.agreed);
		}
		return this.agreed;
	}

	void append(Entry entry) {
		check(entry.opNumber() == opNumber() + 1, "S8-NO-GAP-ON-DISK", "%s stores op %d after op %d", this.owner,
				entry.opNumber(), opNumber());
		if (entry.operation() == Operation.UPGRADE) {
			checkProtocolPersisted(ReplicaInternals.versions(entry));
		}
		this.log.add(entry.viewstamp());
	}

	private void checkProtocolPersisted(Versions versions) {
		check(this.persistentState != null && this.persistentState.protocol() >= versions.protocol(),
				"S4-PROTOCOL-ON-DISK", "%s stores data of %s while its persistent state is %s", this.owner, versions,
				this.persistentState);
	}

	void persist(PersistentState next) {
		PersistentState before = this.persistentState;
		if (before != null && before.groupId().equals(next.groupId())) {
			check(!View.of(next).isBefore(View.of(before)) && !View.ofLog(next).isBefore(View.ofLog(before))
					&& next.incarnation() >= before.incarnation(), "S4-MONOTONE-ON-DISK", "%s stores %s after %s",
					this.owner, next, before);
		}
		check(next.lastNormalView() <= next.view(), "S4-LOG-VIEW", "%s stores %s", this.owner, next);
		this.persistentState = next;
	}

	void replace(long keep, List<Entry> suffix, PersistentState next) {
		check(keep <= opNumber(), "S8-NO-GAP-ON-DISK", "%s retains op %d, but its log ends at op %d", this.owner, keep,
				opNumber());
		truncate(keep);
		persist(next);
		suffix.forEach(this::append);
	}

	void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState next) {
		truncate(0);
		persist(next);
		checkProtocolPersisted(ReplicaInternals.versions(checkpoint));
		this.skipped = Math.max(0, checkpoint.opNumber() - 1);
		if (checkpoint.opNumber() > 0) {
			this.log.add(checkpoint.viewstamp());
		}
		this.baseOpNumber = checkpoint.opNumber();
		suffix.forEach(this::append);
	}

	private void truncate(long keep) {
		this.skipped = Math.min(this.skipped, keep);
		this.log.subList((int) (keep - this.skipped), this.log.size()).clear();
		this.agreed = Math.min(this.agreed, keep);
		this.baseOpNumber = Math.min(this.baseOpNumber, keep);
	}

}
