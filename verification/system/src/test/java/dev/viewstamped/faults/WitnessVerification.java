package dev.viewstamped.faults;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import com.example.witness.WitnessApplication;
import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests groups of processes that have a witness or a smaller replication quorum.
 * <p>
 * {@code -Dwitness.entries} sets the number of entries, and {@code -Dwitness.kills} how
 * often each member is killed. The logs are in {@code target/witness}.
 */
class WitnessVerification extends AbstractRegisterVerification {

	private static final int A = 0;

	private static final int B = 1;

	private static final int W = 2;

	private static final int ENTRIES = Integer.getInteger("witness.entries", 1_000_000);

	private static final int KILLS_PER_MEMBER = Integer.getInteger("witness.kills", 3);

	private static final int COMMANDS_PER_REQUEST = 2000;

	private static final long MEGABYTE = 1 << 20;

	/** Twice as many commands as the log of a witness with 128 MB holds. */
	private static final int TWICE_THE_LIMIT = 510_000;

	private final AtomicInteger acknowledged = new AtomicInteger();

	private String storage = "memory";

	private String keep = "state";

	@ParameterizedTest(name = "fourMembers_{0}")
	@ValueSource(strings = { "memory", "durable" })
	void fourMembersCommitWithTwoButChangeTheViewOnlyWithThree(String storage) throws Exception {
		startGroup(4, storage);
		awaitNormal(4);
		reconfigure(0, Map.of("expectedEpoch", 0, "replicationQuorumMax", 2));
		awaitEpoch(1, 0, 1, 2, 3);
		int first = awaitPrimary();
		List<Integer> backups = List.of((first + 1) % 4, (first + 2) % 4);
		backups.forEach(this::kill);
		await("the primary misses two backups", () -> number(first, "/quorum/reachable") == 2);
		post(first, "/commands?from=0&to=1000");
		post((first + 3) % 4, "/commands?from=1000&to=2000");
		for (int id : backups) {
			start(id, 4, "--vr.storage.mode=" + storage);
		}
		awaitNormal(4);

		int second = awaitPrimary();
		post(second, "/commands?from=2000&to=3000");
		int backup = (second + 1) % 4;
		int survivor = (second + 2) % 4;
		kill(second);
		kill(backup);
		await("a survivor misses its quorum", () -> text(survivor, "/condition/code").equals("no-quorum"));
		assertThat(send(survivor, "/entries?from=-1&to=0").status()).isEqualTo(503);
		if (storage.equals("durable")) {
			start(backup, 4, "--vr.storage.mode=durable");
			await("writes go on", () -> send(survivor, "/entries?from=-1&to=0").status() == 200);
			assertHas(survivor, -1, 3000);
		}
	}

	@ParameterizedTest(name = "kills_{0}_{1}")
	@CsvSource({ "state, memory", "state, durable", "log, memory", "log, durable" })
	void nothingIsLostWhenEachMemberIsKilledUnderLoad(String keep, String storage) throws Exception {
		startTwoAndWitness(keep, storage);
		AtomicBoolean running = new AtomicBoolean(true);
		List<Future<?>> load = List.of(repeat(running, () -> writeNext(A, B)), repeat(running, this::checkPrimary));
		for (int kill = 0; kill < 3 * KILLS_PER_MEMBER; kill++) {
			int victim = kill % 3;
			kill(victim);
			awaitProgress(load);
			startMember(victim);
			await("member " + victim + " is ready again", () -> isReady(victim));
			awaitProgress(load);
		}
		finish(running, load);
		assertHas(A, 0, this.acknowledged.get());
		assertHas(B, 0, this.acknowledged.get());
		assertThat(text(W, "/role")).isEqualTo("witness");
		assertThat(process(W).readLog()).contains("role witness").doesNotContain("role primary");
		System.out.printf("keep=%s, %s: %d commands survived %d kills%n", keep, storage, this.acknowledged.get(),
				3 * KILLS_PER_MEMBER);
	}

	private void checkPrimary() {
		for (int id : List.of(A, B, W)) {
			assertThat(number(id, "/primary/memberId")).as("primary according to member %d", id).isNotEqualTo(W);
		}
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
	}

