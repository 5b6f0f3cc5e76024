package dev.viewstamped.embedded;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static dev.viewstamped.embedded.DiscoveredInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a group that manages its own members through rollouts, and at its largest size.
 */
@Timeout(900)
class AutopilotVerification {

	@Test
	void rolloutsLoseNoWriteAndACrashedMemberIsReplaced() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances()) {
			long count = 0;
			for (int old = 0; old < 6; old++) {
				instances.start(old + 3);
				for (int index = old + 1; index <= old + 3; index++) {
					assertThat(instances.increment(index)).isEqualTo(++count);
				}
				CompletableFuture<Void> stopped = instances.stop(old);
				while (!stopped.isDone()) {
					assertThat(instances.increment(old + 1 + (int) (count % 3))).isEqualTo(++count);
				}
			}
			instances.start(9);
			instances.kill(6);
			await(() -> instances.votes(9));
		}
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
