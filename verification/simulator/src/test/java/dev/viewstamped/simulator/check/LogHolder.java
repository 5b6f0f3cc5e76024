package dev.viewstamped.simulator.check;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskModel;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the entries that a member holds: in its current process, in its previous process
 * at the time of the crash, and on its disk in durable mode.
 */
final class LogHolder {

	/** The op-number up to which commits have been checked. */
	long committed;

	private final @Nullable DiskModel disk;

	private @Nullable Incarnation incarnation;

	private @Nullable ReplicaInternals inside;

	/** The op-number up to which the log matches the committed entries. */
	private long agreed;

	private @Nullable LostLog lost;

	/** The view whose log the process held after the previous step. */
	private @Nullable View logView;

	LogHolder(@Nullable DiskModel disk) {
		this.disk = disk;
	}

	@Nullable ReplicaInternals inside() {
		return this.inside;
	}

	void onStart(Incarnation started, ReplicaInternals startedInside) {
		this.incarnation = started;
		this.inside = startedInside;
		this.committed = 0;
		this.agreed = 0;
		this.logView = null;
	}

	/**
	 * Return the view whose log the process held when it learned that an entry was
	 * committed. An entry that ends an epoch is applied in the same step that starts the
	 * next epoch.
	 */
	View logViewAt(Entry entry, ReplicaInternals log) {
		View now = View.ofLog(log);
		View before = this.logView;
		if (entry.epoch() == now.epoch()) {
			return now;
		}
		return (before != null && before.epoch() == entry.epoch()) ? before
				: new View(log.groupId(), entry.epoch(), entry.view());
	}

	void onStep(ReplicaInternals log) {
		this.logView = View.ofLog(log);
	}

	/**
	 * Record that the process crashed and lost its in-memory state.
	 */
	void onCrash() {
		if (this.incarnation != null && this.inside != null && this.disk == null
				&& hasRecovered(this.incarnation, this.inside.groupId())) {
			this.lost = new LostLog(this.inside.groupId(), this.inside.history(), this.agreed);
		}
		this.incarnation = null;
		this.inside = null;
	}

	/**
	 * Return whether a process took over from its predecessor. One that stopped
	 * permanently may have done so in the middle of its recovery.
	 */
	private boolean hasRecovered(Incarnation process, UUID groupId) {
		boolean owesLog = this.lost != null && this.lost.groupId().equals(groupId);
		return owesLog ? process.hasStateOf(groupId) : process.hadStateOf(groupId);
	}

	/**
	 * Record that the disk was lost.
	 */
	void diskLost(DiskContents contents) {
		PersistentState persistentState = contents.persistentState();
		if (persistentState != null) {
			this.lost = new LostLog(persistentState.groupId(), contents);
		}
	}

	void agree(UUID groupId, CommittedLog canon) {
		if (this.inside != null && this.inside.groupId().equals(groupId)) {
			extend(this.inside, canon);
		}
		if (this.lost != null && this.lost.groupId().equals(groupId)) {
			this.lost.extend(canon);
		}
	}

	private void extend(ReplicaInternals log, CommittedLog canon) {
		if (this.agreed > 0 && !(log.opNumber() >= this.agreed && has(log, canon, this.agreed))) {
			throw new InvariantViolation("S11-NO-COMMITTED-OP-REMOVED",
					"a log contained " + canon.get(this.agreed) + ", but is now " + log.history());
		}
		while (this.agreed < Math.min(canon.opNumber(), log.opNumber()) && has(log, canon, canon.after(this.agreed))) {
			this.agreed = canon.after(this.agreed);
		}
	}

	private static boolean has(ReplicaInternals log, CommittedLog canon, long opNumber) {
		Entry known = canon.get(opNumber).entry();
		return (opNumber > log.baseOpNumber()) ? CommitChecker.same(log.entry(opNumber), known)
				: opNumber < log.history().begin().opNumber() || log.history().contains(known);
	}

	/**
	 * Check that a process holds the committed entries that its predecessor lost, at its
	 * first step with state. It need not hold entries that were committed in a view later
	 * than its own.
	 */
	void checkRecovery(ReplicaReport report, CommittedLog canon) {
		LostLog before = this.lost;
		boolean hasLog = report.status() == Status.NORMAL || report.status() == Status.VIEW_CHANGE;
		if (before == null || this.inside == null || !hasLog) {
			return;
		}
		// In durable mode, state that is only in memory guarantees nothing
		if (this.disk == null || this.disk.isUsed()) {
			this.lost = null;
		}
		if (before.groupId().equals(report.groupId())) {
			extend(this.inside, canon);
			before.extend(canon);
			long op = before.agreed();
			View log = View.ofLog(this.inside);
			while (op > this.agreed && log.isBefore(canon.get(op).view())) {
				op--;
			}
			if (this.agreed < op) {
				throw new InvariantViolation("S15-RECOVERED-LOG", "member " + report.memberId() + " recovered without "
						+ canon.get(op) + ", which it had before it crashed; its log: " + this.inside.history());
			}
		}
	}

	/**
	 * Return the op-number up to which the member holds the committed entries. In durable
	 * mode, only entries on disk count.
	 */
	long heldNumber(UUID groupId, CommittedLog canon) {
		long held = 0;
		if (this.disk != null) {
			held = agreedOnDisk(this.disk.contents(), groupId, canon);
		}
		else if (this.inside != null && this.incarnation != null && this.incarnation.hadStateOf(groupId)) {
			held = this.agreed;
		}
		if (this.lost != null && this.lost.groupId().equals(groupId)) {
			this.lost.extend(canon);
			held = Math.max(held, this.lost.agreed());
		}
		return held;
	}

	/**
	 * Return the op-number up to which the member can supply the committed entries now,
	 * even if it has not yet learned that it is a member.
	 */
	long presentNumber(UUID groupId, CommittedLog canon) {
		if (this.disk != null) {
			return agreedOnDisk(this.disk.contents(), groupId, canon);
		}
		return (this.inside != null && this.inside.groupId().equals(groupId)) ? this.agreed : 0;
	}

	private static long agreedOnDisk(DiskContents contents, UUID groupId, CommittedLog canon) {
		PersistentState persistentState = contents.persistentState();
		return (persistentState != null && persistentState.groupId().equals(groupId)) ? contents.agreed(canon) : 0;
	}

}
