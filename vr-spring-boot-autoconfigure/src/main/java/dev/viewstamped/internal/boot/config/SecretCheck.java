package dev.viewstamped.internal.boot.config;

import java.util.List;

import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.spi.StartupException;

/**
 * Fails startup if a member is on another machine and neither a shared secret nor a
 * trusted network is configured.
 */
public final class SecretCheck {

	public static final String REMEDY = "Set the same 'vr.transport.secret' on all members. "
			+ "Alternatively, if only members and clients can reach their ports, set "
			+ "'vr.transport.trusted-network=true'.";

	private SecretCheck() {
	}

	/**
	 * Return whether connections from other machines are refused, because neither a
	 * secret nor a trusted network is configured.
	 */
	public static boolean isLocalOnly(Transport transport) {
		return transport.secret() == null && !transport.trustedNetwork();
	}

	static void check(Transport transport, List<MemberEntry> others) {
		if (!isLocalOnly(transport)) {
			return;
		}
		for (MemberEntry other : others) {
			if (!other.isLoopback() && !LocalHosts.isLocal(other.host())) {
				throw StartupException.ofProperty("vr.transport.secret", null, "member '" + other.hostAndPort()
						+ "' is on another machine. Without a secret, anyone who can reach a member's port can read "
						+ "and change all data", REMEDY);
			}
		}
	}

}
