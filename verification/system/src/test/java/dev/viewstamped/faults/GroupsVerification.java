package dev.viewstamped.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.BankApplication.Load;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests transactions and slot moves between groups of processes.
 * <p>
 * Each total must be the same, each acknowledged transfer must be booked once, and the
 * history must be strictly serializable. The checker must reject the same history with
 * one read altered.
 * <p>
 * The options start with {@code -Dgroups.}: {@code faults} is the number of kills and
 * pauses, {@code entries} the size before groups are added, and {@code writers} the
 * number of threads. {@code storage} is the mode in which slots move under faults, and
 * {@code seconds} (at most 20) how long the 64 callers run. All accounts must be readable
 * within {@code max-lock-millis} of a fault. The logs are in {@code target/groups}.
 */
class GroupsVerification extends AbstractBankVerification {

	private static final int FAULTS = Integer.getInteger("groups.faults", 30);

	private static final int ENTRIES = Integer.getInteger("groups.entries", 500_000);

	private static final Duration MAX_LOCK = Duration.ofMillis(Long.getLong("groups.max-lock-millis", 3000));

	private static final int CALLS_BETWEEN_FAULTS = 100;

	private static final int IMPOSTOR = 10;

	/** The processes that callers use. A process stays listed while it is down. */
	private final List<Integer> called = new CopyOnWriteArrayList<>();

	private final List<Duration> outages = new ArrayList<>();

	private BankCallers startCallers(int groups) {
		IntStream.range(0, groups).forEach((group) -> this.called.addAll(membersOf(group)));
		return new BankCallers(this.threads, () -> this.called);
	}

	@ParameterizedTest(name = "faults_{0}")
	@ValueSource(strings = { "memory", "durable" })
	void transfersSurviveFaultsOfEitherPrimary(String storage) throws Exception {
		this.storage = storage;
		startGroups(2);
		BankCallers callers = startCallers(2);
		for (int fault = 0; fault < FAULTS; fault++) {
			awaitProgress(callers);
			int group = fault % 2;
			failPrimary(group, (fault + fault / 2) % 2 == 0);
			awaitGroup(group);
		}
		awaitProgress(callers);
		callers.finish();
		System.out.printf("%s: milliseconds from each fault until all accounts could be read: %s%n", storage,
				this.outages.stream().map(Duration::toMillis).toList());
		assertThat(this.outages).allSatisfy((outage) -> assertThat(outage).isLessThanOrEqualTo(MAX_LOCK));
	}

	@Test
	void historyIsStrictlySerializableWhileSlotsMove() throws Exception {
		this.storage = System.getProperty("groups.storage", "memory");
		startGroups(1);
		writeEntries(ENTRIES);
		BankCallers callers = startCallers(1);
		int faults = 0;
		for (int added = 1; added <= 2; added++) {
			int target = added;
			int earlierFaults = faults;
			startMembers(target);
			await("the first slots have moved", () -> slots(0).containsKey(target));
			while (faults - earlierFaults < FAULTS / 2 && isMoving(target + 1)) {
				// The target coordinates the move, and the others take part in it
				int group = (faults % 2 == 0) ? target : faults / 2 % target;
				awaitGroup(group);
				failPrimary(group, (faults + faults / 2) % 2 != 0);
				faults++;
				callers.check();
			}
			assertThat(faults).as("faults while slots moved. Raise groups.entries").isGreaterThan(earlierFaults);
			IntStream.rangeClosed(0, target).forEach(this::awaitGroup);
			this.called.addAll(membersOf(target));
			await("all slots have moved", () -> !isMoving(target + 1));
			awaitProgress(callers);
		}
		callers.finish();
		callers.assertAlteredHistoryIsRejected();
		assertThat(entries()).isEqualTo(ENTRIES);
		System.out.printf("%d faults while slots moved%n", faults);
	}

	private boolean isMoving(int groups) {
		Map<Integer, Long> slots = new HashMap<>();
		await("all groups answer", () -> {
			this.called.stream()
				.map(AbstractBankVerification::slots)
				.filter((found) -> !found.isEmpty())
				.findFirst()
				.ifPresent(slots::putAll);
			return !slots.isEmpty();
		});
		return !slots.equals(dueSlots(groups));
	}

	/**
	 * Kill or pause a primary until all accounts can be read again. That read needs every
	 * partition, so no lock from before the fault can be left.
	 */
	private void failPrimary(int group, boolean kill) throws Exception {
		await("group " + group + " has a primary", () -> membersOf(group).stream().anyMatch(GroupDriver::isPrimary));
		int victim = membersOf(group).stream().filter(GroupDriver::isPrimary).findFirst().orElse(first(group));
		int reader = first(group) + (victim + 1) % this.members;
		ChildProcess process = Objects.requireNonNull(this.processes.get(victim));
		long start = System.nanoTime();
		if (kill) {
			kill(victim);
		}
		else {
			process.signal("STOP");
		}
		assertThat(RetryingClient.get(reader, BankCallers.TOTAL, Long.class)).as("total").isZero();
		this.outages.add(Duration.ofNanos(System.nanoTime() - start));
		if (kill) {
			startMember(victim);
		}
		else {
			process.signal("CONT");
		}
	}

	private void awaitProgress(BankCallers callers) {
		long before = callers.successes();
		await("calls succeed", () -> {
			callers.check();
			return callers.successes() >= before + CALLS_BETWEEN_FAULTS;
		});
	}

