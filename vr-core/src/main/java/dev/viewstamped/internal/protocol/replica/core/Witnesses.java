package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import org.jspecify.annotations.Nullable;

/**
 * What this replica knows about witnesses (§6.1): which replicas are witnesses, and
 * whether the full members hold the entries that a witness has dropped.
 * <p>
 * The <i>stable op-number</i> is the greatest op-number up to which a replication quorum
 * of full members has held all entries. A member holds an entry only if it knows that the
 * entry is committed, because a view change can remove any other entry from its log. In
 * durable mode, the entry must also be on its disk. Within an epoch, the stable op-number
 * never decreases: a member that loses its state counts as failed until it has recovered
 * all committed entries. It starts at 0 in the next epoch, because that epoch may have a
 * larger quorum, or members that still lack the entries.
 */
public final class Witnesses {

	private static final int NONE = -1;

	private final ReplicaState state;

	private long stableOpNumber;

	/** The epoch in which {@link #stableOpNumber} is valid. */
	private long stableEpoch;

	/**
	 * Since when the witness has been dropping log entries that no quorum of full members
	 * holds yet, or {@link Peer#NEVER}.
	 */
	private long overflowedNanos = Peer.NEVER;

	private long maxUncommittedBytes = Long.MAX_VALUE;

	Witnesses(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Return this replica's kind and the entries that it holds, for its pings.
	 */
	Holdings own() {
		MemberKind kind = this.state.kind();
		return kind.keepsState()
				? new Holdings(kind, Math.min(this.state.commitNumber(), this.state.durability().durableOpNumber()), 0,
						0)
				: new Holdings(kind, stableOpNumber(), this.state.log().base().opNumber(),
						this.state.options().checkpoints().maxLogBytes());
	}

	/**
	 * Record what another replica has reported in a ping.
	 */
	public void record(int memberId, Holdings holdings) {
		Peer peer = this.state.peer(memberId);
		peer.holdings = holdings;
		peer.holdingsIncarnation = this.state.crashVector().get(memberId);
		int witness = logWitness();
		this.maxUncommittedBytes = (witness != NONE && holdingsOf(witness).maxLogBytes() > 0)
				? holdingsOf(witness).maxLogBytes() / 2 : Long.MAX_VALUE;
		if (witness == NONE && this.state.kind().keepsState()) {
			this.overflowedNanos = Peer.NEVER;
			return;
		}
		raiseStableOpNumber(heldByQuorum());
		if (witness == NONE || holdingsOf(witness).baseOpNumber() <= stableOpNumberWith(witness)) {
			this.overflowedNanos = Peer.NEVER;
		}
		else if (this.overflowedNanos == Peer.NEVER) {
			this.overflowedNanos = this.state.nowNanos();
		}
	}

	/**
	 * Return the limit on the primary's uncommitted entries that a log-only witness
	 * imposes. They must all fit into the witness's log, or it could not enter a view.
	 */
	public long maxUncommittedBytes() {
		return this.maxUncommittedBytes;
	}

	/**
	 * Record whether another replica is a witness, as learned during recovery. A
	 * recovering replica ignores pings, which normally carry this information.
	 */
	public void recordKind(int memberId, MemberKind kind) {
		if (!isKindKnown(memberId) || kindOf(memberId) != kind) {
			this.state.peer(memberId).holdings = new Holdings(kind, 0, 0, 0);
		}
	}

	public boolean isKindKnown(int memberId) {
		return memberId == this.state.self() || this.state.peer(memberId).holdings != null;
	}

	/**
	 * Return the kind of a replica. A replica that has not reported its kind counts as a
	 * full member that holds nothing.
	 */
	public MemberKind kindOf(int memberId) {
		return (memberId == this.state.self()) ? this.state.kind() : holdingsOf(memberId).kind();
	}

	private Holdings holdingsOf(int memberId) {
		return (memberId == this.state.self()) ? own()
				: Objects.requireNonNullElse(this.state.peer(memberId).holdings, Holdings.UNKNOWN);
	}

	/**
	 * Return the op-number up to which a quorum of full members holds all entries. It is
	 * tracked only if this replica or a member is a witness that keeps only the log.
	 */
	public long stableOpNumber() {
		return (this.stableEpoch == this.state.epoch()) ? this.stableOpNumber : 0;
	}

	public void raiseStableOpNumber(long opNumber) {
		this.stableOpNumber = Math.max(stableOpNumber(), opNumber);
		this.stableEpoch = this.state.epoch();
	}

	/**
	 * Return the op-number up to which a quorum of full members holds all entries, as
	 * known to this replica or to the witness. After a restart, this replica may know
	 * less than the witness, because members that are down send it no reports.
	 */
	private long stableOpNumberWith(int witness) {
		return Math.max(stableOpNumber(), holdingsOf(witness).heldOpNumber());
	}

	/**
	 * Return the op-number up to which a member has reported holding all entries, or 0 if
	 * it has since restarted without its state.
	 */
	private long heldBy(int memberId) {
		boolean superseded = memberId != this.state.self()
				&& this.state.peer(memberId).holdingsIncarnation < this.state.crashVector().get(memberId);
		return superseded ? 0 : holdingsOf(memberId).heldOpNumber();
	}

	/**
	 * Return the op-number up to which no other member or standby needs entries. A
	 * replica that is down still counts, with its last report, until it is removed.
	 */
	public long heldByAll() {
		long held = own().heldOpNumber();
		for (Member other : this.state.knownMembership().others()) {
			if (!this.state.knownMembership().followsLog(other.memberId())) {
				continue;
			}
			Holdings reported = holdingsOf(other.memberId());
			// A log-only witness does not report what it holds, but needs nothing that it
			// has dropped
			held = Math.min(held, reported.kind().keepsState() ? heldBy(other.memberId()) : reported.baseOpNumber());
		}
		return held;
	}

	private long heldByQuorum() {
		long[] held = members((kind) -> kind == MemberKind.FULL).stream().mapToLong(this::heldBy).sorted().toArray();
		int quorum = this.state.quorums().replication();
		return (held.length >= quorum) ? held[held.length - quorum] : 0;
	}

	private int logWitness() {
		for (Member member : this.state.configuration().members()) {
			if (!kindOf(member.memberId()).keepsState()) {
				return member.memberId();
			}
		}
		return NONE;
	}

	private List<Integer> members(Predicate<MemberKind> kinds) {
		List<Integer> selected = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			if (kinds.test(kindOf(member.memberId()))) {
				selected.add(member.memberId());
			}
		}
		return selected;
	}

