package dev.viewstamped.internal.transport;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.KnownPeers;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Address book of a transport: the identity of this process, and the IDs and addresses of
 * the replicas that it connects to. A client accepts any member at an address, so it
 * numbers the replicas by their index in its address list.
 */
final class AddressBook {

	private static final Log logger = NonBlockingLog.of(AddressBook.class);

	private final TransportSettings settings;

	private final MemberAddresses addresses;

	private volatile Self self;

	private volatile String installation = "";

	private volatile Identity.Group group = Identity.Group.NONE;

	private volatile KnownPeers peers;

	/** The IDs of the peers that have left the group. */
	private volatile Set<Integer> former = Set.of();

	AddressBook(TransportSettings settings, MemberAddresses addresses) {
		this.settings = settings;
		this.addresses = addresses;
		this.self = new Self(settings.memberId(), settings.processId(), null);
		this.peers = KnownPeers.atStart(settings.memberId(),
				Collections.nCopies(settings.memberCount(), KnownPeers.UNKNOWN), false);
	}

	MemberAddresses addresses() {
		return this.addresses;
	}

	int memberId() {
		return this.self.memberId();
	}

	void setInstallation(String name) {
		this.installation = name;
	}

	void setGroup(Identity.Group group) {
		this.group = group;
	}

	synchronized void configure(List<String> members, boolean movable) {
		this.peers = KnownPeers.atStart(memberId(), (this.settings.memberCount() > 0) ? members : List.of(), movable);
	}

	/** Return what is known now, for one decision of the handshake. */
	KnownPeers snapshot() {
		List<URI> present = this.addresses.peers();
		return this.peers.withListed(IntStream.range(0, this.settings.memberCount())
			.mapToObj((index) -> (index < present.size()) ? MemberAddresses.hostAndPort(present.get(index))
					: KnownPeers.UNKNOWN)
			.toList());
	}

	/**
	 * Record who has responded at a member's address, and return whether that is news.
	 */
	synchronized boolean recordProcess(int memberId, UUID processId) {
		KnownPeers before = this.peers;
		this.peers = before.withProcess(memberId, processId);
		return !before.hasResponded(memberId, processId);
	}

	Identity identity() {
		Self current = this.self;
		int memberCount = this.settings.memberCount();
		return new Identity(this.settings.group(), current.memberId(), current.processId(), memberCount,
				(memberCount > 0) ? this.addresses.describe() : "", ownAddress(current), this.installation,
				this.peers.movable(), this.group);
	}

	synchronized void assumeIdentity(int memberId, String address, UUID processId) {
		this.self = new Self(memberId, processId, address);
		this.peers = this.peers.without(memberId);
	}

	Set<Integer> others() {
		return this.peers.ids();
	}

	/**
	 * Set the members to connect to.
	 * @param members the other members
	 * @param former the IDs of members that have left the group
	 * @return the IDs of the members whose addresses have changed
	 */
	synchronized List<Integer> others(List<Member> members, Set<Integer> former) {
		KnownPeers before = this.peers;
		this.former = Set.copyOf(former);
		this.peers = before.withPeers(new Member(memberId(), Objects.requireNonNullElse(this.self.address(), "")),
				members, (peer) -> isAddress(peer.memberId(), peer.address()));
		return this.peers.movedSince(before);
	}

	boolean contains(int memberId) {
		return this.peers.ids().contains(memberId);
	}

	boolean isFormer(int memberId) {
		return this.former.contains(memberId);
	}

	/**
	 * Return the current address of a member.
	 * @return the base URI, or {@code null} if it is not known yet
	 */
	@Nullable URI address(int memberId) {
		URI address = find(memberId);
		return (address == null || address.getPort() == 0) ? null : address;
	}

	String describeAddress(int memberId) {
		try {
			URI address = find(memberId);
			return (address != null) ? MemberAddresses.hostAndPort(address) : KnownPeers.UNKNOWN;
		}
		catch (RuntimeException ex) {
			logger.debug("Failed to resolve the address of member " + memberId, ex);
			return KnownPeers.UNKNOWN;
		}
	}

	/**
	 * Return this process's address. For an initial member, the address may become known
	 * late or change.
	 */
	private String ownAddress(Self current) {
		String announced = current.address();
		if (announced != null) {
			return announced;
		}
		URI own = address(current.memberId());
		return (own != null) ? own.toString() : "";
	}

	private @Nullable URI find(int memberId) {
		KnownPeers known = this.peers;
		int position = known.position(memberId);
		if (position >= 0) {
			List<URI> listed = this.addresses.peers();
			return (position < listed.size()) ? listed.get(position) : null;
		}
		String announced = known.announced().get(memberId);
		return (announced != null) ? this.addresses.base(announced) : null;
	}

	private boolean isAddress(int memberId, String address) {
		try {
			return !this.addresses.base(address).toString().isEmpty();
		}
		catch (RuntimeException ex) {
			logger.warn("The group lists member " + memberId + " at '" + address + "', which is not a usable address: "
					+ ex.getMessage());
			return false;
		}
	}

	private record Self(int memberId, UUID processId, @Nullable String address) {

	}

}
