package dev.viewstamped.internal.boot.config;

import java.net.InetAddress;
import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.internal.boot.address.MemberEntry;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * Supplies the address that a new replica advertises when it joins a group:
 * {@code vr.address}, or else its host name and port. If all seed members have loopback
 * addresses, the whole group is on this machine, so the new replica uses the loopback
 * address too, or the one that it listens on.
 *
 * @param address the configured address
 * @param seeds the known members of the running group
 * @param environment the environment that provides the server port
 * @param hostName supplies the host name of this machine
 */
record JoinAddress(@Nullable String address, List<MemberEntry> seeds, Environment environment,
		Supplier<String> hostName) implements Supplier<String> {

	/**
	 * Return the address. The port may be unknown until the web server has started.
	 */
	@Override
	public String get() {
		if (this.address != null) {
			return MemberEntry.parse("vr.address", this.address, false).hostAndPort();
		}
		TransportPort port = TransportPort.of(this.environment);
		return MemberEntry.parse(port.property(), host() + ":" + port.number(), true).hostAndPort();
	}

	private String host() {
		if (this.seeds.isEmpty() || !this.seeds.stream().allMatch(MemberEntry::isLoopback)) {
			return this.hostName.get();
		}
		MemberEntry seed = this.seeds.getFirst();
		InetAddress bound = LocalHosts.boundAddress(this.environment);
		return (bound == null || LocalHosts.hasAddress(seed.host(), bound)) ? seed.uriHost()
				: new MemberEntry("", LocalHosts.literal(bound), 0).uriHost();
	}

}
