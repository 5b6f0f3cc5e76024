package dev.viewstamped.sample.config;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ServiceDefaults}.
 */
class ServiceDefaultsTests {

	private static final String USER = "config.security.users.alice.password={noop}a";

	private static final String MEMBERS = "vr.members=localhost:9001,localhost:9002,localhost:9003";

	private static final String ACCESS = "management.endpoint.vr.access";

	@ParameterizedTest
	@CsvSource({ "vr.members=, vr-data/embedded-9001", "vr.embedded.replicas=0, vr-data/single-9001",
			"vr.members=localhost:9001, vr-data/member-9001", "vr.join=localhost:9002, vr-data/member-9001",
			"vr.storage.directory=elsewhere, elsewhere" })
	void eachKindOfGroupIsDurableInItsOwnDirectory(String property, String directory) {
		Environment environment = with("server.port=9001", property);
		assertThat(environment.getProperty("vr.storage.mode")).isEqualTo("durable");
		assertThat(environment.getProperty("vr.storage.directory")).isEqualTo(directory);
	}

	@Test
	void randomPortGetsNewDirectory() {
		assertThat(with("server.port=0").getProperty("vr.storage.directory"))
			.isNotEqualTo(with("server.port=0").getProperty("vr.storage.directory"));
	}

	@Test
	void storageModeCanBeOverriddenAndIsNotSetForClient() {
		assertThat(with("vr.storage.mode=memory").getProperty("vr.storage.mode")).isEqualTo("memory");
		assertThat(with("vr.mode=client", MEMBERS).getProperty("vr.storage.mode")).isNull();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "vr.members= | localhost", MEMBERS + " | localhost",
					"vr.members=127.0.0.2:9001,127.0.0.3:9002 | 127.0.0.3",
					"vr.members=ws://[::1]:9001/vr,ws://[::1]:9002/vr | [::1]", "vr.join=127.0.0.1:9001 | 127.0.0.1",
					"vr.address=[::1]:9002 | [::1]" })
	void withoutUsersListensOnTheLoopbackAddressThatMembersReach(String property, String address) {
		Environment environment = with("server.port=9002", "management.server.port=9102", property);
		assertThat(environment.getProperty("server.address")).isEqualTo(address);
		assertThat(environment.getProperty("management.server.address")).isEqualTo(address);
		assertThat(environment.getProperty("vr.console.notice")).contains("No users");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "server.address=0.0.0.0", "server.address=::", "server.address=", "management.server.address=",
					"management.server.address=192.0.2.1", "vr.members=localhost:9001,192.0.2.1:9002",
					"vr.join=wss://192.0.2.1:9001/vr", "vr.address=192.0.2.1:9001" })
	void addressElsewhereNeedsUsersOrDisabledSecurity(String property) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> with(property)).satisfies((ex) -> {
			assertThat(ex.analysis().getDescription()).contains(property.split("=")[0]);
			assertThat(ex.analysis().getAction()).contains("config.security.users", "config.security.enabled=false");
		});
		assertThat(with(property, "config.security.enabled=false").getProperty("vr.console.notice"))
			.contains("Security is disabled");
		assertThat(with(property, USER, "vr.transport.secret=s").getProperty("vr.console.notice")).isNull();
	}

	@Test
	void usersNeedTransportSecret() {
		assertThat(with(USER).getProperty("vr.transport.secret")).isNotBlank()
			.isNotEqualTo(with(USER).getProperty("vr.transport.secret"));
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> with(USER, MEMBERS, "vr.transport.trusted-network=true", "vr.client.secret=s"))
			.satisfies((ex) -> assertThat(ex.analysis().getAction()).contains("vr.transport.secret"));
	}

	@Test
	void sessionKeyFollowsTheActiveEncryptionKeyAndNeverTheTransportSecret() {
		String key = "config.security.session-key";
		assertThat(
				with(USER, "config.secrets.keys.k1=one", "config.secrets.keys.k2=two", "config.secrets.active-key=k2")
					.getProperty(key))
			.isEqualTo("two");
		String[] witness = { USER, MEMBERS, "vr.mode=witness", "vr.transport.secret=s" };
		assertThat(with(witness).getProperty(key)).isNotEqualTo(with(witness).getProperty(key));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void witnessWarnsOfWhatOpensSecretsOrSignsIn(CapturedOutput output) {
		with("config.security.users.bob.password={bcrypt}hash", MEMBERS, "vr.mode=witness", "vr.transport.secret=s");
		assertThat(output).doesNotContain("This witness has");
		with(USER, MEMBERS, "vr.mode=witness", "vr.transport.secret=s", "config.secrets.keys.k1=one",
				"config.security.session-key=two");
		assertThat(output).contains(
				"This witness has [config.secrets.keys.k1, config.security.users.alice.password, config.security.session-key]");
	}

	@Test
	void writeOperationsAreAllowedOnlyWhenEmbeddedOnLoopback() {
		assertThat(with().getProperty(ACCESS)).isEqualTo("unrestricted");
		assertThat(with(USER, "server.address=127.0.0.1").getProperty(ACCESS)).isEqualTo("unrestricted");
		for (String property : List.of(USER, MEMBERS, "config.security.enabled=false",
				"management.endpoints.access.default=read-only")) {
			assertThat(with(property).getProperty(ACCESS)).as(property).isNull();
		}
	}

	private static Environment with(String... properties) {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.embedded.replicas", "3");
		for (String property : properties) {
			environment.setProperty(property.split("=", 2)[0], property.split("=", 2)[1]);
		}
		ServiceDefaults.addTo(environment);
		return environment;
	}

}
