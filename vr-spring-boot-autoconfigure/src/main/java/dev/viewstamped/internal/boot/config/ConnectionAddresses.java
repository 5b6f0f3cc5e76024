package dev.viewstamped.internal.boot.config;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.transport.MemberAddresses;

/**
 * Resolves the members' WebSocket addresses from {@link VrConnectionDetails}.
 */
class ConnectionAddresses implements MemberAddresses {

	private final VrConnectionDetails connectionDetails;

	private final String scheme;

	private final String path;

	/**
	 * Create a new instance.
	 * @param secure whether an address without a scheme uses TLS
	 * @param path the endpoint path for an address that has none
	 */
	ConnectionAddresses(VrConnectionDetails connectionDetails, boolean secure, String path) {
		this.connectionDetails = connectionDetails;
		this.scheme = secure ? "wss" : "ws";
		this.path = path;
	}

	@Override
	public List<URI> peers() {
		return this.connectionDetails.getMembers().stream().map(this::base).toList();
	}

	/**
	 * Describe the member list for comparison between members. Addresses that are
	 * supplied at runtime may differ between members, so only their count is included.
	 */
	@Override
	public String describe() {
		List<String> members = this.connectionDetails.getMembers();
		if (!(this.connectionDetails instanceof PropertiesVrConnectionDetails)) {
			return members.size() + " members";
		}
		return members.stream()
			.map((member) -> MemberEntry.parse("vr.members", member, true).hostAndPort())
			.collect(Collectors.joining(","));
	}

	@Override
	public URI base(String member) {
		MemberEntry.parse("vr.members", member, true);
		boolean complete = member.startsWith("ws://") || member.startsWith("wss://");
		URI uri = URI.create(complete ? member : this.scheme + "://" + member);
		boolean withPath = uri.getPath() != null && uri.getPath().length() > 1;
		return withPath ? uri : URI.create(uri.getScheme() + "://" + uri.getRawAuthority() + this.path);
	}

}
