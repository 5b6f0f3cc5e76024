package dev.viewstamped.faults;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

import dev.viewstamped.faults.Browser.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what partitions and groups cost and gain, as ratios of measurements in one run.
 * Speeds depend on the machine, so they are not checked. Groups have one member unless
 * stated, and the callers run in a client. See {@code CONTRIBUTING.md}.
 */
class GroupRatiosVerification extends AbstractBankVerification {

	private static final Duration ROUND = Duration.ofMillis(Long.getLong("groups.round-millis", 2000));

	private static final int ROUNDS = 5;

	private static final int LARGE_ENTRIES_PER_COMMAND = 200;

	GroupRatiosVerification() {
		this.members = 1;
	}

	@Test
	void threeGroupsRunSlowHandlersInParallel() throws Exception {
		startGroups(1);
		startClient();
		double one = median(() -> rate("sleep", 32));
		growTo(3);
		print("Commands that sleep 2 ms, three groups / one group", median(() -> rate("sleep", 32)) / one,
				"at least 2.5");
	}

	@Test
	void threeGroupsHoldTwiceTheEntriesOfOne() throws Exception {
		this.maxHeap = "256m";
		startGroups(1);
		long one = fillQuota();
		destroy(0);
		startGroups(3);
		long three = fillQuota();
		print("Entries until the quota is full, three groups / one group", (double) three / one, "at least 2");
		assertThat(three).isGreaterThanOrEqualTo(2 * one);
	}

	private static long fillQuota() {
		for (long from = 0;; from += LARGE_ENTRIES_PER_COMMAND) {
			String path = "/entries?from=%d&to=%d&length=1000".formatted(from, from + LARGE_ENTRIES_PER_COMMAND);
			Response response = QuotaVerification.retry(() -> send(0, path));
			if (response.status() != 200) {
				assertThat(response.status()).as(response.body()).isEqualTo(507);
				assertThat(entries()).as("entries after a refused command").isEqualTo(from);
				return from;
			}
		}
	}

	@ParameterizedTest(name = "transfer_{0}")
	@ValueSource(ints = { 1, 3 })
	void transferAcrossGroupsAgainstALocalOne(int members) throws Exception {
		this.members = members;
		startGroups(2);
		startClient();
		List<String> local = accountsOf(0);
		String remote = accountsOf(1).get(0);
		print("Time of a transfer, across groups / local, groups of " + members, median(
				() -> rate("transfer", 1, local.get(0), local.get(1)) / rate("transfer", 1, local.get(0), remote)),
				"at most 4");
	}

	@Test
	void partitionedMapAgainstAnOrdinaryOne() throws Exception {
		startGroups(1);
		startClient();
		print("Commands, partitioned map / ordinary map", median(() -> rate("write", 16) / rate("write-global", 16)),
				"at least 0.9");
	}

	@Test
	void otherGroupsKeepTheirRateWhileOneIsStopped() throws Exception {
		startGroups(3);
		startClient();
		String one = accountsOf(0).get(0);
		String other = accountsOf(1).get(0);
		LocalProcess third = Objects.requireNonNull(this.processes.get(first(2)));
		print("Transfers between two groups, third group stopped / running", median(() -> {
			double running = rate("transfer", 1, one, other);
			third.signal("STOP");
			double stopped = rate("transfer", 1, one, other);
			third.signal("CONT");
			return stopped / running;
		}), "at least 0.8");
	}

	private static double rate(String kind, int callers, String... accounts) {
		return load(CLIENT, kind, callers, ROUND, accounts).callsPerSecond();
	}

	/**
	 * Return the median of several rounds, after two that warm up the processes.
	 */
	private static double median(Callable<Double> round) throws Exception {
		double[] results = new double[ROUNDS];
		for (int i = -2; i < ROUNDS; i++) {
			results[Math.max(0, i)] = round.call();
		}
		Arrays.sort(results);
		return results[ROUNDS / 2];
	}

	private static void print(String what, double ratio, String target) {
		System.out.printf("%s: %.2f (target: %s)%n", what, ratio, target);
	}

}
