package dev.viewstamped.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.viewstamped.VrOperations;
import dev.viewstamped.embedded.DiscoveredInstances.Increment;
import dev.viewstamped.embedded.DiscoveredInstances.Pages;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static dev.viewstamped.embedded.DiscoveredInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of whole applications in a group that manages its own members.
 */
@Timeout(300)
@Tag("thorough")
class AutopilotTests {

	@Test
	void standbysAndStoppingMembersServeLikeBackups() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances("vr.discovery.replace-after=60s")) {
			assertThat(instances.get(1, "/visit").join()).isEqualTo("null to 1");
			instances.start(3);
			Pages standby = instances.bean(3, Pages.class);
			assertThat(instances.get(3, "/visit").join()).isEqualTo("1 to 2");
			await(() -> standby.notified && standby.leads);
			assertThat(instances.get(3, "/actuator/health/vr").join()).contains("\"voting\":false");
			assertThat(instances.group(3)
				.node()
				.operate(OperatorCommand.RECONFIGURE, 0, Stream.of(1, 2, 3).map(instances::address).toList(),
						Duration.ofSeconds(30))
				.join()
				.message()).contains("manages its own members");

			Pages stopping = instances.bean(0, Pages.class);
			CompletableFuture<String> inFlight = instances.get(0, "/slow");
			stopping.entered.join();
			CompletableFuture<Void> stopped = instances.stop(0);
			await(() -> instances.votes(3));
			instances.stop(1).join();
			stopping.released.complete(true);
			assertThat(inFlight.join()).as("two epochs after its instance gave up the vote").isEqualTo("2 to 3");
			stopped.join();

			await(() -> instances.get(3, "/actuator/health/vr").join().contains("two voters and tolerates no crash"));
			assertThat(instances.get(3, "/actuator/vr/timeline").join())
				.contains("Gave the vote of member 0 (%s) to standby 3 (%s), because the member is stopping"
					.formatted(instances.address(0), instances.address(3)), "Shrank the group, because member 1");
		}
	}

	@Test
	void taskThatAShutdownWaitsForStillReachesTheGroup() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances()) {
			ThreadPoolTaskExecutor executor = instances.bean(2, ThreadPoolTaskExecutor.class);
			VrOperations vr = instances.group(2).operations();
			CompletableFuture<Boolean> entered = new CompletableFuture<>();
			CompletableFuture<Long> task = executor.submitCompletable(() -> {
				entered.complete(true);
				await(() -> !executor.isRunning());
				return vr.execute(new Increment());
			});
			entered.join();
			instances.stop(2).join();
			assertThat(task).isCompletedWithValue(1L);
		}
	}

	@Test
	void replacedDurableMemberJoinsAgain(@TempDir Path directory) throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances("vr.discovery.replace-after=3s",
				"vr.storage.mode=durable", "vr.storage.directory=" + directory + "/${server.port}")) {
			instances.increment(2);
			instances.start(3);
			instances.kill(2);
			await(() -> instances.votes(3));
			instances.launch(2);
			await(() -> instances.report(2).available() && instances.report(2).memberId() > 3);
			Pages rejoined = instances.bean(2, Pages.class);
			await(() -> rejoined.leads);
			rejoined.notified = false;
			assertThat(instances.increment(2)).isEqualTo(2);
			await(() -> instances.increment(0) > 0 && rejoined.notified);
		}
	}

	@Test
	void recoveryOfTwoVotersLosesNothingAndTheGroupGrowsBack() throws IOException {
		try (DiscoveredInstances instances = new DiscoveredInstances()) {
			// A fatal error in a handler requests this transfer. The request has no
			// effect until the primary has heard that a backup is eligible
			await(() -> {
				instances.group(0).replica().transferLeadership();
				return instances.report(1).primary() > 0;
			});
			assertThat(instances.report(1).peers()).hasSize(2).noneMatch(PeerReport::stopping);
			instances.stop(0).join();
			instances.increment(1);
			instances.kill(1);
			await(() -> instances.group(2)
				.node()
				.forceRecovery(Set.of(0, 1))
				.join() instanceof ForcedRecoveryOutcome.Recovered);
			instances.start(3, 4);
			await(() -> instances.votes(3) && instances.votes(4));
			assertThat(instances.increment(4)).isEqualTo(2);
		}
	}

}
