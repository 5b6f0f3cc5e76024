package dev.viewstamped.internal.boot.config;

import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.spi.StartupException;

/**
 * Requires a shared secret or a trusted network for connections to a replica. A local
 * address proves nothing, because a proxy on the same machine has one too.
 */
public final class SecretCheck {

	private SecretCheck() {
	}

	/** Return whether neither a secret nor a trusted network is configured. */
	public static boolean isMissing(Transport transport) {
		return transport.secret() == null && !transport.trustedNetwork();
	}

	static StartupException refusal() {
		return StartupException.ofProperty("vr.transport.secret", null,
				"this replica has peers, and anyone who can reach its port could read and change all data",
				"Set the same %s on all members. If only members and clients can reach their ports, you can set %s instead."
					.formatted(SettingText.of("vr.transport.secret", "<the output of openssl rand -hex 32>"),
							SettingText.of("vr.transport.trusted-network", true)));
	}

	/** Connection details of members in one JVM, which make their own secret. */
	public interface OwnSecret {

		String secret();

	}

}