	@Test
	void witnessWithoutStateNeedsAQuarterOfTheHeapAtMost() throws Exception {
		startTwoAndWitness("log", "memory");
		fill(ENTRIES);
		long opNumber = post(A, "/entries?from=-1&to=0");
		await("the witness has dropped what is stable", () -> number(W, "/witness/baseOpNumber") >= opNumber);
		long witness = process(W).liveHeapBytes();
		long member = process(B).liveHeapBytes();
		System.out.printf("Live heap beside %d entries: witness %.1f MB, full member %.1f MB, ratio %.2f%n", ENTRIES,
				(double) witness / MEGABYTE, (double) member / MEGABYTE, (double) witness / member);
		assertThat(witness).isLessThanOrEqualTo(member / 4);
		kill(W);
		startMember(W);
		await("the witness has skipped the entries", () -> isReady(W));
		kill(A);
		assertHas(B, -1, ENTRIES);
	}

	@ParameterizedTest(name = "lostDirectory_{0}_{1}")
	@CsvSource({ "log, 50000", "state, 50000", "state, " + TWICE_THE_LIMIT })
	void witnessSuppliesWhatOnlyTheLostMemberHad(String keep, int commands) throws Exception {
		startTwoAndWitness(keep, "durable");
		kill(B);
		writeEach(commands);
		destroy(A);
		startMember(B);
		await("B is the primary", () -> GroupDriver.isPrimary(B));
		assertHas(B, 0, commands);
	}

	@Test
	void afterAnOverflowNoViewStartsWithoutTheMemberThatHasTheEntries() throws Exception {
		startTwoAndWitness("log", "durable");
		kill(B);
		writeEach(TWICE_THE_LIMIT);
		assertThat(number(W, "/witness/baseOpNumber")).as("dropped entries").isGreaterThan(number(W, "/log/entries"));
		assertThat(number(W, "/witness/maxLogBytes")).isEqualTo(48 * MEGABYTE);
		awaitCondition("under-replicated", A, W);
		assertThat(isReady(A) && isReady(W)).as("ready").isTrue();
		System.out.printf("Live heap with a full log: %d MB%n", process(W).liveHeapBytes() / MEGABYTE);

		kill(W);
		startMember(W);
		awaitCondition("under-replicated", A, W);
		assertThat(GroupDriver.describe(W, "").at("/witness/logUsage").asDouble()).isGreaterThan(0.9);

		kill(A);
		startMember(B);
		awaitCondition("missing-entries", B, W);
		System.out.println(text(B, "/condition/message"));
		assertThat(send(B, "/entries?from=-1&to=0").status()).isEqualTo(503);
		assertThat(text(B, "/status")).isEqualTo("view-change");

		startMember(A);
		awaitCondition("", A, B, W);
		kill(A);
		assertHas(B, 0, TWICE_THE_LIMIT);
	}

	@ParameterizedTest(name = "replacement_{0}")
	@ValueSource(strings = { "state", "log" })
	void fullMembersAreReplacedAndTheLevelRisesWhileTheWitnessIsLeftAlone(String keep) throws Exception {
		startTwoAndWitness(keep, "durable");
		fill(ENTRIES_PER_QUERY);
		this.acknowledged.set(ENTRIES_PER_QUERY);
		AtomicBoolean running = new AtomicBoolean(true);
		List<Future<?>> load = List.of(repeat(running, () -> writeNext(A, B, 3, 4)));
		for (int id : List.of(3, 4)) {
			start(StarterPrograms.of(RegisterApplication.class, "1g"), id,
					List.of("--vr.join=" + addresses(IntStream.of(W)).get(0), "--vr.storage.mode=durable",
							"--vr.application.level=1", "--vr.upgrade.soak=0s"));
		}
		await("there are two standbys", () -> GroupDriver.describe(A, "").path("standbys").size() == 2);
		reconfigure(W, Map.of("expectedEpoch", 0, "members", addresses(IntStream.of(W, 3, 4))));
		await("A and B have retired",
				() -> text(A, "/status").equals("retired") && text(B, "/status").equals("retired"));
		destroy(A);
		destroy(B);
		awaitEpoch(1, W, 3, 4);
		await("the level has risen", () -> IntStream.of(W, 3, 4).allMatch((id) -> number(id, "/versions/level") == 1));
		int primary = awaitPrimary();
		kill(primary);
		awaitProgress(load);
		finish(running, load);
		assertHas((primary == 3) ? 4 : 3, 0, this.acknowledged.get());
		assertThat(text(W, "/role")).isEqualTo("witness");
	}

	@Test
	void witnessThatIsFirstDoesNotStart() throws Exception {
		startWitness(0, 3);
		assertThat(process(0).awaitExit(Program.EXIT_TIMEOUT)).isNotZero();
		assertThat(process(0).readLog()).contains("APPLICATION FAILED TO START", "Move the witness to the end");
	}

