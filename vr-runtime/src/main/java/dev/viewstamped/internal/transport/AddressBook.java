package dev.viewstamped.internal.transport;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

	/** The configured members as they were at the start. */
	private volatile List<String> configured = List.of();

	private volatile boolean peersMove;

	private volatile Others others;

	AddressBook(TransportSettings settings, MemberAddresses addresses) {
		this.settings = settings;
		this.addresses = addresses;
		this.self = new Self(settings.memberId(), settings.processId(), null);
		Set<Integer> initial = new TreeSet<>();
		IntStream.range(0, settings.memberCount()).filter((id) -> id != settings.memberId()).forEach(initial::add);
		this.others = new Others(initial, Map.of(), Set.of());
	}

	MemberAddresses addresses() {
		return this.addresses;
	}

	int memberId() {
		return this.self.memberId();
	}

	UUID processId() {
		return this.self.processId();
	}

	void setInstallation(String name) {
		this.installation = name;
	}

	void setGroup(Identity.Group group) {
		this.group = group;
	}

	void configure(List<String> members, boolean peersMove) {
		this.configured = (this.settings.memberCount() > 0) ? members : List.of();
		this.peersMove = peersMove;
	}

	/** Return whether a peer may turn up at any address, with its directory. */
	boolean peersMove() {
		return this.peersMove;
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

	Identity identity() {
		Self current = this.self;
		return Identity.of(this.settings, this.addresses, current.memberId(), current.processId(), ownAddress(current),
				this.installation, this.group);
	}

	void assumeIdentity(int memberId, String address, UUID processId) {
		this.self = new Self(memberId, processId, address);
		Others current = this.others;
		Set<Integer> ids = new TreeSet<>(current.ids());
		if (ids.remove(memberId)) {
			this.others = new Others(ids, current.announced(), current.former());
		}
	}

	Set<Integer> others() {
		return this.others.ids();
	}

	/**
	 * Set the members to connect to.
	 * @param members the other members. The configured entry at the position of a
	 * member's ID overrides its address, unless the list is evidently in another order
	 * @param former the IDs of members that have left the group
	 * @return the IDs of the members whose addresses have changed
	 */
	Set<Integer> others(List<Member> members, Set<Integer> former) {
		Set<Integer> ids = new TreeSet<>();
		Map<Integer, String> announced = new TreeMap<>();
		Map<Integer, String> before = this.others.announced();
		Member own = new Member(memberId(), Objects.requireNonNullElse(this.self.address(), ""));
		boolean renumbered = isRenumbered(own) || members.stream().anyMatch(this::isRenumbered);
		for (Member member : members) {
			int id = member.memberId();
			if (id != memberId()) {
				ids.add(id);
				if ((renumbered || id >= this.settings.memberCount())
						&& (member.address().equals(before.get(id)) || isAddress(id, member.address()))) {
					announced.put(id, member.address());
				}
			}
		}
		this.others = new Others(ids, announced, Set.copyOf(former));
		return announced.keySet()
			.stream()
			.filter((id) -> before.containsKey(id) && !before.get(id).equals(announced.get(id)))
			.collect(Collectors.toSet());
	}

	boolean contains(int memberId) {
		return this.others.ids().contains(memberId);
	}

	boolean isFormer(int memberId) {
		return this.others.former().contains(memberId);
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
			return (address != null) ? MemberAddresses.hostAndPort(address) : "unknown";
		}
		catch (RuntimeException ex) {
			logger.debug("Failed to resolve the address of member " + memberId, ex);
			return "unknown";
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
		String announced = this.others.announced().get(memberId);
		int position = (announced != null) ? this.configured.indexOf(announced) : memberId;
		if (position >= 0 && position < this.settings.memberCount()) {
			List<URI> peers = this.addresses.peers();
			return (position < peers.size()) ? peers.get(position) : null;
		}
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

	private record Others(Set<Integer> ids, Map<Integer, String> announced, Set<Integer> former) {

	}

}
