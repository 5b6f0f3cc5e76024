package dev.viewstamped.internal.io.transport;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Member;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Address book of a transport: the identity of this process, and the ids and addresses of
 * the replicas that it connects to. For a client, which takes any member, the others are
 * numbered by their places in its list.
 */
final class AddressBook {

	private static final Log logger = LogFactory.getLog(AddressBook.class);

	private final TransportSettings settings;

	private final MemberAddresses addresses;

	private volatile Self self;

	private volatile Others others;

	AddressBook(TransportSettings settings, MemberAddresses addresses) {
		this.settings = settings;
		this.addresses = addresses;
		this.self = new Self(settings.memberId(), settings.boot(), null);
		Set<Integer> first = new TreeSet<>();
		IntStream.range(0, settings.memberCount()).filter((id) -> id != settings.memberId()).forEach(first::add);
		this.others = new Others(first, Map.of(), Set.of());
	}

	int memberId() {
		return this.self.memberId();
	}

	UUID boot() {
		return this.self.boot();
	}

	Identity identity() {
		Self now = this.self;
		return Identity.of(this.settings, this.addresses, now.memberId(), now.boot(), ownAddress(now));
	}

	void become(int memberId, String address, UUID boot) {
		this.self = new Self(memberId, boot, address);
		Others now = this.others;
		Set<Integer> ids = new TreeSet<>(now.ids());
		if (ids.remove(memberId)) {
			this.others = new Others(ids, now.told(), now.former());
		}
	}

	Set<Integer> others() {
		return this.others.ids();
	}

	/**
	 * Have links to these from now on.
	 * @param members the others; an address counts only where it was not known from the
	 * start
	 * @param former ids of those that take no part in the group any more
	 */
	void others(List<Member> members, Set<Integer> former) {
		Set<Integer> ids = new TreeSet<>();
		Map<Integer, String> told = new TreeMap<>();
		Map<Integer, String> before = this.others.told();
		for (Member member : members) {
			int id = member.memberId();
			if (id != memberId()) {
				ids.add(id);
				if (id >= this.settings.memberCount()
						&& (member.address().equals(before.get(id)) || isAddress(id, member.address()))) {
					told.put(id, member.address());
				}
			}
		}
		this.others = new Others(ids, told, Set.copyOf(former));
	}

	boolean contains(int memberId) {
		return this.others.ids().contains(memberId);
	}

	boolean isFormer(int memberId) {
		return this.others.former().contains(memberId);
	}

	/**
	 * The address of a member now.
	 * @return its base path; {@code null} while it is not known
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

	/** Of a member of the first configuration it may become known late, or change. */
	private String ownAddress(Self now) {
		String told = now.address();
		if (told != null) {
			return told;
		}
		URI own = address(now.memberId());
		return (own != null) ? own.toString() : "";
	}

	private @Nullable URI find(int memberId) {
		if (memberId < 0) {
			return null;
		}
		if (memberId < this.settings.memberCount()) {
			List<URI> peers = this.addresses.peers();
			return (memberId < peers.size()) ? peers.get(memberId) : null;
		}
		String told = this.others.told().get(memberId);
		return (told != null) ? this.addresses.base(told) : null;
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

	private record Self(int memberId, UUID boot, @Nullable String address) {

	}

	private record Others(Set<Integer> ids, Map<Integer, String> told, Set<Integer> former) {

	}

}
