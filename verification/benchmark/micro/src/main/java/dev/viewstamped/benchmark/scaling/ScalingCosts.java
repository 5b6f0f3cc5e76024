package dev.viewstamped.benchmark.scaling;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;

import dev.viewstamped.benchmark.scaling.Store.Copy;
import dev.viewstamped.benchmark.scaling.Store.Put;
import dev.viewstamped.benchmark.scaling.Store.PutGlobal;

/**
 * Measures what further groups and standbys cost and gain, as ratios in one JVM. It fails
 * if the median of a row misses its limit.
 */
public final class ScalingCosts {

	private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warm-up", 30);

	private static final int ROUNDS = 5;

	private boolean missed;

	private ScalingCosts() {
	}

	public static void main(String[] args) throws IOException {
		ScalingCosts costs = new ScalingCosts();
		costs.groups();
		costs.transactions(1);
		costs.transactions(3);
		costs.standbys();
		System.exit(costs.missed ? 1 : 0);
	}

	private void groups() {
		try (Groups one = new Groups(1, 1); Groups three = new Groups(3, 1); Groups damaged = new Groups(3, 1)) {
			atLeast(0.9, "commands, partitioned map / ordinary map",
					() -> one.rate(16, (key) -> new Put(key, 0)) / one.rate(16, PutGlobal::new));
			atLeast(2.5, "commands that sleep 2 ms, three groups / one",
					() -> three.rate(32, (key) -> new Put(key, 2)) / one.rate(32, (key) -> new Put(key, 2)));
			Copy inThree = across(three);
			Copy inDamaged = across(damaged);
			damaged.kill(2);
			atLeast(0.8, "transactions between two groups, third down / running",
					() -> damaged.rate(1, (key) -> inDamaged) / three.rate(1, (key) -> inThree));
		}
	}

	private void transactions(int members) {
		try (Groups groups = new Groups(2, members)) {
			List<Long> keys = groups.keysOf(0);
			Copy local = new Copy(keys.get(0), keys.get(1));
			Copy across = across(groups);
			atMost(4, "time of a command across groups / within one, groups of " + members,
					() -> groups.rate(1, (key) -> local) / groups.rate(1, (key) -> across));
		}
	}

	private static Copy across(Groups groups) {
		return new Copy(groups.keysOf(0).get(0), groups.keysOf(1).get(0));
	}

	private void standbys() throws IOException {
		try (DiscoveredGroup three = new DiscoveredGroup(3); DiscoveredGroup eight = new DiscoveredGroup(8)) {
			for (int callers : List.of(64, 8, 1)) {
				atMost(2, "primary's CPU time per command, eight instances / three, callers: " + callers,
						() -> eight.cpuNanosPerCommand(callers) / three.cpuNanosPerCommand(callers));
			}
		}
	}

	private void atLeast(double limit, String row, DoubleSupplier round) {
		double[] ratios = rounds(round);
		report(row, ratios, "at least " + limit, ratios[ROUNDS / 2] >= limit);
	}

	private void atMost(double limit, String row, DoubleSupplier round) {
		double[] ratios = rounds(round);
		report(row, ratios, "at most " + limit, ratios[ROUNDS / 2] <= limit);
	}

	/**
	 * Return the sorted results of the rounds after the warm-up.
	 */
	private static double[] rounds(DoubleSupplier round) {
		double[] results = new double[WARM_UP_ROUNDS + ROUNDS];
		Arrays.setAll(results, (index) -> round.getAsDouble());
		return Arrays.stream(results).skip(WARM_UP_ROUNDS).sorted().toArray();
	}

	private void report(String row, double[] ratios, String limit, boolean met) {
		this.missed |= !met;
		System.out.printf(Locale.ROOT, "%-72s %.2f (%.2f to %.2f), %s%s%n", row, ratios[ROUNDS / 2], ratios[0],
				ratios[ROUNDS - 1], limit, met ? "" : ": MISSED");
	}

}
