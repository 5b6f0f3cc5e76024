package dev.viewstamped.internal.boot.config;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.platform.PodName;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * Derives this instance's member ID from its address or its pod ordinal.
 *
 * @param environment the environment that provides the server port and pod name
 * @param localHosts the names and addresses of this machine, in lower case
 */
record MemberIdResolver(Environment environment, Set<String> localHosts) {

	int resolve(List<MemberEntry> members, @Nullable Integer memberId, @Nullable String address) {
		MemberEntry own = (address != null) ? MemberEntry.parse("vr.address", address, true) : null;
		if (memberId != null) {
			checkRange(members, memberId, "vr.member-id", memberId);
			if (own != null) {
				checkAddress(members, memberId, own);
			}
			else {
				checkPort(members, memberId);
			}
			return memberId;
		}
		if (own != null) {
			return find(members, own);
		}
		List<Integer> local = findLocal(members);
		if (local.size() == 1) {
			return local.getFirst();
		}
		Integer ordinal = podOrdinal();
		if (ordinal != null) {
			checkRange(members, ordinal, "HOSTNAME", this.environment.getProperty("HOSTNAME"));
			return ordinal;
		}
		if (members.size() == 1) {
			return 0;
		}
		throw StartupException.ofProperty("vr.member-id", null, describeFailure(members, local),
				"Set 'vr.member-id' to this application's zero-based index in 'vr.members', or set 'vr.address' "
						+ "to its entry in that list."
						+ (port().own()
								? " The entries must have the port of 'vr.transport.port', not that of the web server."
								: ""));
	}

	private String describeFailure(List<MemberEntry> members, List<Integer> local) {
		String port = port().describe();
		return local.isEmpty()
				? "no entry of " + originalEntries(members) + " is an address of this machine with " + port
				: "the entries " + local + " of " + originalEntries(members)
						+ " are all addresses of this machine with " + port;
	}

	private static void checkRange(List<MemberEntry> members, int memberId, String property, @Nullable Object value) {
		if (memberId < 0 || memberId >= members.size()) {
			int last = members.size() - 1;
			throw StartupException.ofProperty(property, value,
					"there is no member " + memberId + " among " + originalEntries(members),
					(last == 0) ? "List all members in 'vr.members', or use member ID 0 for a single-member group."
							: "Use a member ID from 0 to " + last + ", or list all members in 'vr.members'.");
		}
	}

	private static void checkAddress(List<MemberEntry> members, int memberId, MemberEntry own) {
		MemberEntry entry = members.get(memberId);
		if (entry.port() == 0 || entry.hasSameAddress(own)) {
			return;
		}
		int matching = find(members, own);
		throw StartupException.ofProperty("vr.member-id", memberId,
				"member " + memberId + " is '" + entry.hostAndPort() + "', but 'vr.address' is '" + own.text() + "'",
				"Set 'vr.member-id=" + matching + "' to match this address, or remove one of the two properties.");
	}

	private static int find(List<MemberEntry> members, MemberEntry own) {
		for (int i = 0; i < members.size(); i++) {
			if (members.get(i).hasSameAddress(own)) {
				return i;
			}
		}
		throw StartupException.ofProperty("vr.address", own.text(),
				"the address is not among the members " + originalEntries(members),
				"Use this application's address from 'vr.members', or add the address to "
						+ "'vr.members' on all members.");
	}

	private void checkPort(List<MemberEntry> members, int memberId) {
		MemberEntry own = members.get(memberId);
		int ownPort = port().number();
		if (own.port() == 0 || ownPort <= 0 || own.port() == ownPort) {
			return;
		}
		for (int i = 0; i < members.size(); i++) {
			MemberEntry other = members.get(i);
			if (other.host().equals(own.host()) && other.port() == ownPort) {
				throw StartupException.ofProperty("vr.member-id", memberId,
						"member " + memberId + " is '" + own.hostAndPort() + "', but this application listens on "
								+ port().describe() + ", which belongs to member " + i,
						"Set 'vr.member-id=" + i + "' to match this port, or set '" + port().property() + "="
								+ own.port() + "'.");
			}
		}
	}

	/** Prefer {@code server.address}. If no entry has it, a proxy may forward to it. */
	private List<Integer> findLocal(List<MemberEntry> members) {
		InetAddress bound = LocalHosts.boundAddress(this.environment);
		List<Integer> found = findHosts(members, (host) -> bound != null && LocalHosts.hasAddress(host, bound));
		return found.isEmpty() ? findHosts(members, this.localHosts::contains) : found;
	}

	private List<Integer> findHosts(List<MemberEntry> members, Predicate<String> matches) {
		int ownPort = port().number();
		return IntStream.range(0, members.size())
			.filter((i) -> ownPort > 0 && members.get(i).port() == ownPort
					&& matches.test(members.get(i).canonicalHost()))
			.boxed()
			.toList();
	}

	private TransportPort port() {
		return TransportPort.of(this.environment);
	}

	private @Nullable Integer podOrdinal() {
		if (!this.environment.containsProperty("KUBERNETES_SERVICE_HOST")) {
			return null;
		}
		PodName pod = PodName.parse(this.environment.getProperty("HOSTNAME", ""));
		return (pod != null) ? pod.ordinal() : null;
	}

	private static List<String> originalEntries(List<MemberEntry> members) {
		return members.stream().map(MemberEntry::text).toList();
	}

}
