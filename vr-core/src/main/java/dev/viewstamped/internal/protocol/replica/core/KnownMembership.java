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
 * members and standbys. Also tracks the members of the previous epoch, and of any later
 * epoch whose log is being fetched.
 */
public final class KnownMembership {

	private final ReplicaState state;

	/** The membership at the start of the current epoch, as known at that time. */
	private Membership initialMembership;

	/** The membership as of the last applied entry. */
	private Membership appliedMembership;

	/** The more recent of {@link #initialMembership} and {@link #appliedMembership}. */
	private Membership current;

	/** The membership of a later epoch whose log is being fetched. */
	private @Nullable Membership moving;

	/**
	 * The latest epoch for which a member reported CHECKEPOCH as applied. Used by a
	 * replica that does not participate in the epoch.
	 */
	private long reportedChecked;

	private List<Member> others = List.of();

	private List<Member> sources = List.of();

	private @Nullable Membership othersOf;

	/** Whether {@link #others()} may have changed since the network was told. */
	private boolean othersChanged;

	private boolean dropped;

	/** The replicas that the network was last asked to connect to. */
	private List<Member> exchanged;

	/** The replaced members that were last reported to the network. */
	private Set<Integer> former = Set.of();

	/** The replaced members that the network need not connect to. */
	private Set<Integer> gone = Set.of();

	/** The protocol version that the network was last asked to require. */
	private int protocol;

	KnownMembership(ReplicaState state, Membership epochStart) {
		this.state = state;
		this.initialMembership = epochStart;
		this.appliedMembership = epochStart;
		this.current = epochStart;
		this.exchanged = (state.options().start().located() != null) ? List.of() : others();
	}

	/**
	 * Return the latest known membership. This is the applied membership or, while that
	 * lags, the membership at the start of the current epoch. Its versions never
	 * decrease.
	 */
	public Membership membership() {
		return this.current;
	}

	private void changed() {
		boolean behind = this.appliedMembership.epoch() < this.initialMembership.epoch()
				|| this.appliedMembership.nextMemberId() < this.initialMembership.nextMemberId();
		Membership later = behind ? this.initialMembership : this.appliedMembership;
		Versions versions = later.versions().union(this.current.versions());
		this.current = versions.equals(later.versions()) ? later : later.withVersions(versions);
	}

	/**
	 * Return the membership as of the last applied entry. Checkpoints store this
	 * membership.
	 */
	public Membership appliedMembership() {
		return this.appliedMembership;
	}

	/**
	 * Update the applied membership after a membership entry was applied or a checkpoint
	 * was installed.
	 */
	public void applied(Membership membership) {
		this.appliedMembership = withAddresses(membership);
		changed();
	}

	/**
	 * Set the later epoch whose log this replica is going to fetch.
	 * @param membership the membership of that epoch, or {@code null} to clear it
	 */
	void moveTo(@Nullable Membership membership) {
		this.moving = membership;
		this.othersOf = null;
	}

	boolean isMoving() {
		return this.moving != null;
	}

	/** Use the address at which a replica has been found instead of the logged one. */
	public void foundAt(Member replica) {
		if (this.state.addresses().record(replica)) {
			this.othersOf = null;
		}
	}

	/**
	 * Inform the network if the agreed protocol version or the membership has changed.
	 * This is cheap enough to call for every message.
	 */
	public void updatePeersIfChanged() {
		int required = membership().versions().protocol();
		if (required != this.protocol) {
			this.protocol = required;
			this.state.network().require(required);
		}
		others();
		if (this.othersChanged) {
			updatePeers();
		}
	}

	/** Set the replaced members that the network need not connect to. */
	public void stopConnectingTo(Set<Integer> memberIds) {
		if (!memberIds.equals(this.gone)) {
			this.gone = memberIds;
			updatePeers();
		}
	}

	/**
	 * Start monitoring the {@link #others()} that are not gone, and have the network
	 * connect to them.
	 */
	public void updatePeers() {
		List<Member> peers = others().stream().filter((other) -> !this.gone.contains(other.memberId())).toList();
		this.othersChanged = false;
		peers.forEach((other) -> this.state.peer(other.memberId()).monitor(this.state.nowNanos()));
		Set<Integer> replaced = membership().replaced();
		if (!peers.equals(this.exchanged) || !replaced.equals(this.former)) {
			this.exchanged = peers;
			this.former = replaced;
			this.state.network().exchangeWith(peers, replaced);
		}
	}

