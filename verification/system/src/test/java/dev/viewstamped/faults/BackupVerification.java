package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Backs up groups of processes, destroys them, and restores them.
 * <p>
 * No command may fail during a backup, a restore must have every command that was
 * acknowledged before it, and revisions and fencing tokens must only rise.
 * {@code -Dbackup.entries} sets the number of entries. The logs are in
 * {@code target/backup}.
 */
class BackupVerification extends AbstractRegisterVerification {

	private static final int ENTRIES = Integer.getInteger("backup.entries", 1_000_000);

	private static final int WRITERS = 4;

	private static final int KEYS_PER_WRITER = 100_000_000;

	/** The ID of the client, which follows those of the largest group. */
	private static final int CLIENT = 5;

	@Test
	void groupOfAnotherSizeServesABackupThatWasTakenUnderLoad() throws Exception {
		startGroup(3, "memory");
		start(CLIENT, 3, "--vr.mode=client");
		awaitNormal(3);
		fill(ENTRIES);
		RetryingClient.get(CLIENT, "/entries?from=0&to=1", Long.class);
		post(CLIENT, "/locks/before?lease=PT1H");
		Path file = this.folder.resolve("group.vrbackup");
		int[] acknowledged = backUpUnderLoad(file);
		post(CLIENT, "/locks/plain");
		long token = post(CLIENT, "/locks/after?lease=PT1H");
		long revision = post(CLIENT, "/entries?from=-1&to=0");
		for (int size : new int[] { 5, 1 }) {
			destroyGroup();
			long startNanos = System.nanoTime();
			startGroup(size, (size > 1) ? "durable" : "memory", "--vr.restore.from=" + file);
			await("the group acknowledges a command", () -> send(0, "/entries?from=-2&to=-1").status() == 200);
			Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
			System.out.printf("A group of %d serves %.1f s after its processes were started%n", size,
					time.toMillis() / 1e3);
			awaitNormal(size);
			for (int id = 0; id < size; id++) {
				assertHas(id, 0, ENTRIES);
				for (int writer = 0; writer < WRITERS; writer++) {
					assertHas(id, firstKey(writer), firstKey(writer) + acknowledged[writer]);
				}
				assertThat(count(id, -1, 0)).as("entries from after the backup").isZero();
			}
			for (String lock : List.of("before", "plain", "after")) {
				await("the client is told that it lost '" + lock + "'",
						() -> RetryingClient.get(CLIENT, "/locks/" + lock + "/lost", Boolean.class));
			}
			long nextToken = post(0, "/locks/after");
			assertThat(nextToken).as("fencing token").isGreaterThan(token);
			token = nextToken;
			await("the client reaches the new group", () -> send(CLIENT, "/entries?from=-2&to=-1").status() == 200);
			long nextRevision = post(CLIENT, "/entries?from=-1&to=0");
			assertThat(nextRevision).as("revision").isGreaterThan(revision);
			revision = nextRevision;
		}
	}

