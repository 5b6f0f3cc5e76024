package dev.viewstamped.simulator.check;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks what a witness must not do, and counts the situations that the runs with a
 * witness must reach. In all other respects, a witness is checked like any backup.
 * <p>
 * A witness never acts as a primary or serves a call, and a group has at most one. One
 * that keeps only the log has no state (S27). It drops an entry only if a replication
 * quorum of members with state holds it, or if it skips or is at its bound (S28).
 */
public final class WitnessChecker {

	/** At least the memory that an entry needs besides its payload. */
	private static final int ENTRY_OVERHEAD_BYTES = 108;

	private final Cluster cluster;

	private final EntrySupply supply;

	private final Map<Integer, Dropped> dropped = new HashMap<>();

	private final Set<MemberKind> served = EnumSet.noneOf(MemberKind.class);

	private long checkedEpoch;

	public WitnessChecker(Cluster cluster) {
		this.cluster = cluster;
		this.supply = new EntrySupply(cluster);
	}

	public EntrySupply supply() {
		return this.supply;
	}

	/**
	 * Check a message that a replica sends to another.
	 */
	public void sent(SimulatedReplica sender, int receiverId, PeerMessage message) {
		if (!this.cluster.options().witnesses().hasWitnesses()) {
			return;
		}
		if (sender.isWitness()) {
			check(!(message instanceof StartView || message instanceof Prepare || message instanceof Synced
					|| message instanceof Commit || message instanceof ConfirmView || message instanceof ReadIndex),
					"S27-NEVER-PRIMARY", "a witness sent %s", message);
			if (message instanceof Forward forward) {
				replied(sender, forward.message());
			}
		}
		if (!sender.keepsState()) {
			check(!(message instanceof NewCheckpoint || message instanceof NewPages || message instanceof GetPages
					|| message instanceof CheckpointTaken || message instanceof NewBase), "S27-NO-STATE",
					"a witness that keeps only the log sent %s", message);
			count(Progress.Kind.ENTRIES_FROM_WITNESS, message instanceof NewState state && !state.entries().isEmpty());
		}
		if (message instanceof NewBase base) {
			droppedBy(receiverId).offered.add(base.history().opNumber());
		}
	}

	/**
	 * Check a message that a replica sends to a client, or passes on for one.
	 */
	public void replied(SimulatedReplica sender, ClientMessage message) {
		if (sender.isWitness()) {
			check(!(message instanceof Reply || message instanceof QueryReply || message instanceof Request
					|| message instanceof QueryRequest), "S27-NO-SERVICE", "member %d, a witness, sent %s",
					sender.memberId(), message);
			count(Progress.Kind.REFUSED_BY_WITNESS, message instanceof Refused || message instanceof QueryRefused);
		}
	}

	/**
	 * Check a replica after a step that may have changed what it holds.
	 * @param before its report after the previous step, or {@code null} at the first step
	 */
	void observe(SimulatedReplica replica, @Nullable ReplicaReport before, ReplicaReport report) {
		if (!this.cluster.options().witnesses().hasWitnesses()) {
			return;
		}
		check(report.membership().witness().kind() == replica.kind(), "S27-KIND", "member %d is %s, but reports %s",
				report.memberId(), replica.kind(), report.membership().witness());
		this.supply.observe(report);
		if (replica.isWitness()) {
			observeWitness(replica, before, report);
		}
		// At its first step, a process is not yet known to be recovering
		if (before != null) {
			this.supply.checkObtainable();
		}
		checkNewEpochs();
	}

	private void observeWitness(SimulatedReplica witness, @Nullable ReplicaReport before, ReplicaReport report) {
		int id = report.memberId();
		Configuration members = report.configuration();
		check(report.status() != Status.NORMAL || members.primary(report.view()) != id, "S27-NEVER-PRIMARY",
				"member %d, a witness, is normal in its own view %d", id, report.view());
		if (report.status() == Status.NORMAL && this.served.add(witness.kind())) {
			count(Progress.Kind.RUN_WITH_WITNESS, this.served.size() == 1);
			count(witness.keepsState() ? Progress.Kind.RUN_WITH_STATE_WITNESS : Progress.Kind.RUN_WITH_LOG_WITNESS,
					true);
		}
		if (before != null && report.status() == Status.VIEW_CHANGE && report.view() > 0
				&& members.primary(report.view() - 1) == id && !View.of(before).equals(View.of(report))) {
			count(Progress.Kind.WITNESS_PASSED_VIEW, true);
		}
		if (!witness.keepsState() && !report.groupId().equals(Header.NO_GROUP)) {
			check(witness.stateMachine().changes() == 0 && report.statistics().sessions() == 0, "S27-NO-STATE",
					"member %d keeps only the log, but has applied a request", id);
			checkBase(witness, (before != null) ? before : report, report);
		}
	}

