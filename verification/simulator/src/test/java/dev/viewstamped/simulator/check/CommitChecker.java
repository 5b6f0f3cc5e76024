package dev.viewstamped.simulator.check;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.RestoreReport;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskContents;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that committed entries are identical on all replicas, are never removed from a
 * log, and are held by a quorum. A crashed member still counts as holding the entries of
 * its last process. Once a new process of that member has recovered, it must hold those
 * entries itself.
 */
final class CommitChecker {

	private final Map<UUID, CommittedLog> canons = new HashMap<>();

	private final Map<Integer, LogHolder> holders = new HashMap<>();

	private final DurabilityChecker disks;

	private final EpochChecker epochs;

	private long additions;

	/**
	 * Create a checker.
	 * @param disks the checker that knows the expected disk contents
	 * @param epochs the checker that knows the members of each epoch
	 */
	CommitChecker(DurabilityChecker disks, EpochChecker epochs) {
		this.disks = disks;
		this.epochs = epochs;
	}

	/**
	 * Record that a process started.
	 */
	void started(Incarnation incarnation) {
		ReplicaInternals inside = incarnation.inside();
		if (inside != null) {
			this.holders.computeIfAbsent(incarnation.memberId(), (id) -> new LogHolder(this.disks.disk(id)))
				.onStart(incarnation, inside);
		}
	}

	/**
	 * Record that a process crashed.
	 */
	void crashed(Incarnation incarnation) {
		LogHolder holder = this.holders.get(incarnation.memberId());
		if (holder != null) {
			holder.onCrash();
		}
	}

	/**
	 * Record that a member lost the contents of its disk.
	 */
	void diskLost(int memberId, DiskContents lostContents) {
		LogHolder holder = this.holders.get(memberId);
		if (holder != null) {
			holder.diskLost(lostContents);
		}
	}

	/**
	 * Check a replica after a step.
	 * @param incarnation the process
	 * @param report the replica's report
	 */
	void observe(Incarnation incarnation, ReplicaReport report) {
		LogHolder holder = this.holders.get(incarnation.memberId());
		UUID groupId = report.groupId();
		if (holder == null || holder.inside() == null || groupId.equals(Header.NO_GROUP)) {
			return;
		}
		CommittedLog canon = canon(groupId);
		RestoreReport restored = report.membership().restoredFrom();
		if (restored != null) {
			canon.foundedAt(groupId, Operation.ACKNOWLEDGE, 0, restored.founding().opNumber(),
					restored.founding().timestampNanos());
		}
		boolean grown = commit(holder, Objects.requireNonNull(holder.inside()), report, canon);
		holder.checkRecovery(report, canon);
		if (grown) {
			this.additions++;
			this.holders.values().forEach((other) -> other.agree(groupId, canon));
		}
		else {
			holder.agree(groupId, canon);
		}
		holder.onStep(Objects.requireNonNull(holder.inside()));
		this.epochs.observe(incarnation, report, canon.entries());
		checkHeld(groupId, canon);
	}

	/**
	 * Check the log and the sent messages of a replica after a step that did not change
	 * its report.
	 * @param incarnation the process
	 */
	void observeSame(Incarnation incarnation) {
		LogHolder holder = this.holders.get(incarnation.memberId());
		ReplicaInternals inside = incarnation.inside();
		if (holder != null && inside != null && !inside.groupId().equals(Header.NO_GROUP)) {
			holder.agree(inside.groupId(), canon(inside.groupId()));
			this.epochs.checkSent();
		}
	}

	void checkSent() {
		this.epochs.checkSent();
	}

	/**
	 * Return how many times the committed log has grown.
	 */
	long additions() {
		return this.additions;
	}

	/**
	 * Return the committed entries of a group.
	 */
	CommittedLog canon(UUID groupId) {
		return this.canons.computeIfAbsent(groupId, (id) -> new CommittedLog());
	}

	/**
	 * Return the op-number up to which a member holds the committed entries now.
	 */
	long presentNumber(UUID groupId, int memberId) {
		LogHolder holder = this.holders.get(memberId);
		return (holder != null) ? holder.presentNumber(groupId, canon(groupId)) : 0;
	}

