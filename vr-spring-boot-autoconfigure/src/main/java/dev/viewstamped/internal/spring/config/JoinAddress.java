package dev.viewstamped.internal.spring.config;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Supplies the address that a new replica advertises when it joins a group:
 * {@code vr.address}, or else its host name and web server port. If all members are on
 * this machine's loopback name, nothing else could reach them, so that the new one is
 * found there too.
 *
 * @param address the configured address
 * @param seeds the members of the running group that are known
 * @param environment where the server port is read from
 * @param hostName finds the name of this machine
 */
record JoinAddress(@Nullable String address, List<MemberEntry> seeds, Environment environment,
		Supplier<String> hostName) implements Supplier<String> {

	/**
	 * The address. Its port may not be known before the web server has started.
	 */
	@Override
	public String get() {
		if (this.address != null) {
			return MemberEntry.parse("vr.address", this.address, false).hostAndPort();
		}
		return MemberEntry
			.parse("server.port", host() + ":" + PropertiesVrConnectionDetails.serverPort(this.environment), true)
			.hostAndPort();
	}

	private String host() {
		boolean loopback = !this.seeds.isEmpty() && this.seeds.stream().allMatch(MemberEntry::isLoopback);
		return loopback ? this.seeds.get(0).hostText() : this.hostName.get();
	}

}
