package dev.viewstamped.embedded;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for repairing a member whose in-memory state is corrupt.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class RepairTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int FAULTY_MEMBER = 2;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@MethodSource("dev.viewstamped.Thoroughness#storageModes")
	void divergedMemberStopsAndIsRepairedOnRequest(String mode, CapturedOutput output) throws Exception {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(FaultyApplication.class)
			.property("vr.storage.mode", mode)
			.property("vr.storage.directory", this.directory.toString())
			.property("vr.checkpoint.interval", 10)
			.property("management.endpoints.web.exposure.include", "*")
			.property("management.endpoint.vr.access", "unrestricted")
			.property("management.endpoint.health.show-details", "always")
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			Awaitility.await().atMost(TIMEOUT).until(() -> {
				operations(cluster, 0).execute(new Stamp());
				return report(cluster, FAULTY_MEMBER).status() == Status.STOPPED;
			});
			GroupCondition condition = Objects
				.requireNonNull(cluster.replica(FAULTY_MEMBER).getBean(VrNode.class).report().condition());
			assertThat(condition.code()).isEqualTo(Code.DIVERGED);
			assertThat(condition.message()).containsPattern("after op \\d+ has digest [0-9a-f]{64}")
				.contains("POST /actuator/vr/repair");
			HttpResponse<String> health = send(cluster, "GET", "/actuator/health/vr");
			assertThat(health.statusCode()).isEqualTo(503);
			assertThat(health.body()).contains("\"status\":\"DOWN\"").contains(condition.message());
			assertThat(report(cluster, FAULTY_MEMBER).statistics().checkpoints().divergences()).isPositive();
			assertThatException().isThrownBy(() -> operations(cluster, FAULTY_MEMBER).execute(new Stamp()));
			operations(cluster, 1).execute(new Stamp());
			HttpResponse<String> backup = send(cluster, "POST", "/actuator/vr/backup?consistency=stale");
			assertThat(backup.statusCode()).isEqualTo(503);
			assertThat(backup.body()).contains("cannot be trusted", "'diverged'");

			HttpResponse<String> repair = send(cluster, "POST", "/actuator/vr/repair");
			assertThat(repair.statusCode()).isEqualTo(202);
			cluster.awaitReady();
			long latest = operations(cluster, 0).execute(new Stamp());
			assertThat(operations(cluster, FAULTY_MEMBER).query(new Latest(), ReadOptions.linearizable()))
				.isEqualTo(latest);
			Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> operations(cluster, FAULTY_MEMBER).query(new Latest(), ReadOptions.stale()) == latest);
			assertThat(cluster.replica(FAULTY_MEMBER).getBean(VrNode.class).report().condition()).isNull();
			assertThat(send(cluster, "POST", "/actuator/vr/repair").statusCode()).isEqualTo(409);
			assertThat(output).contains("Member 2 of group 'vr' is being repaired: it gives up its state up to op ");
			if (mode.equals("durable")) {
				assertSetAsideUntilRemoved(cluster, repair.body(), output);
			}
		}
	}

	private static void assertSetAsideUntilRemoved(EmbeddedVrCluster cluster, String answer, CapturedOutput output)
			throws Exception {
		String path = JsonMapper.shared()
			.readTree(send(cluster, "GET", "/actuator/health/vr").body())
			.at("/details/setAside/0")
			.asString();
		assertThat(Path.of(path, "superblock")).exists();
		assertThat(answer).contains(Path.of(path).getFileName().toString());
		assertThat(output).contains("set aside in " + path);
		FileSystemUtils.deleteRecursively(Path.of(path));
		assertThat(send(cluster, "GET", "/actuator/health/vr").body()).doesNotContain("setAside");
	}

	private static ReplicaReport report(EmbeddedVrCluster cluster, int memberId) {
		return Objects.requireNonNull(cluster.replica(memberId).getBean(VrNode.class).report().replica());
	}

	private static VrOperations operations(EmbeddedVrCluster cluster, int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	private static HttpResponse<String> send(EmbeddedVrCluster cluster, String method, String path) throws Exception {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create(cluster.baseUrl(FAULTY_MEMBER) + path))
				.method(method, HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.ofString());
	}

	record Stamp() implements Command<Long> {

	}

	record Latest() implements Query<Long> {

	}

	/**
	 * Corrupts the applied state of one replica once, as faulty memory would.
	 */
	static class FaultyMemory implements ChangeListener<String, Long> {

		private final StateMaps applied;

		private boolean corrupted;

		FaultyMemory(ServiceStateMachine service) {
			this.applied = (StateMaps) Objects.requireNonNull(ReflectionTestUtils.getField(service, "applied"));
		}

		@Override
		public void onChange(Change<String, Long> change) {
			if (!this.corrupted) {
				this.corrupted = true;
				this.applied.map("faulty").put(new byte[1], new byte[1]);
			}
		}

		@Override
		public void onRestore() {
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
		Stamps stamps(ReplicatedState state, ReplicaGroup group, @Value("${vr.member-id}") int memberId) {
			Stamps stamps = new Stamps(state);
			if (memberId == FAULTY_MEMBER) {
				group.service().changes().listen(stamps.stamps, new FaultyMemory(group.service()));
			}
			return stamps;
		}

	}

}
