package dev.viewstamped.benchmark.orders;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.test.EmbeddedVrCluster;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Compares the CPU time of a command on an order with the time that plain Jackson needs
 * for the same values. The group has one replica, so that the network does not count. The
 * time is that of all application threads, without the JVM's compilers and garbage
 * collector.
 */
@EnableAutoConfiguration
@Import(OrderBook.class)
public class OrderCosts {

	private static final int LANES = 128;

	private static final int KEYS_PER_LANE = 32;

	/** How often each turn changes each order. */
	private static final int PASSES = 8;

	private static final int WARM_UP_ROUNDS = 10;

	private static final int ROUNDS = 11;

	private static final List<String> KEYS = IntStream.range(0, LANES * KEYS_PER_LANE)
		.mapToObj("order-%010d"::formatted)
		.toList();

	/**
	 * Run the measurement.
	 * @param args ignored
	 */
	public static void main(String[] args) {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(OrderCosts.class)
			.size(1)
			.property("logging.level.root", "error")
			.build()) {
			cluster.start();
			cluster.awaitReady();
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			Floor floor = new Floor();
			List<Variant> variants = new ArrayList<>(List.of(new Variant("floor", floor::execute),
					new Variant("record", (command) -> submit(vr, command)),
					new Variant("class", (command) -> submit(vr,
							new ReplaceLineInPlace(command.key(), command.index(), command.line())))));
			for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
				for (Variant variant : variants) {
					double micros = variant.measure(round);
					if (round >= WARM_UP_ROUNDS) {
						System.out.printf(Locale.ROOT, "%scost %s %.3f%n", LoadAgent.PREFIX, variant.name, micros);
					}
				}
				Collections.rotate(variants, 1);
			}
			System.out.println(LoadAgent.PREFIX + "done");
		}
	}

	private static CompletableFuture<Replaced> submit(VrOperations vr, Command<Replaced> command) {
		return vr.submit(command).thenApply((result) -> result.value());
	}

	private static Map<Long, Long> cpuNanosByThread() {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		Map<Long, Long> nanos = new HashMap<>();
		Arrays.stream(threads.getAllThreadIds()).forEach((id) -> nanos.put(id, threads.getThreadCpuTime(id)));
		return nanos;
	}

	/**
	 * One way to execute a command.
	 */
	private record Variant(String name, Function<ReplaceLine, CompletableFuture<Replaced>> execution) {

		/**
		 * Return the CPU time per command in microseconds.
		 */
		double measure(int round) {
			Map<Long, Long> before = cpuNanosByThread();
			List<CompletableFuture<Void>> lanes = IntStream.range(0, LANES)
				.mapToObj((lane) -> run(lane, round))
				.toList();
			lanes.forEach(CompletableFuture::join);
			long nanos = cpuNanosByThread().entrySet()
				.stream()
				.mapToLong((thread) -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
				.sum();
			return nanos / 1e3 / (KEYS.size() * PASSES);
		}

		private CompletableFuture<Void> run(int lane, int round) {
			CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
			for (int step = 0; step < PASSES * KEYS_PER_LANE; step++) {
				String key = KEYS.get(lane * KEYS_PER_LANE + step % KEYS_PER_LANE);
				long revision = (long) round * PASSES + step / KEYS_PER_LANE;
				last = last.thenCompose((previous) -> replaceLine(key, revision));
			}
			return last;
		}

		private CompletableFuture<Void> replaceLine(String key, long revision) {
			ReplaceLine command = new ReplaceLine(key, (int) (revision % Order.LINES), Line.of(Order.LINES + revision));
			return this.execution.apply(command).thenAccept((result) -> {
				if (result.revision() != revision || !result.line().equals(Line.of(revision))) {
					throw new IllegalStateException(
							"%s returned %s at revision %d".formatted(command, result, revision));
				}
			});
		}

	}

	/**
	 * Writes and reads the command, reads and writes the order, and writes and reads the
	 * result, each once.
	 */
	private static final class Floor {

		private final Json<ReplaceLine> commands = new Json<>(ReplaceLine.class);

		private final Json<Order> orders = new Json<>(Order.class);

		private final Json<Replaced> results = new Json<>(Replaced.class);

		private final Map<String, byte[]> stored = new HashMap<>();

		CompletableFuture<Replaced> execute(ReplaceLine sent) {
			ReplaceLine command = this.commands.read(this.commands.write(sent));
			byte[] json = this.stored.get(command.key());
			Order order = (json != null) ? this.orders.read(json) : Order.of(command.key());
			this.stored.put(command.key(), this.orders.write(order.withLine(command.index(), command.line())));
			Replaced result = new Replaced(order.revision(), order.lines().get(command.index()));
			return CompletableFuture.completedFuture(this.results.read(this.results.write(result)));
		}

	}

	private record Json<T>(ObjectReader reader, ObjectWriter writer) {

		Json(Class<T> type) {
			this(JsonMapper.shared().readerFor(type), JsonMapper.shared().writerFor(type));
		}

		T read(byte[] json) {
			return this.reader.readValue(json);
		}

		byte[] write(T value) {
			return this.writer.writeValueAsBytes(value);
		}

	}

}
