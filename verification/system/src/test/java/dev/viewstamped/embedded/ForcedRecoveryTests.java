package dev.viewstamped.embedded;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.GroupEvent;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for what an application sees of a forced recovery.
 */
@Tag("slow")
@Timeout(180)
class ForcedRecoveryTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Duration LEASE = Duration.ofSeconds(3);

	@Test
	void survivorServesAloneHonorsLocksAndTakesItsMembersBack() throws Exception {
		try (EmbeddedVrCluster cluster = builder().property("vr.locks.lease", LEASE).build()) {
			cluster.start();
			assertThat(recover(cluster, "{\"gone\":[1,2]}").body()).contains("has-quorum");
			assertThat(recover(cluster, "{\"gone\":[\"b\"]}").statusCode()).isEqualTo(422);
			ReplicatedLocks locks = cluster.replica(0).getBean(ReplicatedLocks.class);
			HeldLock own = Objects.requireNonNull(locks.tryLock("own", TIMEOUT));
			CompletableFuture<Void> lost = new CompletableFuture<>();
			own.onLoss(() -> lost.complete(null));
			cluster.replica(1).getBean(ReplicatedLocks.class).tryLock("job", TIMEOUT, Duration.ofHours(1));
			assertThat(locks.tryLock("job", Duration.ZERO)).as("the survivor knows the lock").isNull();

			cluster.kill(1);
			cluster.kill(2);
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(recover(cluster, "").body()).contains("silent", "\\\"gone\\\":[1,2]"));
			long startNanos = System.nanoTime();
			assertThat(recover(cluster, "{\"gone\":[1,2]}").body()).contains("\"mayHaveLostCommands\":true");
			assertThat(absentMembers(cluster)).isEqualTo(2);
			try (HeldLock next = Objects.requireNonNull(locks.tryLock("own", TIMEOUT))) {
				assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(LEASE);
				assertThat(next.fencingToken()).isGreaterThan(own.fencingToken());
			}
			lost.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
			assertThat(locks.tryLock("job", Duration.ZERO)).isNull();

			cluster.restart(1);
			cluster.restart(2);
			Awaitility.await().atMost(TIMEOUT).until(() -> absentMembers(cluster) == 0);
			cluster.awaitReady();
			assertThat(cluster.replica(0).getBean(Application.class).events).singleElement()
				.matches((event) -> event.mayHaveLostCommands() && !event.automatic());
			assertThat(cluster.replica(1).getBean(Application.class).events).isEmpty();
			cluster.kill(0);
			cluster.awaitReady();
			assertThat(cluster.replica(2).getBean(ReplicatedLocks.class).tryLock("job", Duration.ZERO)).isNull();
		}
	}

	@Test
	@Tag("thorough")
	void oneOfSeveralGroupsIsToldToRestore() throws Exception {
		try (EmbeddedVrCluster cluster = builder().size(1).groups(2).build()) {
			cluster.start();
			assertThat(recover(cluster, "").body()).contains("several-groups", "vr.restore.from");
		}
	}

	@Test
	@Tag("thorough")
	void severalGroupsCannotContinueOnStateLoss() {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class).properties(
				"server.port=0", "vr.groups.number=1", "vr.groups.first=localhost:1",
				"vr.transport.trusted-network=true");
		assertThatException().isThrownBy(() -> application.run("--vr.on-state-loss=continue"))
			.withStackTraceContaining(
					"'vr.on-state-loss' has the value 'continue': the application has several groups");
	}

	private static EmbeddedVrCluster.Builder builder() {
		return EmbeddedVrCluster.of(Application.class)
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.access", "unrestricted")
			.timeout(TIMEOUT);
	}

	private static HttpResponse<String> recover(EmbeddedVrCluster cluster, String body) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.baseUrl(0) + "/actuator/vr/recovery"))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(body))
			.build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
	}

	private static double absentMembers(EmbeddedVrCluster cluster) {
		return cluster.replica(0).getBean(MeterRegistry.class).get("vr.members.absent").gauge().value();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<GroupEvent.Recovered> events = new CopyOnWriteArrayList<>();

		Application(ReplicatedState state) {
			state.partitionedMap("accounts", String.class, Long.class);
		}

		@EventListener
		void on(GroupEvent.Recovered event) {
			this.events.add(event);
		}

	}

}
