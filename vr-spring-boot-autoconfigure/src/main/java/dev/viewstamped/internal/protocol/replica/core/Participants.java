package dev.viewstamped.internal.protocol.replica.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the group's membership as this replica knows it (§7), and broadcasts messages to
 * members and standbys. It also knows the members of the previous epoch, and of a later
 * one whose log is being fetched.
 */
public final class Participants {

	private final ReplicaState state;

	/** How the epoch in force began, as known then. */
	private Membership epochBegin;

	/** What the executed entries have led to. */
	private Membership executedMembership;

	/** The later one of both. */
	private Membership current;

	/** A later epoch that the log is being fetched for. */
	private @Nullable Membership moving;

	/** The latest epoch that was said to be checked, to a replica that is out. */
	private long heardChecked;

	private List<Member> others = List.of();

	private List<Member> sources = List.of();

	private @Nullable Membership othersOf;

	private boolean placeLost;

	/** The replicas that the network was last asked to connect to. */
	private List<Member> exchanged;

	/** The replaced members that the network was last informed of. */
	private Set<Integer> former = Set.of();

	/** The protocol version that the network was last asked to require. */
	private int protocol;

	/**
	 * @param begin how the epoch in force began
	 */
	Participants(ReplicaState state, Membership begin) {
		this.state = state;
		this.epochBegin = begin;
		this.executedMembership = begin;
		this.current = begin;
		this.exchanged = (state.options().located() != null) ? List.of() : others();
	}

	/**
	 * Who takes part, as far as this replica knows: what was executed or, while that is
	 * behind, how the epoch in force began. Its versions never go back.
	 */
	public Membership membership() {
		return this.current;
	}

	private void changed() {
		boolean behind = this.executedMembership.epoch() < this.epochBegin.epoch()
				|| this.executedMembership.nextMemberId() < this.epochBegin.nextMemberId();
		Membership later = behind ? this.epochBegin : this.executedMembership;
		Versions versions = later.versions().union(this.current.versions());
		this.current = versions.equals(later.versions()) ? later : later.withVersions(versions);
	}

	/**
	 * Who takes part after the entry that was executed last: what checkpoints have.
	 */
	public Membership executedMembership() {
		return this.executedMembership;
	}

	/**
	 * An entry that changes the membership was executed, or a checkpoint was taken over.
	 */
	public void executed(Membership membership) {
		this.executedMembership = withAddresses(membership);
		changed();
	}

	/**
	 * A later epoch was heard of that the log is to be fetched for.
	 * @param membership who takes part in it; {@code null} if none is any more
	 */
	void moveTo(@Nullable Membership membership) {
		this.moving = membership;
		this.othersOf = null;
	}

	/**
	 * Whether the log of a later epoch is being fetched.
	 */
	boolean isMoving() {
		return this.moving != null;
	}

	/**
	 * Inform the network if the agreed protocol version or the membership has changed.
	 * This is cheap enough to call for every message.
	 */
	public void updatePeersIfChanged() {
		int agreed = membership().versions().protocol();
		if (agreed != this.protocol) {
			this.protocol = agreed;
			this.state.network().require(agreed);
		}
		if (this.othersOf != membership()) {
			updatePeers();
		}
	}

	/**
	 * Start monitoring the {@link #others()}, and have the network connect to them.
	 */
	public void updatePeers() {
		List<Member> peers = others();
		peers.forEach((other) -> this.state.peer(other.memberId()).monitor(this.state.nowNanos()));
		Set<Integer> replaced = membership().replaced();
		if (!peers.equals(this.exchanged) || !replaced.equals(this.former)) {
			this.exchanged = peers;
			this.former = replaced;
			this.state.network().exchangeWith(peers, replaced);
		}
	}

	/**
	 * The replicas to exchange messages with, by ascending id: members, those of the
	 * epoch before, and standbys, also of an epoch that the log is being fetched for.
	 */
	public List<Member> others() {
		if (this.othersOf != membership()) {
			Membership current = membership();
			this.othersOf = current;
			Map<Integer, Member> byId = new TreeMap<>();
			addMembers(current, byId);
			addMembers(this.moving, byId);
			byId.remove(this.state.self());
			this.sources = (this.moving != null) ? List.copyOf(byId.values()) : List.of();
			addStandbys(current, byId);
			addStandbys(this.moving, byId);
			byId.remove(this.state.self());
			this.others = List.copyOf(byId.values());
		}
		return this.others;
	}

