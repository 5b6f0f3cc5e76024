package dev.viewstamped.embedded;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.Command;
import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A member whose memory does not keep what was written there.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
class RepairTests {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final int WRONG = 2;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "memory", "durable" })
	void memberThatHasDivergedStopsAndIsRepairedOnTheOperatorsWord(String mode, CapturedOutput output)
			throws Exception {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(FaultyApplication.class)
			.property("vr.storage.mode", mode)
			.property("vr.storage.directory", this.directory.toString())
			.property("vr.checkpoint.interval", 10)
			.property("management.endpoints.web.exposure.include", "*")
			.property("management.endpoint.vr.access", "unrestricted")
			.property("management.endpoint.health.show-details", "always")
			.timeout(PATIENCE)
			.build()) {
			cluster.start();
			Awaitility.await().atMost(PATIENCE).until(() -> {
				operations(cluster, 0).execute(new Stamp());
				return report(cluster, WRONG).status() == Status.STOPPED;
			});
			GroupCondition condition = Objects.requireNonNull(cluster.node(WRONG).report().condition());
			assertThat(condition.code()).isEqualTo(Code.DIVERGED);
			assertThat(condition.message()).containsPattern("after op \\d+ has digest [0-9a-f]{64}")
				.contains("POST /actuator/vr/repair");
			HttpResponse<String> health = send(cluster, "GET", "/actuator/health/vr");
			assertThat(health.statusCode()).isEqualTo(503);
			assertThat(health.body()).contains("\"status\":\"DOWN\"").contains(condition.message());
			assertThat(report(cluster, WRONG).figures().checkpoints().divergences()).isPositive();
			assertThatException().isThrownBy(() -> operations(cluster, WRONG).execute(new Stamp()));
			operations(cluster, 1).execute(new Stamp());
			cluster.replica(WRONG).getBean(FaultyMemory.class).mended.set(true);

			assertThat(send(cluster, "POST", "/actuator/vr/repair").statusCode()).isEqualTo(202);
			cluster.awaitReady();
			long latest = operations(cluster, 0).execute(new Stamp());
			assertThat(operations(cluster, WRONG).query(new Latest(), ReadOptions.linearizable())).isEqualTo(latest);
			Awaitility.await()
				.atMost(PATIENCE)
				.until(() -> operations(cluster, WRONG).query(new Latest(), ReadOptions.stale()) == latest);
			assertThat(cluster.node(WRONG).report().condition()).isNull();
			assertThat(send(cluster, "POST", "/actuator/vr/repair").statusCode()).isEqualTo(409);
			assertThat(output).contains("Member 2 of group 'vr' is being repaired: it discards its state up to op ");
		}
	}

	private static ReplicaReport report(EmbeddedVrCluster cluster, int memberId) {
		return Objects.requireNonNull(cluster.node(memberId).report().replica());
	}

	private static VrOperations operations(EmbeddedVrCluster cluster, int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	private static HttpResponse<String> send(EmbeddedVrCluster cluster, String method, String path) throws Exception {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create(cluster.baseUrl(WRONG) + path))
				.method(method, HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.ofString());
	}

	record Stamp() implements Command<Long> {

	}

	record Latest() implements Query<Long> {

	}

	/**
	 * The service, in memory that turns up something that nobody has written.
	 */
	static class FaultyMemory implements StateMachine {

		private final AtomicBoolean mended = new AtomicBoolean();

		private final ServiceStateMachine service;

		FaultyMemory(ServiceStateMachine service, boolean faulty) {
			this.service = service;
			this.mended.set(!faulty);
		}

		@Override
		public Snapshot snapshot() {
			Snapshot snapshot = this.service.snapshot();
			return this.mended.get() ? snapshot : snapshot.with("faulty", new byte[1]);
		}

		@Override
		public void restore(long opNumber, Snapshot snapshot) {
			this.service.restore(opNumber, snapshot);
		}

		@Override
		public boolean knows(byte[] command) {
			return this.service.knows(command);
		}

		@Override
		public HandlerResult execute(Invocation invocation, byte[] command) {
			return this.service.execute(invocation, command);
		}

		@Override
		public void appended(long opNumber, byte[] payload) {
			this.service.appended(opNumber, payload);
		}

		@Override
		public void forgetAppended() {
			this.service.forgetAppended();
		}

		@Override
		public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
			return this.service.apply(viewstamp, timestampNanos, payload);
		}

		@Override
		public byte[] query(byte[] query) {
			return this.service.query(query);
		}

	}

	static class Stamps {

		private final ReplicatedMap<String, Long> stamps;

		Stamps(ReplicatedState state) {
			this.stamps = state.map("stamps", String.class, Long.class);
		}

		@ReplicatedCommand
		Long stamp(Stamp command) {
			Long before = this.stamps.get("count");
			long count = (before != null) ? before + 1 : 1;
			this.stamps.put("count", count);
			return count;
		}

		@ReplicatedQuery
		Long latest(Latest query) {
			return Objects.requireNonNullElse(this.stamps.get("count"), 0L);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class FaultyApplication {

		@Bean
		FaultyMemory stateMachine(HandlerRegistry registry, PayloadMapper mapper, ReplicatedMaps maps,
				@Value("${vr.member-id}") int memberId) {
			return new FaultyMemory(new ServiceStateMachine(registry, mapper, maps, 1 << 20, StateShares.DEFAULT),
					memberId == WRONG);
		}

		@Bean
		Stamps stamps(ReplicatedState state) {
			return new Stamps(state);
		}

	}

}