	@Test
	void twoWitnessesAreReportedByEveryMember() throws Exception {
		start(A, 4);
		start(B, 4);
		startWitness(2, 4);
		startWitness(3, 4);
		awaitCondition("member-mismatch", 0, 1, 2, 3);
		Pattern warning = Pattern.compile("WARN.*Members \\[2, 3] are witnesses");
		for (ChildProcess process : this.processes.values()) {
			await(process + " has warned", () -> warning.matcher(process.readLog()).find());
		}
	}

	private void startTwoAndWitness(String keep, String storage) throws Exception {
		this.keep = keep;
		this.storage = storage;
		for (int id : List.of(A, B, W)) {
			startMember(id);
		}
		await("all members are ready", () -> IntStream.of(A, B, W).allMatch(WitnessVerification::isReady));
	}

	private void startMember(int id) throws IOException {
		if (id == W) {
			startWitness(id, 3);
		}
		else {
			start(id, 3, "--vr.storage.mode=" + this.storage);
		}
	}

	private void startWitness(int id, int size) throws IOException {
		Program program = StarterPrograms.of(WitnessApplication.class, this.keep.equals("log") ? "128m" : "1g");
		start(program, id,
				List.of("--vr.mode=witness", "--vr.witness.keep=" + this.keep, "--vr.storage.mode=" + this.storage,
						"--vr.members=" + String.join(",", addresses(IntStream.range(0, size)))));
	}

	/**
	 * Try to write the next entry, at one process after another.
	 */
	private void writeNext(int... ids) {
		int key = this.acknowledged.get();
		if (IntStream.of(ids)
			.anyMatch((id) -> send(id, "/entries?from=%d&to=%d".formatted(key, key + 1)).status() == 200)) {
			this.acknowledged.incrementAndGet();
		}
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
	}

	private void writeEach(int commands) {
		for (int from = 0; from < commands; from += COMMANDS_PER_REQUEST) {
			String path = "/commands?from=%d&to=%d".formatted(from, Math.min(commands, from + COMMANDS_PER_REQUEST));
			assertThat(QuotaVerification.retry(() -> send(A, path)).status()).isEqualTo(200);
		}
	}

	private Future<?> repeat(AtomicBoolean running, Runnable action) {
		return this.threads.submit(() -> {
			while (running.get() && !Thread.currentThread().isInterrupted()) {
				action.run();
			}
		});
	}

	private void awaitProgress(List<Future<?>> load) throws Exception {
		int goal = this.acknowledged.get() + 10;
		await("commands are acknowledged", () -> {
			for (Future<?> loop : load) {
				if (loop.isDone()) {
					loop.get();
				}
			}
			return this.acknowledged.get() >= goal;
		});
	}

	private static void finish(AtomicBoolean running, List<Future<?>> load) throws Exception {
		running.set(false);
		for (Future<?> loop : load) {
			loop.get();
		}
	}

	private static void reconfigure(int id, Map<String, Object> body) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(LocalGroup.uri(id, "/actuator/vr/reconfiguration"))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)))
			.build();
		HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
	}

	private void awaitEpoch(long epoch, int... ids) {
		await("epoch " + epoch + " has begun",
				() -> IntStream.of(ids).allMatch((id) -> number(id, "/epoch") == epoch && isReady(id)));
	}

	private int awaitPrimary() {
		AtomicInteger primary = new AtomicInteger();
		await("there is a primary", () -> {
			primary.set(this.processes.keySet().stream().filter(GroupDriver::isPrimary).findFirst().orElse(-1));
			return primary.get() >= 0;
		});
		return primary.get();
	}

	/**
	 * Wait until members report a condition, or are ready without one if it is empty.
	 */
	private void awaitCondition(String code, int... ids) {
		await("members " + Arrays.toString(ids) + " report '" + code + "'", () -> IntStream.of(ids)
			.allMatch((id) -> (!code.isEmpty() || isReady(id)) && text(id, "/condition/code").equals(code)));
	}

	private static boolean isReady(int id) {
		return new Browser().get(id, "/actuator/health/readiness").status() == 200;
	}

	private static String text(int id, String pointer) {
		return GroupDriver.describe(id, "").at(pointer).asString("");
	}

	private static long number(int id, String pointer) {
		return GroupDriver.describe(id, "").at(pointer).asLong(-1);
	}

	@Override
	String logDirectory() {
		return "witness";
	}

}
