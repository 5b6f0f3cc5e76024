package dev.viewstamped.internal.boot.config;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the properties of an application with several groups.
 */
class GroupPropertiesTests {

	private static final String FURTHER = "vr.groups.number=2 vr.groups.first=localhost:8001 vr.transport.trusted-network=true ";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					vr.groups.number=16                                  | 'vr.groups.number' has the value '16': the value is not between 0 and 15
					vr.groups.number=-1                                  | 'vr.groups.number' has the value '-1'
					vr.embedded.groups=0                                 | 'vr.embedded.groups' has the value '0': the value is not between 1 and 16
					vr.groups.number=1                                   | 'vr.groups.first' is not set: group 1 ('vr.groups.number') must register
					vr.groups.first=a:1                                  | 'vr.groups.first' has the value 'a:1': 'vr.groups.number' is 0
					vr.groups.number=1 vr.groups.first=a                 | 'vr.groups.first' has the value 'a': the value is not a valid member address
					vr.groups.number=1 vr.groups.first=localhost:9001    | 'localhost:9001' is a member of this group, which is group 1
					vr.groups.number=1 vr.groups.first=192.0.2.1:1       | 'vr.transport.secret' is not set: this replica has peers
					vr.mode=client vr.groups.number=1                    | 'vr.groups.number' has the value '1': with 'vr.mode=client'
					vr.mode=client vr.groups.first=a:1                   | 'vr.groups.first' has the value 'a:1': with 'vr.mode=client'
					vr.groups.number=1 vr.limits.command-size=1023KB     | 'vr.limits.command-size' has the value '1047552B'
					""")
	void invalidValueIsRejected(String properties, String message) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> settings(properties))
			.withMessageContaining(message);
	}

	@Test
	void furtherGroupHasItsOwnNameOnConnectionsAndOnDisk() {
		GroupSettings settings = settings(FURTHER + "vr.storage.mode=durable");
		assertThat(settings.transport().group()).isEqualTo("shop-2");
		assertThat(Objects.requireNonNull(Objects.requireNonNull(settings.replica()).storage()).groupName())
			.isEqualTo("shop-2");
		assertThat(settings("vr.groups.number=0").transport().group()).isEqualTo("shop");
	}

	@Test
	void addressesOfGroupZeroHaveTheSchemeAndPathOfThisReplica() {
		GroupSettings settings = settings(FURTHER + "server.ssl.bundle=port server.servlet.context-path=/app");
		assertThat(Objects.requireNonNull(settings.links().first()).peers())
			.containsExactly(URI.create("wss://localhost:8001/app/vr"));
	}

	@Test
	void witnessNeedsOnlyTheNumberOfItsGroup() {
		GroupSettings settings = settings(
				"vr.groups.number=1 vr.mode=witness vr.member-id=2 vr.transport.trusted-network=true "
						+ "vr.members=localhost:9001,localhost:9002,localhost:9003");
		assertThat(settings.transport().group()).isEqualTo("shop-1");
		assertThat(settings.links().first()).isNull();
	}

	private static GroupSettings settings(String values) {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001")
			.withProperty("vr.member-id", "0")
			.withProperty("spring.application.name", "shop");
		for (String property : values.split(" ")) {
			environment.setProperty(property.split("=")[0], property.split("=")[1]);
		}
		VrProperties properties = Binder.get(environment).bindOrCreate("vr", VrProperties.class);
		new VrPropertiesCheck(properties).check(null);
		return new GroupSettingsFactory(
				new FormationSettings(properties, Launch.DEVELOPMENT, List.of(), Clock.systemUTC()),
				new PropertiesVrConnectionDetails(properties, environment, "localhost"), environment, null, null,
				HeapBudget.sharedBy(1))
			.create();
	}

}
