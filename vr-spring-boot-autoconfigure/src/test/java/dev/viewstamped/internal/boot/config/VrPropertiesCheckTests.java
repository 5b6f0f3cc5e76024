package dev.viewstamped.internal.boot.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class VrPropertiesCheckTests {

	private final WebApplicationContextRunner contextRunner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class));

	@Test
	void joinWithValidAddressesIsAccepted() {
		run().run((context) -> assertThat(context).hasNotFailed());
		run("vr.address=here:9004").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void zeroCommandTimeIsRejected() {
		assertStartupFails(
				"Property 'vr.limits.command-time' has the value '0s': the value is not between 1ms and 86400s",
				"Use a positive duration such as '100ms' or '5s'.", "vr.limits.command-time=0");
	}

	@Test
	void joinInClientModeIsRejected() {
		assertStartupFails(
				"Property 'vr.join' has the value 'a:1,b:2': with 'vr.mode=client', this application has no replica "
						+ "that could join a group",
				"Use 'vr.members' instead of 'vr.join'. A client can find the group through any of its members.",
				"vr.mode=client");
	}

	@Test
	void joinWithMembersOrMemberIdIsRejected() {
		assertStartupFails(
				"Property 'vr.join' has the value 'a:1,b:2': 'vr.members' is also set (c:1,d:1), but a joining "
						+ "replica cannot be a member of the initial configuration",
				"Remove 'vr.members' to join a running group, or remove 'vr.join' if this replica is one of the "
						+ "initial members.",
				"vr.members=c:1,d:1");
		assertStartupFails(
				"Property 'vr.join' has the value 'a:1,b:2': 'vr.member-id' is also set (3), but the group assigns "
						+ "the ID of a joining replica",
				"Remove 'vr.member-id'. For an embedded group, remove 'vr.join' instead, because embedded "
						+ "replicas have fixed IDs and cannot join another group.",
				"vr.member-id=3");
	}

	@Test
	void joinWithMalformedOrDuplicateEntriesIsRejected() {
		this.contextRunner.withPropertyValues("vr.join=a:1,a:1")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageStartingWith("Property 'vr.join' has the value 'a:1,a:1': 'a:1' is listed twice"));
		this.contextRunner.withPropertyValues("vr.join=a:99999")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageStartingWith(
						"Property 'vr.join' has the value 'a:99999': the port is not between 1 and 65535"));
	}

	@Test
	void malformedOwnAddressIsRejected() {
		run("vr.address=here:0").run((context) -> assertThat(context.getStartupFailure()).rootCause()
			.hasMessageStartingWith(
					"Property 'vr.address' has the value 'here:0': the port is not between 1 and 65535"));
	}

	@Test
	void secretThatIsAnUnresolvedPlaceholderIsRejected() {
		for (String property : List.of("vr.transport.secret", "vr.client.secret")) {
			assertStartupFails(
					"Property '" + property + "' has the value '${NO_SUCH_VARIABLE}': the placeholder was not resolved",
					"Set the environment variable or property that it names.", property + "=${NO_SUCH_VARIABLE}");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.transport.secret", "vr.transport.accepted-secret", "vr.client.secret",
			"vr.client.accepted-secret" })
	void secretOfFewerThanSixteenCharactersIsRejectedAndNotShown(String property) {
		WebApplicationContextRunner runner = run("vr.transport.secret=0123456789abcdef");
		runner.withPropertyValues(property + "=0123456789abcde")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContainingAll("'" + property + "'", "fewer than 16 characters", "openssl rand")
				.hasMessageNotContaining("0123456789"));
		runner.withPropertyValues(property + "=0123456789abcdeg").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void acceptedSecretWithoutASecretIsRejected() {
		run("vr.transport.accepted-secret=0123456789abcdef")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("'vr.transport.secret' is not set"));
	}

	private WebApplicationContextRunner run(String... properties) {
		List<String> all = new ArrayList<>(Arrays.asList(properties));
		all.add("vr.join=a:1,b:2");
		all.add("vr.transport.trusted-network=true");
		return this.contextRunner.withPropertyValues(all.toArray(String[]::new));
	}

	private void assertStartupFails(String message, String action, String... properties) {
		run(properties).run((context) -> {
			assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessage(message + ". " + action);
		});
	}

}
