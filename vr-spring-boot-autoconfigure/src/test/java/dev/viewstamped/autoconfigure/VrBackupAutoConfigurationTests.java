package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.boot.actuate.VrEndpoint;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the settings of backups, and for applications that have nothing to back up.
 */
class VrBackupAutoConfigurationTests {

	private final WebApplicationContextRunner contextRunner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, VrAutoConfiguration.class));

	@TempDir
	private Path directory;

	@Test
	void directoryThatCannotBeWrittenDoesNotFailTheStart() throws IOException {
		Path below = Files.createFile(this.directory.resolve("file")).resolve("backups");
		this.contextRunner.withPropertyValues("vr.backup.directory=" + below).run((context) -> {
			BackupExtension backups = context.getBean(ReplicaGroup.class)
				.extension(BackupExtension.class)
				.orElseThrow();
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(backups.warning()).startsWith("Backups cannot be written to " + below));
		});
	}

	@Test
	void invalidSettingsFailTheStart() {
		String backups = "vr.backup.directory=" + this.directory.resolve("backups");
		assertStartupFails("'vr.backup.retain' has the value '0'", "vr.backup.retain=0");
		assertStartupFails("'vr.backup.interval' has the value '0s'", "vr.backup.interval=0s");
		assertStartupFails("no state to back up", backups, "vr.mode=client", "vr.members=localhost:1");
		assertStartupFails("within 'vr.storage.directory'", backups, "vr.storage.mode=durable",
				"vr.storage.directory=" + this.directory);
	}

	@Test
	void replicaWithoutStateRefusesEvenAStaleBackup() {
		this.contextRunner
			.withPropertyValues("vr.members=localhost:1,localhost:2,localhost:3", "vr.member-id=0",
					"vr.transport.trusted-network=true")
			.run((context) -> {
				Backups backups = context.getBean(ReplicaGroup.class)
					.extension(BackupExtension.class)
					.orElseThrow()
					.backups();
				assertThatExceptionOfType(ReplicaUnavailableException.class)
					.isThrownBy(() -> backups.take(true, (header, content) -> {
					}))
					.withMessageContaining("no state to back up");
				assertThat(backups.isRunning()).isFalse();
			});
	}

	@Test
	void clientRefusesABackup() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(VrEndpointAutoConfiguration.class))
			.withPropertyValues("vr.mode=client", "vr.members=localhost:1",
					"management.endpoints.web.exposure.include=vr")
			.run((context) -> {
				WebEndpointResponse<OperationResponseBody> response = context.getBean(VrEndpoint.class).act("backup");
				assertThat(response.getStatus()).isEqualTo(409);
				assertThat(response.getBody()).asString().contains("only a client");
			});
	}

	private void assertStartupFails(String message, String... properties) {
		this.contextRunner.withPropertyValues(properties)
			.run((context) -> assertThat(context.getStartupFailure()).rootCause().hasMessageContaining(message));
	}

}
