package dev.viewstamped.embedded;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static dev.viewstamped.embedded.DiscoveredInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures a group that manages its own members. The figures depend on the machine, so
 * they are only printed.
 */
@Timeout(900)
class AutopilotVerification {

	private static final int ROUNDS = 7;

	private static final Duration ROUND = Duration.ofMillis(700);

	@Test
	void rolloutsLoseNoWriteAndACrashedMemberIsReplaced() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances()) {
			List<Long> pausesMillis = new ArrayList<>();
			long count = 0;
			for (int old = 0; old < 6; old++) {
				instances.start(old + 3);
				for (int index = old + 1; index <= old + 3; index++) {
					assertThat(instances.increment(index)).isEqualTo(++count);
				}
				long longestNanos = 0;
				CompletableFuture<Void> stopped = instances.stop(old);
				while (!stopped.isDone()) {
					long startNanos = System.nanoTime();
					assertThat(instances.increment(old + 1 + (int) (count % 3))).isEqualTo(++count);
					longestNanos = Math.max(longestNanos, System.nanoTime() - startNanos);
				}
				pausesMillis.add(TimeUnit.NANOSECONDS.toMillis(longestNanos));
			}
			instances.start(9);
			long killedNanos = System.nanoTime();
			instances.kill(6);
			await(() -> instances.votes(9));
			Duration replacement = Duration.ofNanos(System.nanoTime() - killedNanos);
			System.out.printf("Measured: longest of %d writes at each stop %s ms, crashed primary replaced in %d ms%n",
					count, pausesMillis, replacement.toMillis());
		}
	}

	/**
	 * The two groups take turns, so that other load on the machine affects both alike.
	 */
	@Test
	void costOfACommandWithEightInstancesOverThree() throws IOException {
		try (DiscoveredInstances three = new DiscoveredInstances();
				DiscoveredInstances eight = new DiscoveredInstances()) {
			eight.start(3, 4, 5, 6, 7);
			for (int round = 0; round < 2 * ROUNDS; round++) {
				cpuMicrosPerCommand(eight, 8, 8);
			}
			for (int callers : List.of(1, 8, 64)) {
				double[] ratios = new double[ROUNDS];
				Arrays.setAll(ratios,
						(round) -> cpuMicrosPerCommand(eight, 8, callers) / cpuMicrosPerCommand(three, 3, callers));
				Arrays.sort(ratios);
				System.out.printf(
						"Measured: with %d callers, the primary's CPU time per command is %.2f times as high (%.2f to %.2f)%n",
						callers, ratios[ROUNDS / 2], ratios[0], ratios[ROUNDS - 1]);
			}
		}
	}

	/**
	 * Let each caller use all instances in turn, as behind a load balancer.
	 */
	private static double cpuMicrosPerCommand(DiscoveredInstances instances, int size, int callers) {
		int primary = instances.report(0).primary();
		long before = instances.increment(0);
		Map<Thread, Long> earlier = instances.cpuNanos(primary);
		long endNanos = System.nanoTime() + ROUND.toNanos();
		IntStream.range(0, callers).mapToObj((caller) -> CompletableFuture.runAsync(() -> {
			for (int turn = caller; System.nanoTime() - endNanos < 0; turn++) {
				instances.increment(turn % size);
			}
		}, (task) -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
		long cpuNanos = instances.cpuNanos(primary)
			.entrySet()
			.stream()
			.mapToLong((it) -> Math.max(0, it.getValue() - earlier.getOrDefault(it.getKey(), 0L)))
			.sum();
		return cpuNanos / 1000.0 / (instances.increment(0) - before);
	}

	@Test
	void nineteenInstancesServeAndShrinkToOne() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances()) {
			instances.start(IntStream.range(3, 19).toArray());
			IntStream.range(0, 19).forEach(instances::increment);
			instances.launch(19);
			await(() -> instances.get(19, "/actuator/health/vr").join().contains("vr.mode=client"));
			assertThat(instances.get(19, "/actuator/health/vr").join()).contains("OUT_OF_SERVICE");
			instances.stop(18).join();
			await(() -> instances.report(19).available());
			IntStream.range(0, 18).mapToObj(instances::stop).toList().forEach(CompletableFuture::join);
			assertThat(instances.increment(19)).isEqualTo(20);
			assertThat(instances.report(19).configuration().size()).isOne();
		}
	}

}