	/**
	 * Check that a witness drops only entries that enough members with state hold, in
	 * memory and on disk, unless it skips or overflows.
	 */
	private void checkBase(SimulatedReplica witness, ReplicaReport before, ReplicaReport report) {
		Dropped known = droppedBy(witness.memberId());
		long base = this.supply.baseOpNumber(witness);
		// An overflow may end at a base that was offered too late, but drops only applied
		// entries
		boolean skipped = base > before.commitNumber() && known.offered.remove(base);
		count(Progress.Kind.WITNESS_SKIPPED, skipped);
		// What is stable in an earlier epoch may still be dropped only by an overflow
		long stable = this.supply.everStableOpNumber();
		long claimed = report.membership().witness().stableOpNumber();
		if (!skipped && base > Math.max(known.opNumber, Math.min(stable, claimed))) {
			long bytes = bytesAfter(before.statistics().firstOpNumber() - 1, witness, report);
			boolean overflowed = bytes > this.cluster.options().witnesses().maxLogBytes();
			check(overflowed || base <= stable, "S28-STABLE-BASE",
					"member %d had %d bytes and dropped op %d, but only op %d is stable", witness.memberId(), bytes,
					base, stable);
			count(Progress.Kind.WITNESS_OVERFLOWED, overflowed);
			if (overflowed && report.configuration().contains(witness.memberId())) {
				this.supply.overflowed(base);
			}
		}
		known.opNumber = Math.max(known.opNumber, base);
	}

	private long bytesAfter(long opNumber, SimulatedReplica witness, ReplicaReport report) {
		CommittedLog canon = this.cluster.checker().commits().canon(report.groupId());
		ReplicaInternals inside = Objects.requireNonNull(this.cluster.checker().inside(witness.memberId()));
		long bytes = 0;
		for (long op = canon.after(opNumber); op <= inside.opNumber(); op++) {
			Entry entry = (op <= inside.baseOpNumber()) ? canon.get(op).entry() : inside.entry(op);
			bytes += ENTRY_OVERHEAD_BYTES + entry.payload().length;
		}
		return bytes;
	}

	private void checkNewEpochs() {
		GroupEpochs epochs = this.cluster.epochs();
		while (this.checkedEpoch < epochs.latest()) {
			List<Integer> before = witnessesOf(Objects.requireNonNull(epochs.configuration(this.checkedEpoch)));
			Configuration next = Objects.requireNonNull(epochs.configuration(++this.checkedEpoch));
			List<Integer> now = witnessesOf(next);
			// A story goes on, to show what two witnesses lead to
			check(now.size() <= 1 || this.cluster.options().faultNanos() == 0, "S27-ONE-WITNESS",
					"epoch %d has the witnesses %s", next.epoch(), now);
			count(Progress.Kind.WITNESS_ADDED, !before.containsAll(now));
			count(Progress.Kind.WITNESS_REMOVED, !now.containsAll(before));
			count(Progress.Kind.WITNESS_FIRST_OF_EPOCH, now.contains(next.primary(0)));
		}
	}

	private List<Integer> witnessesOf(Configuration configuration) {
		return configuration.members()
			.stream()
			.filter((member) -> this.cluster.witnesses().kindAt(member.address()).isWitness())
			.map(Member::memberId)
			.toList();
	}

	private Dropped droppedBy(int memberId) {
		return this.dropped.computeIfAbsent(memberId, (id) -> new Dropped());
	}

	private void count(Progress.Kind kind, boolean happened) {
		this.cluster.progress().count(kind, happened ? 1 : 0);
	}

	/**
	 * What the processes of a witness have dropped, and were allowed to skip.
	 */
	private static final class Dropped {

		private final Set<Long> offered = new HashSet<>();

		private long opNumber;

	}

}
