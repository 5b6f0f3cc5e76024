package dev.viewstamped.internal.transport;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.handshake.Identity;
import org.jspecify.annotations.Nullable;

/**
 * Provides the addresses of the members. It is consulted on every connect attempt, so
 * addresses may become known or change after startup. Thread-safe.
 */
public interface MemberAddresses {

	/**
	 * Return the base URI of each member's endpoints, for example
	 * {@code ws://localhost:8081/vr}, indexed by member ID and including the local
	 * member. Port 0 marks an address that is not known yet, to which no connection is
	 * attempted. The list covers only the initial configuration, and is empty in a
	 * process that joins a running group.
	 */
	List<URI> peers();

	/**
	 * Return the member list as a string, which must be identical on all replicas of a
	 * group.
	 * @return for example {@code localhost:9001,localhost:9002}
	 */
	default String describe() {
		return peers().stream().map(MemberAddresses::hostAndPort).collect(Collectors.joining(","));
	}

	/**
	 * Return the base URI of a member that joined the group later and is therefore not
	 * among {@link #peers()}. By default, the scheme and path are those of the first
	 * peer, unless the address has its own.
	 * @param address the member's address as known to the group, for example
	 * {@code localhost:9004}
	 * @return for example {@code ws://localhost:9004/vr}
	 * @throws IllegalArgumentException if the address is invalid
	 */
	default URI base(String address) {
		if (address.contains("://")) {
			return URI.create(address);
		}
		List<URI> peers = peers();
		URI template = peers.isEmpty() ? URI.create("ws://localhost/vr") : peers.getFirst();
		return URI.create(template.getScheme() + "://" + address + template.getRawPath());
	}

	/**
	 * Return a host name that stands for all members, so that their certificates need not
	 * list their changing addresses.
	 * @return the name, or {@code null} if there is none
	 */
	default @Nullable String sharedName() {
		return null;
	}

	/**
	 * Return a second base URI at which to probe an instance that did not answer as a
	 * replica, in case it serves the transport through its application's web server.
	 * @param address the address at which the first probe failed
	 * @param refused {@code true} if that port was closed, so the URI has the web
	 * server's port. If {@code false}, the URI keeps the port and has the web server's
	 * path
	 * @return the base URI, or {@code null} if there is no such alternative
	 */
	default @Nullable URI applicationBase(String address, boolean refused) {
		return null;
	}

	/**
	 * Return these addresses with further peers, each given as host:port.
	 */
	default MemberAddresses plus(List<String> further) {
		MemberAddresses original = this;
		return new MemberAddresses() {

			@Override
			public List<URI> peers() {
				return Stream.concat(original.peers().stream(), further.stream().map(original::base)).toList();
			}

			@Override
			public URI base(String address) {
				return original.base(address);
			}

			@Override
			public @Nullable String sharedName() {
				return original.sharedName();
			}

		};
	}

	/**
	 * Format the host and port of an address as users write them.
	 * @return for example {@code localhost:9001}
	 */
	static String hostAndPort(URI address) {
		return Identity.hostAndPort(address.toString());
	}

}
