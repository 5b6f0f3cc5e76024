package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.FaultyDisk;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.util.DigestUtils;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a durable group of three processes on disks that fail, hang or lose their files.
 * Each case ends with a restart of all members, and reads every acknowledged write.
 * <p>
 * The faults come from {@code faulty-disk.c}, which is built with {@code cc} and
 * preloaded. The logs are in {@code target/disks}.
 */
class DiskFaultVerification extends AbstractRegisterVerification {

	private static final int MEMBERS = 3;

	private static final Duration NOTICE = Duration.ofSeconds(10);

	/** The first key of the writer, above those of {@link #fill}. */
	private static final int FIRST_KEY = 1_000_000;

	private final List<FaultyDisk> disks = new ArrayList<>();

	private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();

	private final AtomicInteger nextKey = new AtomicInteger(FIRST_KEY);

	private volatile boolean writing;

	private final List<Future<?>> writers = new ArrayList<>();

	private String groupId = "";

	@BeforeEach
	void startGroup() throws Exception {
		for (int id = 0; id < MEMBERS; id++) {
			this.disks.add(new FaultyDisk(directory(id)));
		}
		startAll();
		this.groupId = GroupDriver.describe(0, "").path("groupId").asString();
	}

	@Test
	void readErrorFailsTheStartAndChangesNothing() throws Exception {
		writeCheckpoints();
		startWriting(0);
		awaitWrites();
		killAll();
		for (List<String> files : List.of(List.of("journal-", "journal-", "journal-"),
				List.of("superblock", "synced", "checkpoint-"))) {
			List<Map<String, String>> before = new ArrayList<>();
			for (int id = 0; id < MEMBERS; id++) {
				before.add(contents(id));
				this.disks.get(id).failRead(lastFile(id, files.get(id)).getFileName().toString());
				Files.delete(this.folder.resolve("process-" + id + ".log"));
				start(id);
			}
			for (int id = 0; id < MEMBERS; id++) {
				ChildProcess process = Objects.requireNonNull(this.processes.remove(id));
				assertThat(process.awaitExit(Program.EXIT_TIMEOUT)).isNotZero();
				assertThat(process.readLog()).contains("APPLICATION FAILED TO START", "cannot be read",
						"Input/output error");
				assertThat(contents(id)).isEqualTo(before.get(id));
			}
		}
		assertNothingIsLost();
	}

	@Test
	void groupResumesAfterAllDisksHaveHung() throws Exception {
		startWriting(0);
		awaitWrites();
		for (FaultyDisk disk : this.disks) {
			disk.hang();
		}
		Thread.sleep(35_000);
		for (int id = 0; id < MEMBERS; id++) {
			assertThat(GroupDriver.conditionCode(id)).isEqualTo("slow-disk");
			assertThat(liveness(id)).isEqualTo(200);
			this.disks.get(id).heal();
		}
		System.out.println("Writes resumed after " + awaitWrites().toMillis() + " ms");
		assertNothingIsLost();
	}

	@Test
	void viewStaysAndReadsAreAnsweredWhileDisksHang() throws Exception {
		int primary = primary();
		long view = GroupDriver.describe(primary, "").path("view").asLong();
		IntStream.range(0, 4 * MEMBERS).forEach((writer) -> startWriting(writer % MEMBERS));
		for (int hanging : List.of(MEMBERS, MEMBERS - 1)) {
			awaitWrites();
			// The primary's disk is the last to hang, if it does
			for (int i = 1; i <= hanging; i++) {
				this.disks.get((primary + i) % MEMBERS).hang();
			}
			readAtEachMemberFor(Duration.ofSeconds(10));
			assertThat(GroupDriver.describe(primary, "").at("/writeLimit/cause").asString()).isEqualTo("disk");
			for (FaultyDisk disk : this.disks) {
				disk.heal();
			}
			await("all members are healthy", () -> toleratesNow(primary) == 1);
			awaitWrites();
			assertThat(GroupDriver.describe(primary, "").path("view").asLong()).isEqualTo(view);
		}
		assertThat(log(primary)).contains("holds writes back (disk)");
		assertNothingIsLost();
	}

