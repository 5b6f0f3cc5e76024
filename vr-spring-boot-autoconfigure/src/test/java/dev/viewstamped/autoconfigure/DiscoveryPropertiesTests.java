package dev.viewstamped.autoconfigure;

import java.time.Duration;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.spi.StartupException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@code vr.discovery} properties.
 */
class DiscoveryPropertiesTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
		.withPropertyValues("vr.discovery.dns=shop.invalid");

	@ParameterizedTest
	@ValueSource(strings = { "vr.members=a:1", "vr.join=a:1", "vr.member-id=0", "vr.mode=witness", "vr.groups.number=1",
			"vr.embedded.groups=2", "vr.discovery.voters=4", "vr.discovery.min-instances=0",
			"vr.discovery.min-instances=20", "vr.discovery.replace-after=10ms", "vr.discovery.location=a/b/c/d/e",
			"vr.discovery.location=$(ZONE)", "vr.discovery.dns=a,b", "vr.discovery.dns=http://a",
			"vr.discovery.dns=a:70000" })
	void startFailsWithPropertyAndValue(String setting) {
		this.runner.withPropertyValues(setting)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageStartingWith("Property '" + setting.replace("=", "' has the value '")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			continue            | vr.bootstrap=never                              | which 'vr.bootstrap=never' forbids
			continue-with-proof | vr.bootstrap=never                              | which 'vr.bootstrap=never' forbids
			continue            | vr.storage.mode=durable                         | directory is lost
			continue-with-proof | vr.bootstrap=auto                               | vr.kubernetes.bootstrap-marker
			continue-with-proof | vr.discovery.dns= vr.members=localhost:7000     | needs discovery
			""")
	void continuingThatCannotWorkIsRefused(String value, String settings, String reason) {
		assertRefused("vr.on-state-loss=" + value + " " + settings,
				"Property 'vr.on-state-loss' has the value '" + value + "'", reason);
	}

	private static void assertRefused(String settings, String... phrases) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues("vr.discovery.dns=shop.invalid", "vr.transport.port=7000",
					"vr.transport.secret=0123456789abcdef0123456789abcdef", "vr.storage.mode=memory",
					"vr.storage.directory=target/unused")
			.withPropertyValues(settings.split(" "))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(StartupException.class)
				.hasMessageContainingAll(phrases));
	}

	@Test
	void nameNeedsPortIfTheServersIsRandom() {
		this.runner.withPropertyValues("vr.mode=client", "server.port=0")
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("use name:port"));
	}

	@Test
	void mockWebEnvironmentRunsGroupOfOne() {
		this.runner.withPropertyValues("vr.on-state-loss=continue-with-proof")
			.run((context) -> Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.until(() -> context.getBean(GroupMonitor.class).status().available()));
	}

}
