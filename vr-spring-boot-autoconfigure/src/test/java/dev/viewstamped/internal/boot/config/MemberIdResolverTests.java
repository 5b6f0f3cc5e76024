package dev.viewstamped.internal.boot.config;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class MemberIdResolverTests {

	private final MockEnvironment environment = new MockEnvironment();

	@Test
	void resolveUsesConfiguredId() {
		assertThat(resolve("a:1,b:1,c:1", 2, null)).isEqualTo(2);
	}

	@Test
	void resolveFindsTheEntryWithServerPortOnThisMachine() {
		this.environment.setProperty("server.port", "9002");
		assertThat(resolve("localhost:9001,localhost:9002,localhost:9003", null, null)).isEqualTo(1);
		assertThat(resolve("other:9002,ws://MyHost:9002/vr,third:9002", null, null)).isEqualTo(1);
	}

	@Test
	void resolveFindsTheEntryWithTheServerAddress() {
		this.environment.setProperty("server.address", "127.0.0.12");
		assertThat(resolve("127.0.0.11:8080,127.0.0.12:8080,127.0.0.12:8081", null, null)).isEqualTo(1);
		assertThat(resolve("localhost:8080,127.0.0.12:8080", null, null)).isEqualTo(1);
		this.environment.setProperty("server.address", "127.0.0.1");
		assertThat(resolve("[fd00::1]:8080,localhost:8080", null, null)).isEqualTo(1);
	}

	@Test
	void resolveFindsThisMachineIfNoEntryHasTheServerAddress() {
		for (String address : List.of("0.0.0.0", "127.0.0.1", "")) {
			this.environment.setProperty("server.address", address);
			assertThat(resolve("[fd00::2]:8080,[fd00::1]:8080", null, null)).isEqualTo(1);
		}
	}

	@Test
	void resolveRecognizesEveryFormOfAnIpv6Address() {
		this.environment.setProperty("server.port", "8080");
		assertThat(resolve("[fd00::2]:8080,[FD00::1]:8080,[fd00::3]:8080", null, null)).isEqualTo(1);
		assertThat(resolve("[fd00::2]:1,[fd00::4]:1", null, "[fd00:0::0004]:1")).isEqualTo(1);
	}

	@Test
	void resolveFindsEntryMatchingConfiguredAddress() {
		assertThat(resolve("a:1,b:1,c:1", null, "c:1")).isEqualTo(2);
	}

	@Test
	void resolveUsesPodOrdinal() {
		pod("config-1");
		assertThat(resolve("config-0.config:8080,config-1.config:8080,config-2.config:8080", null, null)).isEqualTo(1);
	}

	@Test
	void resolveOutsideKubernetesIgnoresTheHostName() {
		this.environment.setProperty("HOSTNAME", "config-1");
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1", null, null))
			.withMessageStartingWith(
					"Property 'vr.member-id' is not set: no entry of [a:1, b:1] is an address of this machine "
							+ "with server port 8080")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("Set 'vr.member-id'"));
	}

	@Test
	void resolveWhenPodOrdinalIsOutOfRangeFails() {
		pod("config-3");
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1,c:1", null, null))
			.withMessageContaining("'HOSTNAME' has the value 'config-3': there is no member 3 among [a:1, b:1, c:1]");
	}

	@Test
	void resolveWithSingleMemberNeedsNoConfiguration() {
		assertThat(resolve("elsewhere:1", null, null)).isZero();
	}

	@Test
	void resolveWhenIdIsOutOfRangeFails() {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1,c:1", 3, null))
			.withMessageStartingWith(
					"Property 'vr.member-id' has the value '3': there is no member 3 among [a:1, b:1, c:1]")
			.satisfies((ex) -> assertThat(ex.getAction()).startsWith("Use a member ID from 0 to 2"));
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1,c:1", -1, null));
	}

	@Test
	void resolveWhenServerPortBelongsToAnotherMemberFails() {
		this.environment.setProperty("server.port", "9002");
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> resolve("localhost:9001,localhost:9002,localhost:9003", 0, null))
			.withMessageStartingWith(
					"Property 'vr.member-id' has the value '0': member 0 is 'localhost:9001', but this application "
							+ "listens on server port 9002, which belongs to member 1")
			.satisfies((ex) -> assertThat(ex.getAction())
				.isEqualTo("Set 'vr.member-id=1' to match this port, or set 'server.port=9001'."));
	}

	@Test
	void resolveWhenServerPortIsMappedUsesConfiguredId() {
		assertThat(resolve("a:9001,b:9001", 1, null)).isEqualTo(1);
	}

	@Test
	void resolveWhenPortsAreNotYetKnownUsesConfiguredId() {
		this.environment.setProperty("server.port", "0");
		List<MemberEntry> members = MemberEntry.parseAll("test", List.of("localhost:0", "localhost:0"), true);
		assertThat(resolver().resolve(members, 1, null)).isEqualTo(1);
	}

	@Test
	void resolveWhenAddressIsNotAMemberFails() {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1", null, "c:1"))
			.withMessageStartingWith(
					"Property 'vr.address' has the value 'c:1': the address is not among the members [a:1, b:1]");
	}

	@Test
	void resolveWhenIdAndAddressDisagreeFails() {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> resolve("a:1,b:1", 0, "b:1"))
			.withMessageContaining("member 0 is 'a:1', but 'vr.address' is 'b:1'")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("vr.member-id=1"));
	}

	@Test
	void resolveWhenTwoEntriesMatchThisMachineFails() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> resolve("localhost:8080,myhost:8080", null, null))
			.withMessageContaining("the entries [0, 1] of [localhost:8080, myhost:8080] are all addresses");
	}

	private void pod(String name) {
		this.environment.setProperty("KUBERNETES_SERVICE_HOST", "10.0.0.1");
		this.environment.setProperty("HOSTNAME", name);
	}

	private int resolve(String members, @Nullable Integer memberId, @Nullable String address) {
		List<MemberEntry> entries = MemberEntry.parseAll("vr.members", List.of(members.split(",")), false);
		return resolver().resolve(entries, memberId, address);
	}

	private MemberIdResolver resolver() {
		return new MemberIdResolver(this.environment,
				Set.of("localhost", "myhost", InetAddress.ofLiteral("fd00::1").getHostAddress()));
	}

}