	/** Send linearizable reads without retries. Each must see all acknowledged writes. */
	private void readAtEachMemberFor(Duration time) {
		long endNanos = System.nanoTime() + time.toNanos();
		long longestNanos = 0;
		int reads = 0;
		for (long startNanos = System.nanoTime(); startNanos < endNanos; startNanos = System.nanoTime()) {
			int expected = this.acknowledged.size();
			Browser.Response response = new Browser().get(reads++ % MEMBERS,
					"/entries?from=%d&to=%d".formatted(FIRST_KEY, this.nextKey.get()));
			assertThat(response.status()).as(response.body()).isEqualTo(200);
			assertThat(Integer.parseInt(response.body())).isGreaterThanOrEqualTo(expected);
			longestNanos = Math.max(longestNanos, System.nanoTime() - startNanos);
		}
		System.out.printf("%d reads were answered, the slowest in %d ms%n", reads, longestNanos / 1_000_000);
	}

	@Test
	void drainWaitsForTheBackupWhoseDiskHangs() throws Exception {
		int primary = primary();
		int hanging = (primary + 1) % MEMBERS;
		int stopping = (primary + 2) % MEMBERS;
		this.disks.get(hanging).hang();
		notices("the idle group tolerates no failure", () -> toleratesNow(stopping) == 0 && toleratesNow(primary) == 0);
		assertThat(GroupDriver.conditionCode(hanging)).isEqualTo("slow-disk");
		startWriting(primary);
		ChildProcess process = Objects.requireNonNull(this.processes.remove(stopping));
		try {
			process.signal("TERM");
			await("the drain names the disk",
					() -> process.readLog().contains("member " + hanging + ", because of its disk"));
			Thread.sleep(3000);
			awaitWrites();
			process.checkAlive();
			this.disks.get(hanging).heal();
			process.awaitExit(Program.EXIT_TIMEOUT);
			assertThat(process.readLog()).contains("the other members no longer need it");
		}
		finally {
			process.kill();
		}
		awaitWrites();
		assertNothingIsLost();
	}

	@Test
	void slowSyncsAreNamedAndABacklogBeyondTheHeapIsDropped() throws Exception {
		int primary = primary();
		int slow = (primary + 1) % MEMBERS;
		startWriting(primary);
		this.disks.get(slow).slowDown();
		notices("the log names the disk", () -> log(slow).contains("slow-disk: The disk of vr.storage.directory"));
		for (int i = 0; i < 20; i++) {
			assertThat(toleratesNow(primary)).isZero();
			Thread.sleep(300);
		}

		this.disks.get(slow).hang();
		for (int i = 0; i < 1500; i++) {
			churn(primary);
		}
		this.disks.get(slow).heal();
		await("the state is written", () -> log(slow).contains("because too many entries were waiting"));
		await("the member counts again", () -> toleratesNow(primary) == 1);
		assertNothingIsLost();
	}

	@Test
	void failedSyncBreaksLiveness() throws Exception {
		int primary = primary();
		startWriting((primary + 1) % MEMBERS);
		this.disks.get(primary).failSync();
		notices("liveness fails", () -> liveness(primary) == 503);
		assertThat(GroupDriver.conditionCode(primary)).isEqualTo("storage-error");
		awaitWrites();
		assertNothingIsLost();
	}

	@Test
	void deletedDirectoriesAreWrittenAgain() throws Exception {
		writeCheckpoints();
		startWriting(0);
		awaitWrites();
		deleteDirectories(1);
		awaitWrites();
		stopWriting();
		deleteDirectories(2);
		assertNothingIsLost();
		assertHas(0, 0, ENTRIES_PER_COMMAND);
	}

	@Test
	void damageThatACheckpointCoversCostsNothing() throws Exception {
		writeCheckpoints();
		startWriting(0);
		awaitWrites();
		killAll();
		for (int id = 0; id < MEMBERS; id++) {
			try (FileChannel journal = FileChannel.open(directory(id).resolve("journal-1"), StandardOpenOption.WRITE)) {
				journal.write(ByteBuffer.allocate(4096), 4096L * id);
			}
		}
		assertNothingIsLost();
		for (int id = 0; id < MEMBERS; id++) {
			assertThat(log(id)).contains("'journal-1' is damaged", "Nothing is lost");
		}
	}

