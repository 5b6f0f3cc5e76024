package dev.viewstamped.faults;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.FaultyDisk;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.runtime.HeapBudget;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Fills three replicas with small heaps to the default quota, and rewrites every entry
 * during each kind of work that keeps old pages.
 * <p>
 * No process may run out of memory, every read must see one moment or be ended, the
 * digests must agree, and no primary may step down as stalled.
 * {@code -Dcapacity.only=256-G1-durable} selects a case. Needs {@code cc}.
 */
class CapacityVerification {

	/** The bound of 3.5 quotas, less what is reserved for the next state. */
	private static final double FULL_DIRECTORY_QUOTAS = 2.25;

	private static final int WRITERS = 4;

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	/** The number of the latest acknowledged command that has rewritten entries. */
	private final AtomicInteger steps = new AtomicInteger();

	private final long startNanos = System.nanoTime();

	/** The replica that must get no requests, because it may be frozen. */
	private volatile int avoided = -1;

	/**
	 * Whether the writers leave most of the CPU to other work, which shortens the run.
	 */
	private volatile boolean relaxed;

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "Serial, true, 256", "G1, true, 256", "Serial, false, 256", "G1, false, 256", "G1, true, 128",
			"Serial, false, 128" })
	void noReplicaRunsOutOfMemory(String collector, boolean durable, long heapMegabytes) throws Exception {
		String name = "capacity-" + heapMegabytes + "-" + collector + (durable ? "-durable" : "-memory");
		assumeTrue(name.contains(System.getProperty("capacity.only", "")));
		FaultyDisk disk = new FaultyDisk(this.folder.resolve("data"));
		Program program = new Program(RewrittenApplication.class,
				List.of("-Xmx" + heapMegabytes + "m", "-XX:+Use" + collector + "GC", "-XX:+ExitOnOutOfMemoryError",
						"-Xlog:gc:file=target/" + name + "/gc-%p.log"))
			.with(disk.environment());
		Path backup = this.folder.resolve("state.vrbackup");
		try (LocalGroup group = new LocalGroup(program, name, LocalGroup.MEMBERS, arguments(durable, "first"))) {
			try (GroupDriver driver = new GroupDriver(group)) {
				fill(driver, new HeapBudget((heapMegabytes << 20) / 100 * 96).stateBytes());
				startWriters(driver);
				backUpBesideSlowReads(driver, backup);
				replaceReplica(group, driver);
				interruptFetches(group, driver);
				finish(driver);
			}
			if (durable) {
				restartWithLongestJournal(group, disk);
			}
			restore(group, arguments(durable, "restored", "--vr.restore.from=" + backup));
			if (durable) {
				restore(group, arguments(true, "copied", "--vr.restore.from=" + this.folder.resolve("copy-${name}")));
			}
		}
	}

	private String[] arguments(boolean durable, String directory, String... more) {
		return Stream.concat(Stream.of(more),
				Stream.of(
						durable ? "--vr.storage.directory=%s/data/%s-${name}".formatted(this.folder, directory)
								: "--vr.storage.mode=memory",
						"--management.endpoints.web.exposure.include=vr,metrics",
						"--management.endpoint.vr.access=unrestricted"))
			.toArray(String[]::new);
	}

	private void fill(GroupDriver driver, long minBytes) throws Exception {
		driver.awaitAllNormal();
		int status;
		do {
			status = QuotaVerification.retry(() -> new Browser().get(0, "/add")).status();
		}
		while (status == 200);
		assertThat(status).isEqualTo(ValueWriter.STATE_FULL);
		long bytes = GroupDriver.describe(0, "").at("/state/areas/application/sizeBytes").asLong();
		assertThat(bytes).isGreaterThan(minBytes);
		print("filled with " + (bytes >> 20) + " MB");
	}

	private void startWriters(GroupDriver driver) {
		this.relaxed = false;
		for (int i = 0; i < WRITERS; i++) {
			driver.repeat(Duration.ZERO, () -> {
				int replica = ThreadLocalRandom.current().nextInt(LocalGroup.MEMBERS);
				if (replica == this.avoided) {
					return;
				}
				Response response = new Browser().get(replica, "/rewrite");
				if (response.status() == 200) {
					this.steps.accumulateAndGet(Integer.parseInt(response.body()), Math::max);
					LockSupport.parkNanos(this.relaxed ? Duration.ofMillis(400).toNanos() : 0);
				}
				else {
					assertThat(response).matches(Response::isTransientFailure);
					LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
				}
			});
		}
	}

	/** Each read starts once all pages have changed, so that they share none. */
	private void backUpBesideSlowReads(GroupDriver driver, Path file) throws Exception {
		int replica = driver.awaitPrimary();
		HttpResponse<InputStream> backup = this.http
			.send(HttpRequest.newBuilder(LocalGroup.uri(replica, "/actuator/vr/backup"))
				.POST(HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.ofInputStream());
		assertThat(backup.statusCode()).isEqualTo(200);
		List<CompletableFuture<HttpResponse<String>>> reads = new ArrayList<>();
		try (InputStream in = backup.body(); OutputStream out = Files.newOutputStream(file)) {
			for (int i = 0; i < 5; i++) {
				reads.add(beginSlowRead(driver, replica, i));
				awaitRewrite(driver, (i < 4) ? 0.15 : 1);
				out.write(in.readNBytes(4 << 20));
			}
			print("old pages: " + new Browser().get(replica, "/actuator/metrics/vr.state.old.file")
				.body()
				.replaceAll(".*\"value\":([^}]*).*", "$1 bytes in the file"));
			this.relaxed = true;
			in.transferTo(out);
		}
		BackupFiles.verify(file);
		new Browser().get(replica, "/release");
		List<HttpResponse<String>> results = reads.stream().map(CompletableFuture::join).toList();
		assertThat(results).filteredOn((read) -> read.statusCode() != 200)
			.extracting(HttpResponse::body)
			.allMatch((body) -> body.contains("The read was ended"));
		print("backed up beside reads with the statuses " + results.stream().map(HttpResponse::statusCode).toList());
	}

	/**
	 * Send a slow read until it has begun. A replica that waits for its sweeps hands over
	 * and may lag, and a read then times out before it has a snapshot.
	 */
	private CompletableFuture<HttpResponse<String>> beginSlowRead(GroupDriver driver, int replica, int earlierReads)
			throws Exception {
		this.relaxed = true;
		HttpRequest request = HttpRequest.newBuilder(LocalGroup.uri(replica, "/verify?slow=true")).build();
		AtomicReference<CompletableFuture<HttpResponse<String>>> read = new AtomicReference<>();
		driver.await("the read has begun", () -> {
			if (read.get() == null || read.get().isDone()) {
				read.set(this.http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
			}
			return new Browser().get(replica, "/slow-reads").body().equals(Integer.toString(earlierReads + 1));
		});
		return Objects.requireNonNull(read.get());
	}

	private void replaceReplica(LocalGroup group, GroupDriver driver) throws Exception {
		int replica = (driver.awaitPrimary() + 1) % LocalGroup.MEMBERS;
		assertNeverStalled(replica);
		group.process(replica).kill();
		FileSystemUtils.deleteRecursively(this.folder.resolve("data/first-" + replica));
		group.relay().throttle(replica, DataSize.ofMegabytes(20));
		this.avoided = replica;
		group.restart(replica);
		driver.await("the transfer runs", () -> progress(replica) > 0);
		awaitRewrite(driver, 1);
		group.relay().throttle(replica, DataSize.ofGigabytes(10));
		awaitCaughtUp(driver, replica);
		print("replaced member " + replica);
	}

	/** Freeze a backup until its source has dropped the checkpoint that it fetches. */
	private void interruptFetches(LocalGroup group, GroupDriver driver) throws Exception {
		int replica = (driver.awaitPrimary() + 1) % LocalGroup.MEMBERS;
		this.avoided = replica;
		awaitRewrite(driver, 0.05);
		group.relay().throttle(replica, DataSize.ofMegabytes(50));
		for (int i = 0; i <= 5; i++) {
			long interrupted = GroupDriver.describe(replica, "").at("/transfer/opNumber").asLong(0);
			freezeDuringRewrite(group, driver, replica, 0.4);
			driver.await("half of a new checkpoint has arrived", () -> {
				if (hasCaughtUp(replica)) {
					// The log was enough, or the transfer ended between two polls
					freezeDuringRewrite(group, driver, replica, 1);
				}
				JsonNode transfer = GroupDriver.describe(replica, "").path("transfer");
				return transfer.path("opNumber").asLong(0) > interrupted && transfer.path("percent").asDouble(0) > 50;
			});
		}
		group.relay().throttle(replica, DataSize.ofGigabytes(10));
		awaitCaughtUp(driver, replica);
		print("member " + replica + " caught up after five interruptions");
	}

	private void freezeDuringRewrite(LocalGroup group, GroupDriver driver, int replica, double part) throws Exception {
		group.process(replica).signal("STOP");
		long resumeNanos = System.nanoTime() + Duration.ofSeconds(5).toNanos();
		awaitRewrite(driver, part);
		driver.await("the source gives up", () -> System.nanoTime() > resumeNanos);
		group.process(replica).signal("CONT");
		this.relaxed = true;
	}

	/**
	 * Without checkpoint files, the journals grow until their bound stops the writes. A
	 * primary whose journal is full long before the others rightly steps down.
	 */
	private void restartWithLongestJournal(LocalGroup group, FaultyDisk disk) throws Exception {
		try (GroupDriver driver = new GroupDriver(group)) {
			disk.hangCheckpoints();
			startWriters(driver);
			long quotaBytes = GroupDriver.describe(0, "").at("/state/quotaBytes").asLong();
			driver.await("the directories of a majority are full",
					() -> IntStream.range(0, LocalGroup.MEMBERS)
						.filter((id) -> directoryBytes(id) > FULL_DIRECTORY_QUOTAS * quotaBytes)
						.count() > LocalGroup.MEMBERS / 2);
			driver.await("the last segments are written", () -> {
				int before = this.steps.get();
				Thread.sleep(4000);
				return before == this.steps.get();
			});
			print("journal: " + GroupDriver.describe(0, "").path("journal"));
			ChildProcess.killTogether(group.processes());
			driver.finishLoad();
			disk.heal();
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				FileSystemUtils.copyRecursively(this.folder.resolve("data/first-0"), this.folder.resolve("copy-" + id));
			}
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				group.restart(id);
			}
			finish(driver);
			print("restarted");
		}
	}

	private long directoryBytes(int id) {
		return Stream.of(this.folder.resolve("data/first-" + id).toFile().listFiles()).mapToLong(File::length).sum();
	}

	private void restore(LocalGroup group, String[] arguments) throws Exception {
		ChildProcess.killTogether(group.processes());
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			group.restart(id, arguments);
		}
		try (GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			this.steps.set(verify(0));
			startWriters(driver);
			awaitRewrite(driver, 1);
			finish(driver);
			print("restored");
		}
	}

	private void finish(GroupDriver driver) throws Exception {
		driver.finishLoad();
		driver.awaitAllNormal();
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			assertNeverStalled(id);
			assertThat(verify(id)).as("commands at member %d", id).isGreaterThanOrEqualTo(this.steps.get());
		}
		driver.await("the digests agree", () -> Stream.of(0, 1, 2).map(this::digest).distinct().count() == 1);
	}

	private static void assertNeverStalled(int replica) {
		JsonNode timeline = GroupDriver.describe(replica, "/timeline");
		assertThat(timeline.isMissingNode()).isFalse();
		assertThat(timeline.findValuesAsString("reason")).as("%s", timeline).doesNotContain("stalled");
	}

	/** Return the digest of a replica's current state, from the header of a backup. */
	private Digest digest(int replica) {
		Path file = this.folder.resolve("digest-" + replica);
		try {
			Files.deleteIfExists(file);
			this.http
				.sendAsync(HttpRequest.newBuilder(LocalGroup.uri(replica, "/actuator/vr/backup"))
					.POST(HttpRequest.BodyPublishers.noBody())
					.build(), HttpResponse.BodyHandlers.ofFile(file))
				.join();
			return BackupFiles.readHeader(file, 0).digest();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static int verify(int replica) {
		Response response = QuotaVerification.retry(() -> new Browser().get(replica, "/verify?slow=false"));
		assertThat(response.status()).as(response.body()).isEqualTo(200);
		return Integer.parseInt(response.body());
	}

	private static double progress(int replica) {
		return GroupDriver.describe(replica, "").at("/transfer/percent").asDouble(0);
	}

	private void awaitCaughtUp(GroupDriver driver, int replica) throws Exception {
		driver.await("member " + replica + " has caught up", () -> hasCaughtUp(replica));
		this.avoided = -1;
	}

	private static boolean hasCaughtUp(int replica) {
		long committed = GroupDriver.describe((replica + 1) % LocalGroup.MEMBERS, "")
			.path("commitNumber")
			.asLong(Long.MAX_VALUE);
		JsonNode own = GroupDriver.describe(replica, "");
		return own.path("status").asString("").equals("normal") && own.path("commitNumber").asLong(0) >= committed - 50;
	}

	private void awaitRewrite(GroupDriver driver, double part) throws Exception {
		this.relaxed = false;
		double target = this.steps.get() + part * RewrittenApplication.STRIPES;
		driver.await("the entries have been rewritten", () -> this.steps.get() >= target);
	}

	private void print(String text) {
		System.out.printf("%3d s, %4.1f rewrites, view %s: %s%n",
				Duration.ofNanos(System.nanoTime() - this.startNanos).toSeconds(),
				(double) this.steps.get() / RewrittenApplication.STRIPES, GroupDriver.describe(0, "").path("view"),
				text);
	}

}
