package dev.viewstamped.benchmark.scaling;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.scaling.Store.Copy;
import dev.viewstamped.benchmark.scaling.Store.GroupOf;
import dev.viewstamped.benchmark.scaling.Store.Put;
import dev.viewstamped.benchmark.scaling.Store.PutGlobal;
import dev.viewstamped.embedded.EmbeddedVrCluster;

/**
 * Measures what further groups and standbys cost and gain, as ratios in one JVM. It fails
 * if the median of a row misses its limit.
 */
public final class ScalingCosts {

	private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warm-up", 5);

	private static final int ROUNDS = 5;

	private static final int KEYS = 10_000;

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
		try (EmbeddedVrCluster one = start(1, 1); EmbeddedVrCluster three = start(3, 1)) {
			atLeast(0.9, "commands, partitioned map / ordinary map",
					() -> rate(one, 16, (key) -> new Put(key, 0)) / rate(one, 16, PutGlobal::new));
			atLeast(2.5, "commands that sleep 2 ms, three groups / one",
					() -> rate(three, 32, (key) -> new Put(key, 2)) / rate(one, 32, (key) -> new Put(key, 2)));
			Copy copy = new Copy(keysOf(three, 0).get(0), keysOf(three, 1).get(0));
			// The third group cannot return, so these rounds do not alternate
			double running = rounds(() -> rate(three, 1, (key) -> copy))[ROUNDS / 2];
			three.group(2).kill(0);
			atLeast(0.8, "transactions between two groups, third down / running",
					() -> rate(three, 1, (key) -> copy) / running);
		}
	}

	private void transactions(int members) {
		try (EmbeddedVrCluster cluster = start(2, members)) {
			List<Long> keys = keysOf(cluster, 0);
			Copy local = new Copy(keys.get(0), keys.get(1));
			Copy across = new Copy(keys.get(0), keysOf(cluster, 1).get(0));
			atMost(4, "time of a command across groups / within one, groups of " + members,
					() -> rate(cluster, 1, (key) -> local) / rate(cluster, 1, (key) -> across));
		}
	}

	private void standbys() throws IOException {
		try (DiscoveredGroup three = new DiscoveredGroup(3); DiscoveredGroup eight = new DiscoveredGroup(8)) {
			for (int callers : List.of(64, 8, 1)) {
				atMost(2, "primary's CPU time per command, eight instances / three, callers: " + callers,
						() -> eight.cpuNanosPerCommand(callers) / three.cpuNanosPerCommand(callers));
			}
		}
	}

	private static EmbeddedVrCluster start(int groups, int members) {
		EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Store.Application.class)
			.groups(groups)
			.size(members)
			.property("logging.level.root", "error")
			.build();
		cluster.start();
		return cluster;
	}

	/**
	 * Return two keys that a group owns.
	 */
	private static List<Long> keysOf(EmbeddedVrCluster cluster, int group) {
		VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
		return LongStream.range(0, KEYS).filter((key) -> vr.query(new GroupOf(key)) == group).limit(2).boxed().toList();
	}

	private static double rate(EmbeddedVrCluster cluster, int callers, LongFunction<Command<Void>> commands) {
		VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
		return Turn.run(callers, () -> vr.execute(commands.apply(ThreadLocalRandom.current().nextInt(KEYS))))
			.callsPerSecond();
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
