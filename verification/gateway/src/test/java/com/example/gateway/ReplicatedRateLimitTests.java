package com.example.gateway;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.gateway.autoconfigure.VrGatewayAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the scenarios on three replicas, with what goes beyond Redis.
 */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
class ReplicatedRateLimitTests extends RateLimitScenarios {

	private final EmbeddedVrCluster cluster = builder(Map.of()).build();

	private static EmbeddedVrCluster.Builder builder(Map<String, ?> properties) {
		return EmbeddedVrCluster.of(Gateway.class)
			.property("vr.transport.trusted-network", true)
			.properties(Gateway.withoutRedis(properties))
			.property("vr.group", "gateway")
			.timeout(Duration.ofMinutes(2));
	}

	@BeforeAll
	void start() {
		this.cluster.start();
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@Override
	List<ConfigurableApplicationContext> gateways() {
		return this.cluster.runningMembers().stream().map(this.cluster::replica).toList();
	}

	@Test
	void saveSessionSetsNoCookieForANewVisitor() {
		HttpResponse<String> response = get("/saved", "");
		assertThat(response.body()).isEqualTo("ok");
		assertThat(response.headers().allValues("Set-Cookie")).isEmpty();
	}

	/**
	 * Redis refuses the time to live of this bucket, and admits the request unchecked.
	 */
	@Test
	void largestBucketIsCounted() {
		assertThat(describe(get("/huge", newKey())))
			.isEqualTo("200 9007197107257344 of 9007199254740991, rate 1, cost 2147483647");
	}

	@Test
	void limitHoldsThroughAFailover() {
		String key = newKey();
		assertThat(statuses("/hourly", key, 2)).containsExactly(200, 200);
		int primary = this.cluster.primary();
		this.cluster.kill(primary);
		try {
			assertThat(statuses("/hourly", key, 3)).containsExactly(200, 429, 429);
		}
		finally {
			this.cluster.restart(primary);
			this.cluster.awaitReady();
		}
	}

	@Test
	void clientSharesTheBuckets() {
		String key = newKey();
		try (ConfigurableApplicationContext client = clientOf(this.cluster)) {
			assertThat(send(client, "/named", key).join().statusCode()).isEqualTo(200);
			assertThat(get("/named", key).statusCode()).isEqualTo(429);
		}
	}

	/** The primary is also without the handler during the rollout that adds it. */
	@Test
	void requestsAreAdmittedWhileThePrimaryStoresNoBuckets(CapturedOutput output) {
		try (EmbeddedVrCluster old = EmbeddedVrCluster.of(Gateway.class)
			.property("vr.transport.trusted-network", true)
			.properties(Map.of("vr.group", "gateway", "spring.cloud.gateway.server.webflux.enabled", false,
					"spring.cloud.gateway.server.webflux.redis.enabled", false, "spring.autoconfigure.exclude",
					VrGatewayAutoConfiguration.class.getName()))
			.size(1)
			.build()) {
			old.start();
			try (ConfigurableApplicationContext client = clientOf(old)) {
				assertThat(describe(send(client, "/named", newKey()).join())).startsWith("200 -1 ");
				assertThat(unchecked(client)).isOne();
				await().untilAsserted(() -> assertThat(output).contains("vr.gateway.store-buckets=true"));
			}
		}
	}

	private static ConfigurableApplicationContext clientOf(EmbeddedVrCluster group) {
		return new SpringApplicationBuilder(Gateway.class)
			.properties(Gateway.withoutRedis(Map.of("vr.mode", "client", "vr.group", "gateway", "server.port", 0,
					"vr.members", Objects.requireNonNull(group.status(0).replica()).members().get(0).address())))
			.run();
	}

	@Test
	void severalGroupsShareTheBuckets() {
		try (EmbeddedVrCluster groups = EmbeddedVrCluster.of(Gateway.class, Partitioned.class)
			.property("vr.transport.trusted-network", true)
			.properties(Gateway.withoutRedis(Map.of()))
			.size(1)
			.groups(2)
			.build()) {
			groups.start();
			String key = newKey();
			assertThat(send(groups.group(1).replica(0), "/named", key).join().statusCode()).isEqualTo(200);
			assertThat(send(groups.group(0).replica(0), "/named", key).join().statusCode()).isEqualTo(429);
		}
	}

	@Test
	void restoredGroupStartsWithFullBuckets(@TempDir Path directory) {
		String key = newKey();
		assertThat(statuses("/named", key, 2)).containsExactly(200, 429);
		Path backup = directory.resolve("backup");
		this.cluster.takeBackup(this.cluster.primary(), backup);
		try (EmbeddedVrCluster restored = builder(Map.of("vr.restore.from", backup.toString())).size(1).build()) {
			restored.start();
			assertThat(describe(send(restored.replica(0), "/named", key).join())).startsWith("200 0 ");
			assertThat(send(restored.replica(0), "/named", key).join().statusCode()).isEqualTo(429);
		}
	}

	@Test
	void withoutAQuorumRequestsAreAdmittedAndCounted() {
		try (EmbeddedVrCluster small = builder(Map.of("vr.gateway.timeout", "1s")).build()) {
			small.start();
			ConfigurableApplicationContext gateway = small.replica(2);
			String key = newKey();
			await().atMost(Duration.ofMinutes(1)).until(() -> send(gateway, "/named", key).join().statusCode() == 429);
			small.kill(0);
			small.kill(1);
			await().atMost(Duration.ofMinutes(1)).until(() -> send(gateway, "/named", key).join().statusCode() == 200);
			double before = unchecked(gateway);
			assertThat(describe(send(gateway, "/named", key).join())).isEqualTo("200 -1 of 3600, rate 1, cost 3600");
			assertThat(unchecked(gateway)).isEqualTo(before + 1);
			assertThat(send(gateway, "/saved", "").join().statusCode()).as("an unused session is not stored")
				.isEqualTo(200);
		}
	}

	private static double unchecked(ConfigurableApplicationContext gateway) {
		return gateway.getBean(MeterRegistry.class).get("vr.gateway.unchecked").functionCounter().count();
	}

	/** Several groups need a partitioned map. */
	static class Partitioned {

		Partitioned(ReplicatedState state) {
			state.partitionedMap("notes", String.class, String.class);
		}

	}

}
