package dev.viewstamped.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.ValueWriter.Shape;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.internal.transport.KeyStores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Restarts replicas with small heaps, which fetch a state at its quota while clients keep
 * writing.
 * <p>
 * No call may fail, and the primary must not change.
 */
class TransferVerification {

	private static final int WRITERS = 4;

	private final List<String> properties = new ArrayList<>(List.of("--management.endpoints.web.exposure.include=vr"));

	private final List<String> jvmOptions = new ArrayList<>(List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));

	@Test
	void onLoopback() throws Exception {
		restartBackups("transfer", DataSize.ofGigabytes(10));
	}

	@Test
	void withTlsOnASlowLink(@TempDir Path directory) throws Exception {
		Path keys = directory.resolve("keys.p12");
		KeyStores.create("replica", keys);
		for (String store : List.of("keystore", "truststore")) {
			this.properties.add("--spring.ssl.bundle.jks.vr.%s.location=%s".formatted(store, keys));
			this.properties.add("--spring.ssl.bundle.jks.vr.%s.password=%s".formatted(store, KeyStores.PASSWORD));
		}
		this.properties.addAll(List.of("--vr.transport.ssl-bundle=vr", LocalGroup.OWN_PORT));
		// Without the C2 compiler, the JDK encrypts fewer bytes than the link carries
		this.jvmOptions.add("-XX:TieredStopAtLevel=4");
		restartBackups("transfer-tls", DataSize.ofMegabytes(10));
	}

	private void restartBackups(String name, DataSize perSecond) throws Exception {
		try (LocalGroup group = new LocalGroup(new Program(FloodedApplication.class, this.jvmOptions), name,
				LocalGroup.MEMBERS, this.properties.toArray(String[]::new));
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			List<ValueWriter> writers = fill(driver.awaitPrimary());
			// Filling can make a cold primary so slow that it transfers leadership
			driver.await("no replica is slow",
					() -> IntStream.range(0, LocalGroup.MEMBERS)
						.mapToObj(GroupDriver::conditionCode)
						.noneMatch("slow-process"::equals));
			IntStream.range(0, LocalGroup.MEMBERS).forEach((id) -> group.relay().throttle(id, perSecond));
			int primary = driver.awaitPrimary();
			long view = GroupDriver.describe(primary, "").path("view").asLong();
			for (ValueWriter writer : writers) {
				driver.repeat(Duration.ofMillis(20),
						() -> assertThat(writer.overwrite(primary)).returns(200, Response::status));
			}
			for (int backup : List.of((primary + 1) % 3, (primary + 2) % 3)) {
				group.process(backup).kill();
				long start = System.nanoTime();
				group.restart(backup);
				driver.awaitAllNormal();
				System.out.printf("%s: member %d restarted with %s bytes of state in %d ms%n", name, backup,
						GroupDriver.describe(primary, "").at("/state/areas/application/sizeBytes"),
						TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
			}
			driver.finishLoad();
			assertThat(GroupDriver.describe(primary, "").path("view").asLong()).as("view").isEqualTo(view);
			writers.forEach((writer) -> writer.verify((primary + 2) % 3));
		}
	}

	/**
	 * Fill the state to its quota, and return the writers of its small commands.
	 */
	private static List<ValueWriter> fill(int replica) {
		List<ValueWriter> writers = IntStream.range(0, WRITERS)
			.mapToObj((i) -> new ValueWriter("w" + i, new Shape(100, 1000, 10, false), new Random(i)))
			.toList();
		for (int key = 0; key < 20; key++) {
			writers.forEach((writer) -> QuotaVerification.retry(() -> writer.add(replica)));
		}
		ValueWriter bulk = new ValueWriter("bulk", new Shape(100, 1000, 500, false), new Random(0));
		int status;
		do {
			status = QuotaVerification.retry(() -> bulk.add(replica)).status();
		}
		while (status == 200);
		assertThat(status).isEqualTo(ValueWriter.STATE_FULL);
		return writers;
	}

}