	/**
	 * Whether a replica is one of the {@link #others()}.
	 */
	public boolean isKnown(int memberId) {
		return others().stream().anyMatch((other) -> other.memberId() == memberId);
	}

	/**
	 * Who may have what is fetched.
	 */
	public List<Member> sources() {
		others();
		return (this.moving != null) ? this.sources : this.state.configuration().members();
	}

	/**
	 * The primary of a view of the epoch that is fetched or, if none is, of the one in
	 * force.
	 */
	public int primaryToAsk(long ofView) {
		Membership later = this.moving;
		return ((later != null) ? later.configuration() : this.state.configuration()).primary(ofView);
	}

	/**
	 * Whether a replica was a member in the configuration before the one in force and is
	 * none any more.
	 */
	public boolean isReplaced(int memberId) {
		Configuration old = membership().oldConfiguration();
		return old != null && old.contains(memberId) && !this.state.isMember(memberId);
	}

	/**
	 * A member has said that CHECKEPOCH was executed in the epoch in force.
	 */
	public void heardChecked() {
		this.heardChecked = this.state.epoch();
	}

	/**
	 * Whether CHECKEPOCH (§7.3) was executed in the epoch in force, as far as this
	 * replica knows.
	 */
	public boolean isChecked() {
		return Math.max(this.heardChecked, membership().checkedEpoch()) >= this.state.epoch();
	}

	/**
	 * The epoch in force began so, as was told with it or by the disk.
	 */
	public void begin(Membership begin) {
		this.epochBegin = begin;
		changed();
		this.othersOf = null;
	}

	/**
	 * Whether the log ends with the reconfiguration that ends the epoch in force: nothing
	 * may follow it in this epoch.
	 */
	public boolean endsEpoch() {
		if (this.state.log().opNumber() < this.state.log().firstOpNumber()) {
			return false;
		}
		Entry last = this.state.log().get(this.state.log().opNumber());
		return last.operation() == Operation.RECONFIGURE && last.epoch() == this.state.epoch();
	}

	/**
	 * This standby has no place in the group any more: a later process has it, or nobody
	 * counts on it.
	 */
	public void losePlace() {
		this.placeLost = true;
	}

	public boolean hasLostPlace() {
		return this.placeLost;
	}

	/** A checkpoint of the first epoch has no addresses. */
	private Membership withAddresses(Membership membership) {
		boolean own = membership.epoch() == 0 && this.state.configuration().epoch() == 0;
		return (!own) ? membership
				: new Membership(this.state.configuration(), membership.incarnations(), null, membership.epochStart(),
						membership.standbys(), membership.nextMemberId(), membership.checkedEpoch(),
						membership.versions());
	}

	/** Of the same id, the address of the latest configuration counts. */
	private static void addMembers(@Nullable Membership membership, Map<Integer, Member> byId) {
		if (membership != null) {
			Configuration old = membership.oldConfiguration();
			if (old != null) {
				old.members().forEach((member) -> byId.putIfAbsent(member.memberId(), member));
			}
			membership.configuration().members().forEach((member) -> byId.put(member.memberId(), member));
		}
	}

	private static void addStandbys(@Nullable Membership membership, Map<Integer, Member> byId) {
		if (membership != null) {
			for (Standby standby : membership.standbys()) {
				byId.putIfAbsent(standby.memberId(), new Member(standby.memberId(), standby.address()));
			}
		}
	}

	/**
	 * Send to all other members.
	 */
	public void broadcast(PeerMessage message) {
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self()) {
				this.state.send(member.memberId(), message);
			}
		}
	}

	/**
	 * Send to all who follow the log: the other members, and the standbys.
	 */
	public void broadcastToFollowers(PeerMessage message) {
		broadcast(message);
		for (Standby standby : membership().standbys()) {
			if (standby.memberId() != this.state.self() && !this.state.isMember(standby.memberId())) {
				this.state.send(standby.memberId(), message);
			}
		}
	}

}
