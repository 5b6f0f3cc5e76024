package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that full and busy replicas fit into their containers with the options of the
 * manifests, and that other options get a warning.
 * <p>
 * No process's anonymous and shared memory may exceed 95 % of its container.
 */
@EnabledOnOs(OS.LINUX)
class ContainerVerification {

	private static final Path BASE = Path.of("../../k8s/base/statefulset.yaml");

	private static final int NODE_CORES = 16;

	private static final int REQUEST_THREADS = 200;

	/** So many commands change an entry in each page. */
	private static final int STEPS_FOR_ALL_PAGES = 100;

	private static final int ROUNDS = 2;

	private static final String[] ARGUMENTS = { "--vr.storage.mode=durable",
			"--management.endpoints.web.exposure.include=vr,health",
			"--management.endpoint.health.show-details=always" };

	private final AtomicInteger steps = new AtomicInteger();

	private final AtomicLongArray peakMegabytes = new AtomicLongArray(LocalGroup.MEMBERS);

	/** Whether the writers leave most of two cores to a new replica. */
	private volatile boolean replacing;

	/** The manifests set no CPU limit, so the JVM sees all cores of a large node. */
	@ParameterizedTest
	@CsvSource({ "base, 1024", "overlays/dev, 512" })
	void fullAndBusyReplicasFitTheirContainers(String directory, int megabytes) throws Exception {
		String options = variable(Path.of("../../k8s", directory, "statefulset.yaml"), "JAVA_TOOL_OPTIONS");
		String name = "container-" + megabytes;
		Program program = new Program(RewrittenApplication.class,
				List.of("-XX:MaxRAM=" + megabytes + "m", "-XX:ActiveProcessorCount=" + NODE_CORES,
						"-Xlog:gc:file=target/" + name + "/gc-%p.log"))
			.with(Map.of("JAVA_TOOL_OPTIONS", options, "MALLOC_ARENA_MAX", variable(BASE, "MALLOC_ARENA_MAX")));
		try (LocalGroup group = new LocalGroup(program, name, LocalGroup.MEMBERS, ARGUMENTS);
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			driver.repeat(Duration.ofMillis(100), () -> measure(group));
			while (QuotaVerification.retry(() -> new Browser().get(0, "/add")).status() != ValueWriter.STATE_FULL) {
				group.process(0).checkAlive();
			}
			for (int thread = 0; thread < REQUEST_THREADS * LocalGroup.MEMBERS; thread++) {
				int replica = thread % LocalGroup.MEMBERS;
				driver.repeat(Duration.ZERO,
						(thread < LocalGroup.MEMBERS) ? () -> rewrite(replica) : () -> get(replica, "/busy"));
			}
			awaitRewrite(driver);
			replaceReplica(group, driver);
			awaitRewrite(driver);
			driver.finishLoad();
			System.out.printf("Anonymous and shared memory of %s: %s%n", name, this.peakMegabytes);
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				assertThat(this.peakMegabytes.get(id)).isBetween(megabytes / 2L, megabytes * 95L / 100);
				assertThat(group.process(id).readLog()).doesNotContain("leaves the JVM too little", "serial collector");
				// In the small heap, the request threads alone bring the application to
				// the limit of this warning
				if (megabytes > 512) {
					assertThat(group.process(id).readLog()).doesNotContain("leaves too little room");
				}
			}
		}
	}

	@Test
	void earlierAdviceAndALargeApplicationGetTheirWarnings() throws Exception {
		Program program = new Program(RewrittenApplication.class,
				List.of("-XX:MaxRAM=512m", "-XX:MaxRAMPercentage=70", "-XX:+UseSerialGC", "-Dballast.megabytes=80"));
		try (LocalGroup group = new LocalGroup(program, "container-warnings", LocalGroup.MEMBERS, ARGUMENTS);
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			assertThat(group.process(0).readLog()).contains("too little of the 512 MB");
			addUntil(driver, 30);
			assertThat(new Browser().get(0, "/actuator/health").body()).contains("heapWarning", "vr.limits.state-size");
			addUntil(driver, 80);
			assertThat(group.process(0).readLog()).containsOnlyOnce("leaves too little room")
				.containsOnlyOnce("serial collector");
		}
	}

	@Test
	void largeApplicationGetsItsWarningWithZgc() throws Exception {
		Program program = new Program(RewrittenApplication.class,
				List.of("-XX:MaxRAM=900m", "-Xmx704m", "-XX:+UseZGC", "-Dballast.megabytes=250"));
		try (LocalGroup group = new LocalGroup(program, "container-zgc-warnings", LocalGroup.MEMBERS, ARGUMENTS);
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			assertThat(group.process(0).readLog()).contains("too little of the 900 MB");
			addUntil(driver, 170);
			assertThat(new Browser().get(0, "/actuator/health").body()).contains("heapWarning", "vr.limits.state-size");
			assertThat(group.process(0).readLog()).containsOnlyOnce("leaves too little room");
		}
	}

	private static void addUntil(GroupDriver driver, long megabytes) throws Exception {
		driver.await("the state has grown", () -> {
			for (int i = 0; i < 10; i++) {
				new Browser().get(0, "/add");
			}
			return GroupDriver.describe(0, "").at("/state/areas/application/sizeBytes").asLong(0) > megabytes << 20;
		});
	}

	private static String variable(Path manifest, String name) throws IOException {
		Matcher value = Pattern.compile("- name: " + name + "\\s+value: (?:>-)?((?:\\s*(?:-[XD]\\S+|\"\\d+\"))+)")
			.matcher(Files.readString(manifest));
		assertThat(value.find()).as("%s sets %s", manifest, name).isTrue();
		return value.group(1).replace("\"", "").replaceAll("\\s+", " ").strip();
	}

	private void rewrite(int replica) {
		Response response = get(replica, "/rewrite");
		if (response.status() == 200) {
			this.steps.accumulateAndGet(Integer.parseInt(response.body()), Math::max);
		}
		if (this.replacing) {
			LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
		}
	}

	private static Response get(int replica, String path) {
		Response response = new Browser().get(replica, path);
		if (response.status() != 200) {
			assertThat(response).matches(Response::isTransientFailure);
			LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
		}
		return response;
	}

	private void awaitRewrite(GroupDriver driver) throws Exception {
		for (int round = 0; round < ROUNDS; round++) {
			int target = this.steps.get() + STEPS_FOR_ALL_PAGES;
			driver.await("the pages have been rewritten", () -> this.steps.get() >= target);
		}
	}

	private void replaceReplica(LocalGroup group, GroupDriver driver) throws Exception {
		int replica = (driver.awaitPrimary() + 1) % LocalGroup.MEMBERS;
		driver.checkAndPause();
		group.process(replica).kill();
		FileSystemUtils.deleteRecursively(group.folder().resolve("data-" + replica));
		this.replacing = true;
		group.restart(replica);
		driver.awaitAllNormal();
		this.replacing = false;
	}

	private void measure(LocalGroup group) {
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			long kilobytes = residentKilobytes(group.process(id).pid());
			this.peakMegabytes.accumulateAndGet(id, kilobytes >> 10, Math::max);
		}
	}

	/** Return the memory that Linux cannot drop. The heap of ZGC is shared memory. */
	private static long residentKilobytes(long pid) {
		try {
			return Files.readAllLines(Path.of("/proc/" + pid + "/status"))
				.stream()
				.filter((line) -> line.startsWith("RssAnon:") || line.startsWith("RssShmem:"))
				.mapToLong((line) -> Long.parseLong(line.split("\\s+")[1]))
				.sum();
		}
		catch (IOException ex) {
			// The process is being replaced. The driver notices any other exit
			return 0;
		}
	}

}
