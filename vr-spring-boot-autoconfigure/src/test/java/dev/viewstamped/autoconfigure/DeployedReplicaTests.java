package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.boot.context.OutOfMemoryExit;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.status.NodeReport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.LifecycleProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.mockito.Mockito.mock;

/**
 * Tests what a deployed replica must be told before it forms or joins a group.
 */
class DeployedReplicaTests {

	private static final String TODAY = "vr.bootstrap-date=" + LocalDate.now(ZoneOffset.UTC);

	private static final Path IN_MEMORY = Path.of("/dev/shm");

	@TempDir
	private Path volume;

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					vr.group=shop                                               | VR_MODE=single
					vr.storage.mode=memory vr.discovery.dns=                    | VR_DISCOVERY_DNS=
					vr.storage.mode=memory vr.members=                          | VR_MEMBERS=
					vr.storage.directory=VOLUME/data                            | volume is mounted
					vr.mode=single                                              | VR_STORAGE_MODE=memory
					vr.members=a:1,b:1,c:1 vr.storage.directory=                | VR_STORAGE_DIRECTORY=
					vr.mode=single vr.members=a:1,b:1,c:1                       | also names its peers
					vr.storage.directory=VOLUME/data vr.join=localhost:1        | VR_TRANSPORT_SECRET=
					vr.storage.mode=memory vr.members=localhost:1,localhost:2 vr.member-id=0 | VR_TRANSPORT_SECRET=
					vr.mode=single vr.storage.directory=VOLUME/data vr.bootstrap=first-rollout | VR_BOOTSTRAPDATE=20
					vr.mode=single vr.storage.directory=VOLUME/data vr.bootstrap-date=8.1.2027 | value '8.1.2027': the value is not a date
					""")
	void refusalNamesTheLineAndCreatesNoDirectory(String settings, String remedy) {
		deployed(settings).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.isInstanceOf(StartupException.class)
			.hasMessageContaining(remedy));
		assertThat(this.volume).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.storage.directory=VOLUME", "vr.storage.directory=VOLUME vr.bootstrap-date=2020-01-01",
			"vr.storage.directory=VOLUME vr.bootstrap-date=", "vr.storage.directory=VOLUME vr.bootstrap=never TODAY",
			"vr.storage.mode=memory vr.restore.from=VOLUME/old.vrbackup" })
	void emptyInstanceWaitsWithoutPermission(String settings) throws IOException {
		assumeThat(Files.getFileStore(this.volume).type()).isNotIn("tmpfs", "overlay");
		deployed("vr.mode=single " + settings).run((context) -> Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.untilAsserted(
					() -> assertThat(String.valueOf(report(context).condition())).contains("VR_BOOTSTRAPDATE=20")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.storage.mode=memory", "vr.storage.mode=memory vr.bootstrap-date=2020-01-01" })
	void emptyGroupInMemoryNeedsNoPermission(String settings) {
		deployed("vr.mode=single " + settings).run(DeployedReplicaTests::awaitGroup);
	}

	@Test
	void directoryThatHoldsAGroupNeedsNoSetting() throws IOException {
		assumeThat(Files.getFileStore(this.volume).type()).isNotIn("tmpfs", "overlay");
		deployed("vr.mode=single vr.storage.directory=VOLUME TODAY").run(DeployedReplicaTests::awaitGroup);
		deployed("vr.storage.directory=VOLUME").run(DeployedReplicaTests::awaitGroup);
	}

	@Test
	void directoryOutsideAVolumeIsRefused() throws IOException {
		assumeThat(IN_MEMORY).isDirectory();
		assumeThat(Files.getFileStore(IN_MEMORY).type()).isEqualTo("tmpfs");
		Path directory = IN_MEMORY.resolve("vr-" + UUID.randomUUID());
		String settings = "TODAY vr.transport.trusted-network=true vr.storage.directory=" + directory;
		deployed(settings + " vr.mode=single").run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("'tmpfs'", "VR_BOOTSTRAP=auto", "VR_STORAGE_MODE=memory"));
		deployed(settings + " vr.join=localhost:1").run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("'tmpfs'", "VR_BOOTSTRAP=auto")
			.hasMessageNotContaining("memory"));
		assertThat(directory).doesNotExist();
	}

	@Test
	void embeddedReplicasAreNoPeersOnACloudPlatform() {
		String[] settings = { "spring.main.cloud-platform=kubernetes", "vr.development=false",
				"vr.storage.mode=memory" };
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues(settings)
			.withPropertyValues("vr.embedded.replicas=1")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("VR_MODE=single"));
		for (String embedded : List.of("vr.embedded.replicas=3", "vr.embedded.groups=2")) {
			SpringApplicationBuilder application = new SpringApplicationBuilder(Object.class).properties(settings)
				.properties(embedded, "server.port=0");
			assertThatExceptionOfType(StartupException.class).isThrownBy(() -> application.run().close())
				.withMessageContainingAll("own data", "VR_DEVELOPMENT=true");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			vr.storage.mode=memory vr.join=localhost:1                           | true
			vr.storage.mode=memory vr.members=a:1,b:1,c:1 vr.member-id=0         | true
			vr.storage.mode=memory vr.mode=single                                | false
			vr.storage.mode=memory vr.mode=witness vr.join=localhost:1           | false
			vr.mode=client vr.members=localhost:1                                | false
			vr.storage.directory=VOLUME vr.bootstrap=auto vr.join=localhost:1    | false
			""")
	void exitOnOutOfMemoryIsRefusedWhereOneCommandCouldLoseTheState(String settings, boolean refused) {
		deployed(settings + " vr.transport.trusted-network=true vr.transport.port=0 vr.drain.timeout=0s")
			.withBean("lifecycleProcessor", LifecycleProcessor.class, () -> mock(LifecycleProcessor.class))
			.run((context) -> {
				for (String option : List.of("ExitOnOutOfMemoryError", "CrashOnOutOfMemoryError")) {
					Throwable failure = catchThrowable(
							() -> OutOfMemoryExit.checkOptions(context.getBean(ReplicaGroup.class), option::equals));
					if (refused) {
						assertThat(failure).hasMessageContaining("_JAVA_OPTIONS=-XX:-" + option);
					}
					else {
						assertThat(failure).isNull();
					}
				}
			});
	}

	private ApplicationContextRunner deployed(String settings) {
		return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues("vr.development=false")
			.withPropertyValues(Stream.of(settings.split(" "))
				.map((it) -> it.replace("VOLUME", this.volume.toString()).replace("TODAY", TODAY))
				.toArray(String[]::new));
	}

	private static void awaitGroup(ApplicationContext context) {
		Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> report(context).isAvailable());
	}

	private static NodeReport report(ApplicationContext context) {
		return context.getBean(ReplicaGroup.class).node().report();
	}

}