	private static boolean commit(LogHolder holder, ReplicaInternals inside, ReplicaReport report, CommittedLog canon) {
		long size = canon.opNumber();
		while (holder.committed < report.commitNumber()) {
			if (holder.committed < inside.baseOpNumber()) {
				commitUpToBase(holder, inside, report, canon);
				continue;
			}
			Entry entry = inside.entry(holder.committed + 1);
			if (holder.committed == canon.opNumber()) {
				checkFollows(canon.last(), entry);
				canon.add(new Committed(entry, holder.logViewAt(entry, inside)));
			}
			Entry known = canon.get(holder.committed + 1).entry();
			check(same(known, entry), "S1-SAME-COMMITTED", "member %d committed %s, but another member committed %s",
					report.memberId(), entry, known);
			holder.committed++;
		}
		return canon.opNumber() > size;
	}

	/**
	 * Check the entries that were truncated from the log. Only their viewstamps are
	 * known.
	 */
	private static void commitUpToBase(LogHolder holder, ReplicaInternals inside, ReplicaReport report,
			CommittedLog canon) {
		long base = inside.baseOpNumber();
		// One step can commit, apply and truncate an entry
		for (Entry entry; canon.opNumber() < base && (entry = inside.recentEntry(canon.opNumber() + 1)) != null;) {
			checkFollows(canon.last(), entry);
			canon.add(new Committed(entry, holder.logViewAt(entry, inside)));
		}
		check(base <= canon.opNumber(), "S1-SAME-COMMITTED",
				"member %d has a checkpoint of op %d, but only %d ops are committed", report.memberId(), base,
				canon.opNumber());
		History history = inside.history();
		while (holder.committed < base) {
			holder.committed = canon.after(holder.committed);
			Entry known = canon.get(holder.committed).entry();
			check(known.opNumber() < history.begin().opNumber() || history.contains(known), "S1-SAME-COMMITTED",
					"member %d committed %s, but another member committed %s", report.memberId(), history, known);
		}
	}

	private static void checkFollows(@Nullable Entry before, Entry entry) {
		if (before != null) {
			check(entry.opNumber() == before.opNumber() + 1, "S8-NO-GAP-IN-LOG", "%s comes after %s", entry, before);
			boolean ends = before.operation() == Operation.RECONFIGURE;
			check((entry.epoch() == before.epoch() && entry.view() >= before.view())
					|| (ends && entry.epoch() == before.epoch() + 1), "S8-VIEWS", "%s comes after %s", entry, before);
			check(entry.timestampNanos() > before.timestampNanos(), "S8-TIMESTAMPS", "%s comes after %s", entry,
					before);
		}
	}

	/**
	 * Check that a replication quorum of its epoch holds the last committed entry. The
	 * entry that ends an epoch may be held by a view-change quorum of the next epoch
	 * instead.
	 */
	private void checkHeld(UUID groupId, CommittedLog canon) {
		if (canon.entries().isEmpty()) {
			return;
		}
		Committed last = canon.get(canon.opNumber());
		long epoch = last.entry().epoch();
		Configuration ended = this.epochs.configuration(groupId, epoch);
		Configuration next = this.epochs.configuration(groupId, epoch + 1);
		if (ended == null || (next != null && holders(next, groupId, canon) >= ExpectedQuorums.of(next).viewChange())) {
			return;
		}
		int count = holders(ended, groupId, canon);
		int quorum = ExpectedQuorums.of(ended).replication();
		check(count >= quorum, "S2-HELD-BY-QUORUM", "only %d members hold %s or lost it in a crash, but a quorum is %d",
				count, last, quorum);
	}

	private int holders(Configuration configuration, UUID groupId, CommittedLog canon) {
		int count = 0;
		for (Member member : configuration.members()) {
			LogHolder holder = this.holders.get(member.memberId());
			if (holder != null && holder.heldNumber(groupId, canon) >= canon.opNumber()) {
				count++;
			}
		}
		return count;
	}

	static boolean same(Entry one, Entry other) {
		return one == other
				|| (one.epoch() == other.epoch() && one.view() == other.view() && one.opNumber() == other.opNumber()
						&& one.client().equals(other.client()) && one.requestNumber() == other.requestNumber());
	}

	/**
	 * A committed entry.
	 *
	 * @param entry the entry
	 * @param view the view in which it was first committed
	 */
	public record Committed(Entry entry, View view) {

	}

}
