package dev.viewstamped.benchmark.calls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/**
 * Compares the CPU time of a command that is sent as a record, as a method call, and as a
 * method call on a map with an index. Three replicas and the callers share this JVM. The
 * styles take turns, and each round gives one ratio per style. Every command changes the
 * indexed value of an existing entry, which is the most work for an index. With more keys
 * than commands, every command adds an entry instead.
 */
@EnableAutoConfiguration
@Import({ Orders.class, Orders.RecordHandler.class })
public class CallCosts {

	private static final int CALLERS = Integer.getInteger("bench.callers", 16);

	private static final int KEYS = Integer.getInteger("bench.keys", 100_000);

	private static final int CUSTOMERS = 9973;

	private static final int COMMANDS_PER_TURN = 25_000;

	private static final int WARM_UP_ROUNDS = 5;

	private static final int ROUNDS = 11;

	/** A prime, so that keys are not accessed in order. */
	private static final int STEP = 7919;

	public static void main(String[] args) throws Exception {
		ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(CallCosts.class)
			.size(3)
			.property("logging.level.root", "error")
			.property("vr.limits.state-size", "1GB")
			.build()) {
			cluster.start();
			cluster.awaitReady();
			ApplicationContext backup = cluster.replica((cluster.primary() + 1) % 3);
			VrOperations vr = backup.getBean(VrOperations.class);
			Orders orders = backup.getBean(Orders.class);
			Style record = new Style((id, customer, number) -> vr.execute(new Orders.PlaceOrder(id, customer, number)));
			Style method = new Style(orders::place);
			Style indexed = new Style(orders::placeIndexed);
			Style unique = new Style(orders::placeUnique);
			List<Style> styles = List.of(record, method, indexed, unique);
			for (int turn = 0; turn < (WARM_UP_ROUNDS + ROUNDS) * styles.size(); turn++) {
				styles.get((turn + turn / styles.size()) % styles.size()).measure(callers);
			}
			print("method / record", method, record);
			print("index / no index", indexed, method);
			print("unique index / no index", unique, method);
		}
		finally {
			callers.shutdown();
		}
	}

	private static void print(String title, Style style, Style base) {
		double[] ratios = IntStream.range(WARM_UP_ROUNDS, WARM_UP_ROUNDS + ROUNDS)
			.mapToDouble((round) -> style.micros.get(round) / base.micros.get(round))
			.sorted()
			.toArray();
		System.out.printf(Locale.ROOT,
				"%-24s median %.2f (%.2f to %.2f), %.1f against %.1f microseconds of CPU per command%n", title,
				ratios[ROUNDS / 2], ratios[0], ratios[ROUNDS - 1], style.medianMicros(), base.medianMicros());
	}

	private static Duration cpuTime() {
		return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
	}

	private interface Call {

		void place(long id, String customer, long number);

	}

	private static final class Style {

		private final Call call;

		private final AtomicLong numbers = new AtomicLong();

		/** The CPU time per command in each round. */
		private final List<Double> micros = new ArrayList<>();

		Style(Call call) {
			this.call = call;
		}

		void measure(ExecutorService callers) throws Exception {
			Callable<Object> caller = Executors.callable(() -> {
				for (int i = 0; i < COMMANDS_PER_TURN / CALLERS; i++) {
					long number = this.numbers.incrementAndGet();
					this.call.place(number * STEP % KEYS, "customer-" + number % CUSTOMERS, number);
				}
			});
			Duration before = cpuTime();
			for (Future<Object> done : callers.invokeAll(Collections.nCopies(CALLERS, caller))) {
				done.get();
			}
			this.micros.add(cpuTime().minus(before).toNanos() / 1e3 / COMMANDS_PER_TURN);
		}

		double medianMicros() {
			return this.micros.stream().skip(WARM_UP_ROUNDS).sorted().toList().get(ROUNDS / 2);
		}

	}

}
