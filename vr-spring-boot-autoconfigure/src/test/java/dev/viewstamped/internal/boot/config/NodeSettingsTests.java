package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Properties;
import java.util.UUID;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.transport.SharedSecret;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class NodeSettingsTests {

	@ParameterizedTest
	@CsvSource({ "7KB, 7168", "0B, 0", "1TB, -1" })
	void retainedLogSizeIsLimitedByHeap(String maxSize, long expectedBytes) {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001")
			.withProperty("vr.log.max-size", maxSize);
		NodeSettings settings = settings(environment);
		List<MemberEntry> members = settings.members();
		long retainedBytes = settings.replica(members, 0, new UUID(1, 1)).checkpoints().retainedBytes();
		assertThat(retainedBytes).isEqualTo((expectedBytes >= 0) ? expectedBytes : (500 << 20) / 32);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			vr.transport.ssl-bundle=links                   | wss
			server.ssl.bundle=port                          | wss
			server.ssl.bundle=port server.ssl.enabled=false | ws
			server.ssl.bundle=port vr.mode=client           | ws
			vr.mode=replica                                 | ws
			""")
	void connectionsUseTlsWhenServerPortDoes(String properties, String scheme) {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001");
		for (String property : properties.split(" ")) {
			environment.setProperty(property.split("=")[0], property.split("=")[1]);
		}
		assertThat(settings(environment).addresses().peers().get(0)).hasScheme(scheme);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			                               |              |               | ''
			spring.application.version=1.8 |              |               | 1.8
			spring.application.version=1.8 | 1.9          |               | 1.9
			vr.application.release=1.10    | 1.9          |               | 1.10
			vr.application.release=        | 1.9-SNAPSHOT | 1782205200000 | 1.9-SNAPSHOT+2026-06-23T09:00:00Z
			""")
	void releaseComesFromPropertyThenBuildInfoThenManifest(@Nullable String property, @Nullable String version,
			@Nullable String time, String release) {
		Properties build = new Properties();
		if (version != null) {
			build.setProperty("version", version);
		}
		if (time != null) {
			build.setProperty("time", time);
		}
		assertThat(upgrades(new BuildProperties(build), String.valueOf(property)).build().release()).isEqualTo(release);
	}

	@ParameterizedTest
	@CsvSource({ "10m, 600000000000", "0s, 0", "never, -1" })
	void soakTimeIsReadFromProperty(String soak, long nanos) {
		UpgradeOptions upgrades = upgrades(null, "vr.upgrade.soak=" + soak);
		assertThat(upgrades.soakNanos()).isEqualTo(nanos);
		assertThat(upgrades.build()).isEqualTo(new Build(new Versions(Versions.NEWEST_PROTOCOL, 0), ""));
	}

	private static UpgradeOptions upgrades(@Nullable BuildProperties build, String property) {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001");
		String[] parts = (property + "=").split("=", -1);
		environment.setProperty(parts[0], parts[1]);
		NodeSettings settings = settings(environment, build);
		return settings.replica(settings.members(), 0, new UUID(1, 1)).upgrades();
	}

	@Test
	void clientSecretThatEqualsTheTransportSecretIsRotatedWithIt() {
		MockEnvironment environment = new MockEnvironment().withProperty("vr.transport.secret", "old")
			.withProperty("vr.transport.accepted-secret", "new");
		assertThat(acceptsClient(environment, "new")).isTrue();
		assertThat(acceptsClient(environment.withProperty("vr.client.secret", "old"), "new")).isTrue();
		assertThat(acceptsClient(environment.withProperty("vr.client.secret", "own"), "new")).isFalse();
	}

	private static boolean acceptsClient(MockEnvironment environment, String secret) {
		byte[] signature = new SharedSecret(secret).sign("test");
		return settings(environment).transport(0, 1, new UUID(1, 1)).clientSecret().verify(signature, "test");
	}

	@Test
	void stateQuotaFollowsTheHeapAndTheRoomForOldPagesUnlessItIsSet() throws IOException {
		FileStore volume = Files.getFileStore(Path.of("target"));
		assumeTrue(!volume.type().equals("tmpfs") && volume.getTotalSpace() > 2L << 30,
				"The build is on a disk with room");
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001");
		assertThat(stateQuotaBytes(settings(environment.withProperty("java.io.tmpdir", "target"))))
			.isEqualTo(200 << 20);
		assertThat(stateQuotaBytes(settings(environment.withProperty("java.io.tmpdir", "target/missing"))))
			.isEqualTo(100 << 20);
		assertThat(stateQuotaBytes(settings(environment.withProperty("vr.storage.directory", "target/later/data"))))
			.isEqualTo(200 << 20);
		assertThat(stateQuotaBytes(settings(environment.withProperty("vr.limits.state-size", "3MB"))))
			.isEqualTo(3 << 20);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void directoryWithTooLittleFreeSpaceIsUsedWithAWarning(CapturedOutput output) throws IOException {
		FileStore volume = Files.getFileStore(Path.of("target"));
		assumeTrue(!volume.type().equals("tmpfs") && volume.getTotalSpace() - volume.getUsableSpace() > 1L << 30,
				"The build is on a disk that is in use");
		MockEnvironment environment = new MockEnvironment().withProperty("vr.members", "localhost:9001")
			.withProperty("java.io.tmpdir", "target")
			.withProperty("vr.limits.state-size", volume.getTotalSpace() / 4 + "B");
		assertThat(settings(environment).overflow()).isNotNull();
		assertThat(output).contains("MB free, but old pages of the state may need");
	}

	private static long stateQuotaBytes(NodeSettings settings) {
		return settings.replica(settings.members(), 0, new UUID(1, 1)).limits().stateQuotaBytes();
	}

	private static NodeSettings settings(MockEnvironment environment) {
		return settings(environment, null);
	}

	private static NodeSettings settings(MockEnvironment environment, @Nullable BuildProperties build) {
		VrProperties properties = Binder.get(environment).bindOrCreate("vr", VrProperties.class);
		return new NodeSettings(new FormationSettings(properties, Launch.DEVELOPMENT, List.of(), Clock.systemUTC()),
				new PropertiesVrConnectionDetails(properties, environment, "localhost"), environment, null, build,
				new HeapBudget(500 << 20));
	}

}