	private void deleteDirectories(int round) throws Exception {
		for (int id = 0; id < MEMBERS; id++) {
			// Moved first, because a deletion would race with the new files
			FileSystemUtils.deleteRecursively(Files.move(directory(id), this.folder.resolve("deleted")));
		}
		for (int id = 0; id < MEMBERS; id++) {
			int member = id;
			notices("the state is written again",
					() -> StringUtils.countOccurrencesOf(log(member), "again, because files were lost") >= round);
			assertThat(log(id)).contains("has lost files while in use");
		}
	}

	private void writeCheckpoints() {
		fill(ENTRIES_PER_COMMAND);
		await("each member has a checkpoint file", () -> {
			churn(0);
			return IntStream.range(0, MEMBERS)
				.allMatch((id) -> GroupDriver.describe(id, "").at("/journal/checkpointNumber").asLong(0) > 0);
		});
	}

	/** Add 200 KB to the log. */
	private static void churn(int id) {
		assertThat(QuotaVerification.retry(() -> send(id, "/churn?bytes=200000")).status()).isEqualTo(200);
	}

	private void startWriting(int id) {
		this.writing = true;
		this.writers.add(this.threads.submit(() -> {
			while (this.writing) {
				int key = this.nextKey.getAndIncrement();
				if (send(id, "/entries?from=%d&to=%d".formatted(key, key + 1)).status() == 200) {
					this.acknowledged.add(key);
				}
				Thread.sleep(10);
			}
			return null;
		}));
	}

	private void stopWriting() throws Exception {
		this.writing = false;
		for (Future<?> writer : this.writers) {
			writer.get();
		}
	}

	private Duration awaitWrites() {
		long startNanos = System.nanoTime();
		int before = this.acknowledged.size();
		await("writes are acknowledged", () -> this.acknowledged.size() > before + 10);
		return Duration.ofNanos(System.nanoTime() - startNanos);
	}

	private void assertNothingIsLost() throws Exception {
		killAll();
		startAll();
		assertThat(GroupDriver.describe(0, "").path("groupId").asString()).isEqualTo(this.groupId);
		assertThat(this.acknowledged).isNotEmpty();
		for (int key : this.acknowledged) {
			assertHas(key % MEMBERS, key, key + 1);
		}
		System.out.println("All " + this.acknowledged.size() + " acknowledged writes are there");
	}

	private void killAll() throws Exception {
		IntStream.range(0, MEMBERS).forEach(this::kill);
		stopWriting();
	}

	private void startAll() throws Exception {
		for (int id = 0; id < MEMBERS; id++) {
			start(id);
		}
		await("all members are healthy", () -> IntStream.range(0, MEMBERS).allMatch((id) -> toleratesNow(id) == 1));
	}

	private void start(int id) throws IOException {
		start(StarterPrograms.of(RegisterApplication.class, "256m").with(this.disks.get(id).environment()), id,
				List.of("--vr.storage.mode=durable",
						"--vr.members=" + String.join(",", addresses(IntStream.range(0, MEMBERS))),
						"--vr.checkpoint.interval=10", "--vr.drain.timeout=60s",
						"--management.endpoint.health.probes.enabled=true"));
	}

	private void notices(String what, Callable<Boolean> condition) {
		long startNanos = System.nanoTime();
		await(what, condition);
		Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
		System.out.println("After " + time.toMillis() + " ms, " + what);
		assertThat(time).as("time until " + what).isLessThan(NOTICE);
	}

	private static int toleratesNow(int id) {
		return GroupDriver.describe(id, "").at("/quorum/toleratesNow/anyMembers").asInt(-1);
	}

	private static int liveness(int id) {
		return new Browser().get(id, "/actuator/health/liveness").status();
	}

	private String log(int id) throws IOException {
		return process(id).readLog();
	}

	private Path lastFile(int id, String prefix) throws IOException {
		try (Stream<Path> files = Files.list(directory(id))) {
			return files.filter((file) -> file.getFileName().toString().startsWith(prefix))
				.max(Comparator.naturalOrder())
				.orElseThrow();
		}
	}

	private Map<String, String> contents(int id) throws IOException {
		Map<String, String> digests = new TreeMap<>();
		try (Stream<Path> files = Files.list(directory(id))) {
			for (Path file : files.toList()) {
				digests.put(file.getFileName().toString(), DigestUtils.md5DigestAsHex(Files.readAllBytes(file)));
			}
		}
		return digests;
	}

	@Override
	String logDirectory() {
		return "disks";
	}

}