	/**
	 * Take a backup while writers run, none of whose commands may fail.
	 * @return how many commands of each writer were acknowledged before the backup began
	 */
	private int[] backUpUnderLoad(Path file) throws Exception {
		AtomicBoolean running = new AtomicBoolean(true);
		AtomicIntegerArray written = new AtomicIntegerArray(WRITERS);
		List<Future<?>> writers = IntStream.range(0, WRITERS)
			.<Future<?>>mapToObj((writer) -> this.threads.submit(() -> {
				while (running.get()) {
					int key = firstKey(writer) + written.get(writer);
					post(writer % 3, "/entries?from=%d&to=%d".formatted(key, key + 1));
					written.incrementAndGet(writer);
				}
			}))
			.toList();
		await("the writers are running", () -> written.get(0) >= 200 || writers.stream().anyMatch(Future::isDone));
		int[] acknowledged = IntStream.range(0, WRITERS).map(written::get).toArray();
		long startNanos = System.nanoTime();
		assertThat(backUp(1, "", file)).isEqualTo(200);
		int during = IntStream.range(0, WRITERS).map((writer) -> written.get(writer) - acknowledged[writer]).sum();
		System.out.printf("%d entries: the backup has %d bytes and took %d ms, in which %d commands succeeded%n",
				ENTRIES, Files.size(file), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), during);
		running.set(false);
		for (Future<?> writer : writers) {
			writer.get();
		}
		return acknowledged;
	}

	private static int firstKey(int writer) {
		return (writer + 1) * KEYS_PER_WRITER;
	}

	@Test
	void wrongFileAtOneFounderFormsNoGroup() throws Exception {
		startGroup(1, "memory");
		awaitNormal(1);
		Path earlier = this.folder.resolve("earlier.vrbackup");
		Path right = this.folder.resolve("right.vrbackup");
		assertThat(backUp(0, "", earlier)).isEqualTo(200);
		fill(ENTRIES_PER_QUERY);
		assertThat(backUp(0, "", right)).isEqualTo(200);
		destroyGroup();
		Path third = this.folder.resolve("third.vrbackup");
		for (int id = 0; id < 3; id++) {
			start(id, 3, "--vr.storage.mode=durable", "--vr.restore.from=" + ((id == 2) ? third : right));
		}
		awaitRefusal("Member 2 cannot use its backup", "The file does not exist");
		byte[] bytes = Files.readAllBytes(right);
		Files.write(third, Arrays.copyOf(bytes, bytes.length / 2));
		awaitRefusal("Member 2 cannot use its backup",
				"it has %d of %d bytes".formatted(bytes.length / 2, bytes.length));
		bytes[bytes.length / 2] ^= 1;
		Files.write(third, bytes);
		awaitRefusal("Member 2 cannot use its backup", "The backup is damaged");
		Files.copy(earlier, third, StandardCopyOption.REPLACE_EXISTING);
		awaitRefusal("The backups differ", "member 2 has op");
		Files.copy(right, third, StandardCopyOption.REPLACE_EXISTING);
		awaitNormal(3);
		assertHas(2, 0, ENTRIES_PER_QUERY);
	}

	private void awaitRefusal(String... phrases) throws Exception {
		for (int id = 0; id < 3; id++) {
			int member = id;
			await("member " + id + " reports " + List.of(phrases), () -> {
				JsonNode replica = GroupDriver.describe(member, "");
				assertThat(replica.path("status").asString("recovering")).isEqualTo("recovering");
				return Stream.of(phrases).allMatch(replica.at("/condition/message").asString("")::contains);
			});
		}
		System.out.println(GroupDriver.describe(0, "").path("condition"));
	}

	@ParameterizedTest(name = "lostMajority_{0}")
	@ValueSource(strings = { "memory", "durable" })
	void lostMajorityIsRestoredFromOneSurvivor(String storage) throws Exception {
		startGroup(3, storage);
		awaitNormal(3);
		fill(ENTRIES_PER_QUERY);
		long revision = post(2, "/entries?from=-1&to=0");
		assertHas(2, -1, ENTRIES_PER_QUERY);
		destroy(0);
		destroy(1);
		start(0, 3, "--vr.storage.mode=" + storage);
		start(1, 3, "--vr.storage.mode=" + storage);
		await("the survivor reports the loss",
				() -> GroupDriver.describe(2, "").at("/condition/code").asString("").equals("state-lost"));
		Path file = this.folder.resolve("survivor.vrbackup");
		assertThat(backUp(2, "", this.folder.resolve("refusal.json"))).as("status without a quorum").isEqualTo(503);
		assertThat(backUp(2, "?consistency=stale", file)).isEqualTo(200);
		destroyGroup();
		startGroup(3, storage, "--vr.restore.from=" + file);
		awaitNormal(3);
		assertThat(post(0, "/entries?from=-2&to=-1")).as("revision").isGreaterThan(revision);
		// Members that find a group or have a directory ignore the property
		for (int id : storage.equals("durable") ? List.of(0, 1, 2) : List.of(0)) {
			kill(id);
		}
		for (int id = 0; id < 3; id++) {
			if (!this.processes.containsKey(id)) {
				start(id, 3, "--vr.storage.mode=" + storage, "--vr.restore.from=" + file);
			}
		}
		awaitNormal(3);
		for (int id = 0; id < 3; id++) {
			assertHas(id, -2, ENTRIES_PER_QUERY);
		}
	}

	@Test
	void fencingTokensRiseWhenAGroupInMemoryIsFormedAgain() throws Exception {
		Set<String> groupIds = new HashSet<>();
		long token = 0;
		for (int formation = 0; formation < 4; formation++) {
			startGroup(3, "memory");
			awaitNormal(3);
			assertThat(groupIds.add(GroupDriver.describe(0, "").path("groupId").asString())).as("a new group").isTrue();
			for (int id = 0; id < 3; id++) {
				long next = post(id, "/locks/lock-" + id);
				assertThat(next).as("fencing token").isGreaterThan(token);
				token = next;
			}
			destroyGroup();
		}
	}

	private void destroyGroup() throws IOException {
		for (int id = 0; id < CLIENT; id++) {
			destroy(id);
		}
	}

	@Override
	String logDirectory() {
		return "backup";
	}

}
