package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes the majority from a group of three processes, and continues with a survivor.
 * <p>
 * Every acknowledged write is checked. After the recovery, no lock may be granted for one
 * lease, and fencing tokens must rise. The logs are in {@code target/recovery}.
 */
class ForcedRecoveryVerification extends AbstractRegisterVerification {

	private static final int MEMBERS = 3;

	private static final int WRITERS = 12;

	private static final Duration LEASE = Duration.ofSeconds(8);

	private static final Pattern RECOVERY_COMMAND = Pattern.compile("`([^`]+/operator/recovery[^`]*)`");

	/** The op-number of each acknowledged write, by its key. */
	private final Map<Integer, Long> acknowledged = new ConcurrentHashMap<>();

	private final AtomicInteger nextKey = new AtomicInteger();

	private final List<Future<?>> writers = new ArrayList<>();

	private volatile boolean writing;

	private String[] arguments = {};

	@ParameterizedTest(name = "commandOfTheCondition_{0}")
	@ValueSource(strings = { "memory", "durable" })
	void commandOfTheConditionKeepsTheWholeLog(String storage) throws Exception {
		startAll(storage, "--management.endpoint.vr.access=read-only");
		int primary = primary();
		int survivor = (primary + 1) % MEMBERS;
		int other = (primary + 2) % MEMBERS;
		long token = post(primary, "/locks/plain");
		post(primary, "/locks/fixed?lease=PT1H");
		startWriting();
		// From now on, each acknowledged write is in the survivor's log
		process(other).signal("STOP");
		awaitWrites(500);
		destroy(primary);
		destroy(other);
		stopWriting();
		JsonNode before = GroupDriver.describe(survivor, "");
		System.out.printf("The survivor's log ends at op %s, and it knows op %s to be committed%n",
				before.path("opNumber"), before.path("commitNumber"));
		start(primary);
		start(other);
		awaitCondition(survivor, "state-lost");
		assertThat(request(survivor, "").status()).as("status at the read-only endpoint").isIn(404, 405);

		long startNanos = System.nanoTime();
		JsonNode answer = runCommandOfCondition(survivor);
		assertThat(answer.path("lastOpNumber")).as("%s", answer).isEqualTo(before.path("opNumber"));
		assertThat(answer.path("predecessor")).isEqualTo(before.path("groupId"));
		assertThat(answer.path("message").asString()).contains("may be lost");
		assertThat(post(survivor, "/entries?from=-1&to=0")).isGreaterThan(Collections.max(this.acknowledged.values()));
		System.out.printf("The group serves %d ms after the command was started%n", millisSince(startNanos));
		await("a lock is granted", () -> send(survivor, "/locks/other").status() == 200);
		assertThat(millisSince(startNanos)).as("time without locks").isGreaterThan(LEASE.toMillis());
		await("the lock of a lost process is free", () -> send(survivor, "/locks/plain?lease=PT1H").status() == 200);
		assertThat(post(survivor, "/locks/next")).as("fencing token").isGreaterThan(token);
		assertThat(send(survivor, "/locks/fixed").status()).as("status for a lock with a fixed time").isEqualTo(500);

		awaitWholeGroup();
		destroy(survivor);
		assertHasAcknowledgedWrites(primary, other);
		start(survivor);
		awaitWholeGroup();
		assertHasAcknowledgedWrites(survivor);
	}

	@Test
	void silentMembersNeedAConfirmationAndStopWhenTheyReturn() throws Exception {
		startAll("durable");
		assertRefused(request(0, ""), "has-quorum");
		startWriting();
		awaitWrites(100);
		stopWriting();
		assertHasAcknowledgedWrites(0);
		process(1).signal("STOP");
		process(2).signal("STOP");
		awaitCondition(0, "no-quorum");
		assertRefused(request(0, ""), "silent");
		assertRefused(request(0, "{\"gone\":[1]}"), "silent");
		assertThat(request(0, "{\"gone\":[1,2]}").status()).isEqualTo(200);
		post(0, "/entries?from=-1&to=0");

		kill(0);
		process(1).signal("CONT");
		process(2).signal("CONT");
		await("the old group serves", () -> send(1, "/entries?from=-2&to=-1").status() == 200);
		start(0);
		for (int id = 1; id < MEMBERS; id++) {
			awaitCondition(id, "group-mismatch");
			assertThat(send(id, "/entries?from=-3&to=-2").status()).isEqualTo(503);
		}
		assertThat(backUp(1, "?consistency=stale", this.folder.resolve("predecessor.vrbackup"))).isEqualTo(200);
		for (int id = 1; id < MEMBERS; id++) {
			assertThat(send(id, "/actuator/vr/repair").status()).isBetween(200, 204);
		}
		awaitWholeGroup();
		assertHasAcknowledgedWrites(0, 1, 2);
		assertThat(count(1, -3, 0)).as("entries that only one of the groups had").isOne();
	}

	@Test
	void survivorContinuesByItselfOnceAllOthersConsent() throws Exception {
		startAll("memory", "--vr.on-state-loss=continue");
		int survivor = primary();
		int first = (survivor + 1) % MEMBERS;
		int second = (survivor + 2) % MEMBERS;
		String groupId = groupId(survivor);
		startWriting();
		awaitWrites(200);
		destroy(first);
		destroy(second);
		start(first);
		await("the survivor waits for the silent member", () -> {
			JsonNode latest = GroupDriver.describe(survivor, "").at("/recovery/latest");
			return latest.path("reason").asString("").equals("silent") && latest.path("members").size() == 1;
		});
		assertThat(groupId(survivor)).isEqualTo(groupId);
		start(second);
		awaitWrites(200);
		awaitWholeGroup();
		stopWriting();
		assertHasAcknowledgedWrites(0, 1, 2);
		assertThat(process(survivor).readLog())
			.contains("An automatic recovery (vr.on-state-loss) has replaced group " + groupId);
	}