	private boolean isUnderReplicated() {
		return this.overflowedNanos != Peer.NEVER && logWitness() != NONE
				&& this.state.nowNanos() - this.overflowedNanos >= this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Return a warning about the witnesses of a group that can still serve.
	 * @return the condition, or {@code null} if there is none
	 */
	public @Nullable Condition warning() {
		if (isUnderReplicated()) {
			int witness = logWitness();
			long base = holdingsOf(witness).baseOpNumber();
			List<Integer> lagging = members(MemberKind::keepsState).stream()
				.filter((memberId) -> heldBy(memberId) < base)
				.toList();
			return new Condition.UnderReplicated(witness, base, stableOpNumberWith(witness), lagging);
		}
		List<Integer> witnesses = members(MemberKind::isWitness);
		return (witnesses.size() > 1) ? new Condition.SeveralWitnesses(witnesses) : null;
	}

	/**
	 * Return a condition that names the log entries that the witness has dropped and that
	 * no reachable member holds, or {@code null} if there are none.
	 * @param inContact whether another member is in contact and has its state
	 */
	public @Nullable Condition missingEntries(IntPredicate inContact) {
		if (!isUnderReplicated()) {
			return null;
		}
		long held = 0;
		List<Integer> absent = new ArrayList<>();
		for (int memberId : members(MemberKind::keepsState)) {
			if (memberId == this.state.self() || inContact.test(memberId)) {
				held = Math.max(held, heldBy(memberId));
			}
			else {
				absent.add(memberId);
			}
		}
		long base = holdingsOf(logWitness()).baseOpNumber();
		return (held < base && !absent.isEmpty()) ? new Condition.MissingEntries(held + 1, base, absent) : null;
	}

	public WitnessReport report() {
		SortedMap<Integer, MemberKind> witnesses = new TreeMap<>();
		members(MemberKind::isWitness).forEach((memberId) -> witnesses.put(memberId, kindOf(memberId)));
		for (Standby standby : this.state.knownMembership().membership().standbys()) {
			if (kindOf(standby.memberId()).isWitness()) {
				witnesses.put(standby.memberId(), kindOf(standby.memberId()));
			}
		}
		int witness = logWitness();
		MemberKind kind = this.state.kind();
		return new WitnessReport(kind, witnesses, (witness != NONE) ? holdingsOf(witness).baseOpNumber() : 0,
				(witness != NONE) ? stableOpNumberWith(witness) : 0, isUnderReplicated(), own().maxLogBytes());
	}

}
