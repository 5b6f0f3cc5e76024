package dev.viewstamped.benchmark.contention;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Compares the rate of payments to one account in the coordinator's group with that to
 * one account in the other group. Two groups and the callers share this JVM. The
 * placements take turns, and each round gives one ratio.
 */
@EnableAutoConfiguration
@Import(ContentionCosts.Bank.class)
public class ContentionCosts {

	private static final int CALLERS = Integer.getInteger("bench.callers", 32);

	private static final int REPLICAS = Integer.getInteger("bench.replicas", 3);

	private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warm-up", 10);

	private static final int ROUNDS = 5;

	private static final Duration TURN = Duration.ofSeconds(1);

	public static void main(String[] args) throws Exception {
		ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ContentionCosts.class)
			.size(REPLICAS)
			.groups(2)
			.property("logging.level.root", "error")
			.build()) {
			cluster.start();
			cluster.awaitBalanced();
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			List<String> first = accountsOf(0, vr);
			List<String> second = accountsOf(1, vr);
			double[] ratios = new double[WARM_UP_ROUNDS + ROUNDS];
			for (int round = 0; round < ratios.length; round++) {
				double own = measure("coordinator's group", cluster, callers, second, first.get(CALLERS));
				ratios[round] = measure("other group", cluster, callers, first, second.get(CALLERS)) / own;
			}
			double[] sorted = Arrays.stream(ratios).skip(WARM_UP_ROUNDS).sorted().toArray();
			System.out.printf(Locale.ROOT, "other group / coordinator's group: median %.2f (%.2f to %.2f)%n",
					sorted[ROUNDS / 2], sorted[0], sorted[ROUNDS - 1]);
		}
		finally {
			callers.shutdown();
		}
	}

	/**
	 * Return an account for each caller, and one more.
	 */
	private static List<String> accountsOf(int group, VrOperations vr) {
		return IntStream.iterate(0, (i) -> i + 1)
			.mapToObj((i) -> "account-" + i)
			.filter((account) -> vr.query(new GroupOf(account)) == group)
			.limit(CALLERS + 1)
			.toList();
	}

	/**
	 * Let each caller pay from its own account for one turn.
	 * @return the payments per second
	 */
	private static double measure(String title, EmbeddedVrCluster cluster, ExecutorService callers, List<String> payers,
			String payee) throws Exception {
		VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
		LongAdder paid = new LongAdder();
		LongAdder failed = new LongAdder();
		long entriesBefore = entries(cluster);
		long startNanos = System.nanoTime();
		List<Callable<Object>> tasks = new ArrayList<>();
		payers.subList(0, CALLERS).forEach((payer) -> tasks.add(Executors.callable(() -> {
			while (System.nanoTime() - startNanos < TURN.toNanos()) {
				try {
					vr.execute(new Pay(payer, payee));
					paid.increment();
				}
				catch (VrException ex) {
					failed.increment();
				}
			}
		})));
		for (Future<Object> done : callers.invokeAll(tasks)) {
			done.get();
		}
		double rate = paid.sum() * 1e9 / (System.nanoTime() - startNanos);
		System.out.printf(Locale.ROOT, "%-20s %6.0f payments a second, %.2f log entries each, %d failed%n", title, rate,
				(entries(cluster) - entriesBefore) / paid.doubleValue(), failed.sum());
		return rate;
	}

	private static long entries(EmbeddedVrCluster cluster) {
		return IntStream.range(0, 2)
			.mapToLong((group) -> cluster.group(group).replica(0).getBean(VrNode.class).report().replica().opNumber())
			.sum();
	}

	record Pay(@PartitionKey String from, @PartitionKey String to) implements Command<Void> {
	}

	record GroupOf(@PartitionKey String account) implements Query<Integer> {
	}

	static class Bank {

		private final PartitionedMap<String, Long> balances;

		private final int group;

		Bank(ReplicatedState state, Environment environment) {
			this.balances = state.partitionedMap("balances", String.class, Long.class);
			this.group = environment.getProperty("vr.groups.number", Integer.class, 0);
		}

		@ReplicatedCommand
		void pay(Pay payment) {
			this.balances.compute(payment.from(), (account, balance) -> ((balance != null) ? balance : 0) - 1);
			this.balances.compute(payment.to(), (account, balance) -> ((balance != null) ? balance : 0) + 1);
		}

		@ReplicatedQuery
		int groupOf(GroupOf query) {
			return this.group;
		}

	}

}