	/**
	 * Return the peers to exchange messages with, in ascending order of ID. These are the
	 * members, the previous epoch's members and the standbys, including those of an epoch
	 * whose log is being fetched, and the members that are absent since a forced
	 * recovery.
	 */
	public List<Member> others() {
		if (this.othersOf != membership()) {
			Membership current = membership();
			this.othersOf = current;
			this.othersChanged = true;
			Map<Integer, Member> byId = new TreeMap<>();
			addMembers(current, byId);
			addMembers(this.moving, byId);
			byId.remove(this.state.self());
			this.sources = (this.moving != null) ? List.copyOf(byId.values()) : List.of();
			addStandbys(current, byId);
			addStandbys(this.moving, byId);
			current.ancestry().absent().forEach((member) -> byId.putIfAbsent(member.memberId(), member));
			byId.remove(this.state.self());
			this.others = byId.values().stream().map(this.state.addresses()::current).toList();
		}
		return this.others;
	}

	public boolean isKnown(int memberId) {
		return others().stream().anyMatch((other) -> other.memberId() == memberId);
	}

	/**
	 * Return the replicas that may have the state that is being fetched.
	 */
	public List<Member> sources() {
		others();
		return (this.moving != null) ? this.sources : this.state.configuration().members();
	}

	/**
	 * Return the primary of the given view, in the epoch whose log is being fetched or
	 * else in the current epoch.
	 */
	public int primaryToAsk(long ofView) {
		Membership later = this.moving;
		return ((later != null) ? later.configuration() : this.state.configuration()).primary(ofView);
	}

	/**
	 * Return whether a replica was a member of the previous configuration but is now
	 * neither a member nor a standby.
	 */
	public boolean isReplaced(int memberId) {
		Configuration old = membership().oldConfiguration();
		return old != null && old.contains(memberId) && !followsLog(memberId);
	}

	/**
	 * Return whether a replica is a member or a standby, and so receives new entries.
	 */
	boolean followsLog(int memberId) {
		return this.state.isMember(memberId) || membership().standby(memberId) != null;
	}

	/**
	 * Return whether another replica has left the group for good. No quorum can include
	 * it again, because IDs are not reused.
	 */
	public boolean hasDeparted(int memberId) {
		return memberId < membership().nextMemberId() && memberId != this.state.self() && !this.state.isMember(memberId)
				&& !isKnown(memberId);
	}

	/**
	 * Return the standbys that serve application requests: all of them in a group that
	 * manages its own members, and none otherwise.
	 */
	List<Standby> servingStandbys() {
		return this.state.hasAutopilot() ? membership().standbys() : List.of();
	}

	/**
	 * Return the IDs of the standbys that the group can make members by itself.
	 */
	public List<Integer> promotableStandbys() {
		return servingStandbys().stream().filter((standby) -> !standby.leaving()).map(Standby::memberId).toList();
	}

	/**
	 * Record a member's report that CHECKEPOCH was applied in the current epoch.
	 */
	public void reportedChecked() {
		this.reportedChecked = this.state.epoch();
	}

	/**
	 * Return whether CHECKEPOCH (§7.3) is known to have been applied in the current
	 * epoch.
	 */
	public boolean isChecked() {
		return Math.max(this.reportedChecked, membership().checkedEpoch()) >= this.state.epoch();
	}

	/**
	 * Set the membership at the start of the current epoch, as announced with the epoch
	 * or read from disk.
	 */
	public void epochStart(Membership epochStart) {
		this.initialMembership = epochStart;
		changed();
		this.othersOf = null;
	}

	/**
	 * Return whether the log ends with the reconfiguration that ends the current epoch.
	 * No entry may follow it in this epoch.
	 */
	public boolean endsEpoch() {
		if (this.state.log().opNumber() < this.state.log().firstOpNumber()) {
			return false;
		}
		Entry last = this.state.log().get(this.state.log().opNumber());
		return last.operation() == Operation.RECONFIGURE && last.epoch() == this.state.epoch();
	}

	/**
	 * Record that this standby was dropped from the group, because a newer process took
	 * over its ID or because the group no longer tracks it.
	 */
	public void markDropped() {
		this.dropped = true;
	}

	public boolean isDropped() {
		return this.dropped;
	}

	/** Fill in the addresses, which a checkpoint from the first epoch omits. */
	private Membership withAddresses(Membership membership) {
		boolean own = membership.epoch() == 0 && this.state.configuration().epoch() == 0;
		return own ? membership.withConfiguration(this.state.configuration()) : membership;
	}

	/**
	 * Add the members by ID. If an ID occurs twice, the address in the later
	 * configuration wins.
	 */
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

	public void broadcast(PeerMessage message) {
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self()) {
				this.state.send(member.memberId(), message);
			}
		}
	}

	/**
	 * Send a message to all replicas that follow the log: the other members and the
	 * standbys.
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
