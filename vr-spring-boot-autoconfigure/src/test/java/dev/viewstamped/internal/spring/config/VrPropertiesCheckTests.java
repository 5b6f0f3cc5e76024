package dev.viewstamped.internal.spring.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.service.common.StartupException;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class VrPropertiesCheckTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class));

	@Test
	void runWithAddressesOfTheGroupIsNotRefused() {
		run().run((context) -> assertThat(context).hasNotFailed());
		run("vr.address=here:9004").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void runWithoutTimeForCommandsIsRefused() {
		fails("Property 'vr.limits.command-time' has the value '0s': this is not between 1ms and 86400s",
				"Use a positive duration such as '100ms' or '5s'.", "vr.limits.command-time=0");
	}

	@Test
	void runOfClientIsRefused() {
		fails("Property 'vr.join' has the value 'a:1,b:2': with 'vr.mode=client' there is no replica here that could "
				+ "join", "Use 'vr.members' instead of 'vr.join': a client finds the group from any of its members.",
				"vr.mode=client");
	}

	@Test
	void runOfMemberOfTheFirstConfigurationIsRefused() {
		fails("Property 'vr.join' has the value 'a:1,b:2': 'vr.members' is set as well (c:1,d:1), and a new replica "
				+ "is not a member of the first configuration",
				"Remove 'vr.members' to join the running group, or 'vr.join' for a member of the first configuration.",
				"vr.members=c:1,d:1");
		fails("Property 'vr.join' has the value 'a:1,b:2': 'vr.member-id' is set as well (3), and the group gives "
				+ "each new replica its id",
				"Remove 'vr.member-id'. The replicas of an embedded group have ids from the start and cannot join "
						+ "another group: remove 'vr.join' there.",
				"vr.member-id=3");
	}

	@Test
	void runWithMalformedOrRepeatedEntriesIsRefused() {
		this.contextRunner.withPropertyValues("vr.join=a:1,a:1")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageStartingWith("Property 'vr.join' has the value 'a:1,a:1': 'a:1' is there twice"));
		this.contextRunner.withPropertyValues("vr.join=a:99999")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageStartingWith(
						"Property 'vr.join' has the value 'a:99999': the port is not between 1 and 65535"));
	}

	@Test
	void runWithMalformedAddressIsRefused() {
		run("vr.address=here:0").run((context) -> assertThat(context.getStartupFailure()).rootCause()
			.hasMessageStartingWith(
					"Property 'vr.address' has the value 'here:0': the port is not between 1 and 65535"));
	}

	private ApplicationContextRunner run(String... properties) {
		List<String> all = new ArrayList<>(Arrays.asList(properties));
		all.add("vr.join=a:1,b:2");
		return this.contextRunner.withPropertyValues(all.toArray(String[]::new));
	}

	private void fails(String message, String action, String... properties) {
		run(properties).run((context) -> {
			assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessage(message + ". " + action);
		});
	}

}