	@Test
	void noneOf64CallersOnTwoAccountsFails() throws Exception {
		startGroups(2);
		String one = accountsOf(0).get(0);
		String other = accountsOf(1).get(0);
		Duration time = Duration.ofSeconds(Integer.getInteger("groups.seconds", 10));
		Future<Load> second = this.threads.submit(() -> load(first(1), 32, time, one, other));
		System.out.println(List.of(load(first(0), 32, time, one, other), second.get()));
		assertThat(RetryingClient.get(0, BankCallers.TOTAL, Long.class)).isZero();
	}

	@Test
	void oneGroupGrowsToThreeAndNoCallFails() throws Exception {
		startGroups(1);
		writeEntries(ENTRIES);
		BankCallers callers = startCallers(1);
		awaitProgress(callers);
		long start = System.nanoTime();
		growTo(3);
		System.out.printf("%d s from starting two groups until the shares were %s%n",
				TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start), shares(0));
		awaitProgress(callers);
		callers.finish();
		assertThat(entries()).isEqualTo(ENTRIES);
		callers.assertNoCallFailed();

	}

	@Test
	void stoppedGroupHoldsUpOnlyItsOwnPartitions() throws Exception {
		this.members = 1;
		this.storage = "durable";
		startGroups(2);
		writeEntries(30_000);
		startMember(first(2), 2, addressesOf(2), "--vr.limits.state-size=1MB");
		await("the endpoint names the stalled move",
				() -> GroupDriver.describe(0, "/groups")
					.at("/groups/2")
					.toString()
					.contains("its quota has stalled the move"));
		kill(first(2));
		startMember(first(2));
		await("the move has completed", () -> slots(0).equals(dueSlots(3)));
		List<String> accounts = IntStream.range(0, 3).mapToObj((group) -> accountsOf(group).get(0)).toList();
		assertThat(accounts)
			.map((account) -> GroupDriver.describe(first(1), "/groups/accounts/" + account).path("group").asInt(-1))
			.containsExactly(0, 1, 2);
		for (int stopped : List.of(2, 0)) {
			int running = 2 - stopped;
			kill(first(stopped));
			assertThat(transfer(first(1), accounts.get(1), accounts.get(stopped), "refused").status()).isIn(429, 503);
			assertThat(transfer(first(1), accounts.get(1), accounts.get(running), "without-" + stopped).status())
				.isEqualTo(200);
			kill(first(1));
			startMember(first(1));
			await("a group restarts meanwhile",
					() -> new Browser()
						.get(first(1), "/total?accounts=" + accounts.get(1) + "," + accounts.get(running))
						.status() == 200);
			startMember(first(stopped));
			assertThat(RetryingClient.get(first(1), BankCallers.TOTAL, Long.class)).isZero();
		}
		assertThat(
				RetryingClient.get(0, "/statements?accounts=" + accounts.get(1), JsonNode.class).path(accounts.get(1)))
			.map(JsonNode::asString)
			.containsExactly("without-2", "without-0");
	}

	@Test
	void groupThatIsFormedAgainOrTakesANumberTwiceIsRefused() throws Exception {
		this.members = 1;
		startGroups(2);
		List<String> kept = accountsOf(0);
		String lost = accountsOf(1).get(0);
		startMember(IMPOSTOR, 1, addresses(IntStream.of(IMPOSTOR)).get(0));
		awaitReplaced(IMPOSTOR);
		assertThat(transfer(0, kept.get(0), lost, "before").status()).isEqualTo(200);
		kill(IMPOSTOR);
		kill(first(1));
		startMember(first(1));
		awaitReplaced(first(1));
		assertThat(transfer(0, kept.get(1), lost, "refused").status()).isIn(429, 503);
		assertThat(new Browser().get(0, "/total?accounts=" + lost).status()).isIn(429, 503);
		assertThat(RetryingClient.get(0, "/total?accounts=" + kept.get(1), Long.class)).isZero();
		assertThat(transfer(0, kept.get(0), kept.get(1), "after").status()).isEqualTo(200);
	}

	private void awaitReplaced(int id) {
		await("process " + id + " is refused",
				() -> GroupDriver.describe(id, "").at("/condition/code").asString("").equals("group-replaced"));
		System.out.println(GroupDriver.describe(id, "").at("/condition/message").asString());
	}

	private static Response transfer(int id, String from, String to, String token) {
		return send(id, "/transfers?from=%s&to=%s&cents=1&token=%s".formatted(from, to, token));
	}

	@Test
	void threeGroupsHoldTwiceTheEntriesOfOne() throws Exception {
		this.members = 1;
		this.maxHeap = "256m";
		startGroups(1);
		long one = fillQuota();
		destroy(0);
		startGroups(3);
		assertThat(fillQuota()).isGreaterThanOrEqualTo(2 * one);
	}

	private static long fillQuota() {
		int entriesPerCommand = 200;
		for (long from = 0;; from += entriesPerCommand) {
			String path = "/entries?from=%d&to=%d&length=1000".formatted(from, from + entriesPerCommand);
			Browser.Response response = QuotaVerification.retry(() -> send(0, path));
			if (response.status() != 200) {
				assertThat(response.status()).as(response.body()).isEqualTo(507);
				assertThat(entries()).as("entries after a refused command").isEqualTo(from);
				return from;
			}
		}
	}

}