	@Test
	void longestIntactPrefixIsRecoveredOnlyOnRequest() throws Exception {
		startAll("durable", "--vr.on-state-loss=continue");
		startWriting();
		awaitWrites(1000);
		stopWriting();
		for (int id = 0; id < MEMBERS; id++) {
			assertHasAcknowledgedWrites(id);
		}
		IntStream.range(0, MEMBERS).forEach(this::kill);
		for (int id = 0; id < MEMBERS; id++) {
			damageJournal(id, (id == 1) ? 0.8 : 0.3);
			start(id);
		}
		for (int id = 0; id < MEMBERS; id++) {
			awaitCondition(id, "state-lost");
		}
		Thread.sleep(8000);
		assertThat(send(1, "/entries?from=-1&to=0").status()).isEqualTo(503);
		await("member 0 names the longer prefix", () -> request(0, "").body().contains("more-recent-log"));
		JsonNode answer = runCommandOfCondition(1);
		assertThat(answer.path("mayHaveLostCommands").asBoolean()).as("%s", answer).isTrue();
		awaitWholeGroup();
		int all = this.acknowledged.size();
		this.acknowledged.values().removeIf((opNumber) -> opNumber > answer.path("lastOpNumber").asLong());
		assertThat(this.acknowledged).hasSizeBetween(all / 2, all - 1);
		assertHasAcknowledgedWrites(0, 1, 2);
	}

	/**
	 * Overwrite some bytes of a journal, after the given part of its records.
	 */
	private void damageJournal(int id, double part) throws IOException {
		Path file = directory(id).resolve("journal-1");
		byte[] bytes = Files.readAllBytes(file);
		int end = bytes.length;
		while (bytes[end - 1] == 0) {
			end--;
		}
		try (FileChannel journal = FileChannel.open(file, StandardOpenOption.WRITE)) {
			journal.write(ByteBuffer.allocate(512), (long) (end * part));
		}
	}

	private void startAll(String storage, String... more) throws Exception {
		List<String> all = new ArrayList<>(List.of("--vr.storage.mode=" + storage, "--vr.locks.lease=" + LEASE));
		all.addAll(List.of(more));
		this.arguments = all.toArray(String[]::new);
		for (int id = 0; id < MEMBERS; id++) {
			start(id);
		}
		awaitWholeGroup();
	}

	private void start(int id) throws IOException {
		start(id, MEMBERS, this.arguments);
	}

	private void awaitWholeGroup() {
		await("all members are in one healthy group",
				() -> IntStream.range(0, MEMBERS)
					.allMatch((id) -> groupId(id).equals(groupId(0))
							&& GroupDriver.describe(id, "").at("/quorum/toleratesNow/anyMembers").asInt(0) == 1));
	}

	private void awaitCondition(int id, String code) {
		await("member " + id + " reports " + code,
				() -> GroupDriver.describe(id, "").at("/condition/code").asString("").equals(code));
	}

	private void startWriting() {
		this.writing = true;
		IntStream.range(0, WRITERS).forEach((writer) -> this.writers.add(this.threads.submit(() -> {
			while (this.writing) {
				int key = this.nextKey.getAndIncrement();
				Response response = send(writer % MEMBERS, "/entries?from=%d&to=%d".formatted(key, key + 1));
				if (response.status() == 200) {
					this.acknowledged.put(key, Long.valueOf(response.body()));
				}
				else {
					Thread.sleep(100);
				}
			}
			return null;
		})));
	}

	private void awaitWrites(int count) {
		int before = this.acknowledged.size();
		await(count + " writes are acknowledged", () -> this.acknowledged.size() >= before + count);
	}

	private void stopWriting() throws Exception {
		this.writing = false;
		for (Future<?> writer : this.writers) {
			writer.get();
		}
	}

	private void assertHasAcknowledgedWrites(int... ids) {
		for (int id : ids) {
			for (int from = 0, to = 0; to <= this.nextKey.get(); to++) {
				if (!this.acknowledged.containsKey(to)) {
					assertHas(id, from, to);
					from = to + 1;
				}
			}
			System.out.printf("Member %d has all %d acknowledged writes%n", id, this.acknowledged.size());
		}
	}

	private static JsonNode runCommandOfCondition(int id) throws IOException {
		String condition = GroupDriver.describe(id, "").at("/condition/message").asString();
		String command = RECOVERY_COMMAND.matcher(condition).results().findFirst().orElseThrow().group(1);
		JsonNode answer = JsonMapper.shared()
			.readTree(new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start().getInputStream());
		System.out.println(answer.path("message").asString());
		return answer;
	}

	private static Response request(int id, String body) {
		return new Browser().send(id, "POST", "/actuator/vr/recovery", body,
				Map.of("Content-Type", "application/json"));
	}

	private static void assertRefused(Response response, String reason) {
		assertThat(response.status()).as(response.body()).isEqualTo(409);
		assertThat(JsonMapper.shared().readTree(response.body()).path("reason").asString()).isEqualTo(reason);
	}

	private static String groupId(int id) {
		return GroupDriver.describe(id, "").path("groupId").asString("");
	}

	private static long millisSince(long startNanos) {
		return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
	}

	@Override
	String logDirectory() {
		return "recovery";
	}

}
