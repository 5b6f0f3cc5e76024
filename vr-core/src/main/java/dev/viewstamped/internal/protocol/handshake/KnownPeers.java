package dev.viewstamped.internal.protocol.handshake;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Member;

/**
 * What a process knows about the other replicas at one moment: their IDs, their
 * addresses, and the process that has last responded at each. Immutable.
 *
 * @param movable whether a peer may turn up at any address, with its directory
 * @param configured the entries of {@code vr.members} as they were at the start
 * @param listed the present values of those entries, whose ports may become known late
 * @param ids the IDs of the peers
 * @param announced the addresses that the group has given for peers, by ID. Any other
 * peer is at the listed entry whose position is its ID
 * @param processes the process that has last responded at a peer's address, by ID
 */
public record KnownPeers(boolean movable, List<String> configured, List<String> listed, Set<Integer> ids,
		Map<Integer, String> announced, Map<Integer, UUID> processes) {

	/** The address of a replica that cannot be located. */
	public static final String UNKNOWN = "unknown";

	/** Return the peers of a process at its start: the other positions in its list. */
	public static KnownPeers atStart(int ownId, List<String> members, boolean movable) {
		Set<Integer> ids = new TreeSet<>();
		IntStream.range(0, members.size()).filter((id) -> id != ownId).forEach(ids::add);
		return new KnownPeers(movable, members, members, ids, Map.of(), Map.of());
	}

	public KnownPeers withListed(List<String> present) {
		return new KnownPeers(this.movable, this.configured, present, this.ids, this.announced, this.processes);
	}

	/** Drop the peer whose ID this process has assumed. */
	public KnownPeers without(int ownId) {
		Set<Integer> others = new TreeSet<>(this.ids);
		others.remove(ownId);
		return new KnownPeers(this.movable, this.configured, this.listed, others, this.announced, this.processes);
	}

	/**
	 * Replace the peers. The listed entry at the position of a member's ID overrides its
	 * address, unless the list is evidently in another order.
	 * @param own this process, with the address under which it has assumed an ID, if any
	 * @param usable tests an address that the group has newly given
	 */
	public KnownPeers withPeers(Member own, List<Member> peers, Predicate<Member> usable) {
		boolean renumbered = isRenumbered(own) || peers.stream().anyMatch(this::isRenumbered);
		Set<Integer> others = new TreeSet<>();
		Map<Integer, String> addresses = new TreeMap<>();
		for (Member peer : peers) {
			int id = peer.memberId();
			if (id != own.memberId()) {
				others.add(id);
				if ((renumbered || id >= this.listed.size())
						&& (peer.address().equals(this.announced.get(id)) || usable.test(peer))) {
					addresses.put(id, peer.address());
				}
			}
		}
		Map<Integer, UUID> kept = new HashMap<>(this.processes);
		kept.keySet().retainAll(others);
		return new KnownPeers(this.movable, this.configured, this.listed, others, addresses, kept);
	}

	/** Record the process that has responded at a member's address. */
	public KnownPeers withProcess(int memberId, UUID processId) {
		Map<Integer, UUID> responded = new HashMap<>(this.processes);
		responded.put(memberId, processId);
		return new KnownPeers(this.movable, this.configured, this.listed, this.ids, this.announced, responded);
	}

	/** Return the peers whose connections lead to an address that they have left. */
	public List<Integer> movedSince(KnownPeers before) {
		return this.announced.keySet()
			.stream()
			.filter((id) -> before.announced.containsKey(id)
					&& !before.announced.get(id).equals(this.announced.get(id)))
			.toList();
	}

	/** Return whether a process is the one that has last responded as a member. */
	public boolean hasResponded(int memberId, UUID processId) {
		return processId.equals(this.processes.get(memberId));
	}

	/** Return the position of the listed entry that locates a member, or -1. */
	public int position(int memberId) {
		String address = this.announced.get(memberId);
		int position = (address != null) ? this.configured.indexOf(address) : memberId;
		return (position < this.listed.size()) ? position : -1;
	}

	/** Return the address of a member as host:port, or {@link #UNKNOWN}. */
	public String address(int memberId) {
		int position = position(memberId);
		return (position >= 0) ? this.listed.get(position)
				: Identity.hostAndPort(this.announced.getOrDefault(memberId, UNKNOWN));
	}

	boolean canProbe(int memberId) {
		return !address(memberId).equals(UNKNOWN) && !Identity.hasUnknownPort(address(memberId));
	}

	/**
	 * Return whether the configured list has a member's address at another position than
	 * its ID.
	 */
	boolean isRenumbered(Member member) {
		int id = member.memberId();
		return id >= 0 && this.configured.contains(member.address()) && !Identity.hasUnknownPort(member.address())
				&& !(id < this.configured.size() && this.configured.get(id).equals(member.address()));
	}

}
