package dev.viewstamped.internal.boot.config;

import java.util.List;

import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class SecretCheckTests {

	/** A remote address from the range that is reserved for documentation. */
	private static final List<MemberEntry> REMOTE = members("192.0.2.7:8080");

	@ParameterizedTest
	@ValueSource(
			strings = { "localhost:1", "LOCALHOST:1", "127.0.0.1:1", "127.3.2.1:1", "[::1]:1", "ws://localhost:1/vr" })
	void membersOnThisMachineNeedNoSecret(String member) {
		assertThatNoException().isThrownBy(() -> check(null, false, members(member)));
	}

	@Test
	void memberWithLocalHostNameNeedsNoSecret() {
		assertThatNoException().isThrownBy(() -> check(null, false, members(LocalHosts.hostName() + ":1")));
	}

	@Test
	void remoteMemberNeedsSecretOrTrustedNetwork() {
		assertThatNoException().isThrownBy(() -> check("hush", false, REMOTE));
		assertThatNoException().isThrownBy(() -> check(null, true, REMOTE));
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> check(null, false, List.of(members("localhost:1").get(0), REMOTE.get(0))))
			.withMessageStartingWith(
					"Property 'vr.transport.secret' is not set: member '192.0.2.7:8080' is on another machine. "
							+ "Without a secret, anyone who can reach a member's port can read and change all data")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("'vr.transport.secret'",
					"'vr.transport.trusted-network=true'"));
	}

	private static List<MemberEntry> members(String member) {
		return List.of(MemberEntry.parse("vr.members", member, false));
	}

	private static void check(@Nullable String secret, boolean trustedNetwork, List<MemberEntry> others) {
		SecretCheck.check(new Transport(null, "/vr", secret, null, trustedNetwork, null, true), others);
	}

}
