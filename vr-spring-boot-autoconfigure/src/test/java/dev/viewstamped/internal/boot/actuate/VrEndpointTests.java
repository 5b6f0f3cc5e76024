package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.ControllerReport.Blocked;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.jackson.EndpointJsonMapper;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the JSON of {@link VrEndpoint} byte for byte, because scripts depend on it.
 */
class VrEndpointTests {

	private static final List<ControllerReport> CONTROLLERS = List.of(
			new ControllerReport("membership", null, new Blocked("size-even", "use 3 or 5")),
			new ControllerReport("rollout", "evicted pod vr-2", null));

	private static VrEndpoint endpoint(VrNode node) {
		return new VrEndpoint(node, List::of, List::of, List.of(), Show.NEVER, () -> null, null);
	}

	private static void assertJson(@Nullable Object body, String expected) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(JacksonEndpointAutoConfiguration.class))
			.run((context) -> assertThat(context.getBean(EndpointJsonMapper.class).get().writeValueAsString(body))
				.isEqualTo(expected.replace("\n", "")));
	}

	@Test
	void clocks() {
		JsonObject node = new NodeDescription(Reports.withFastClock(), List.of(), null).describe(List.of());
		assertJson(node.only("clock", "peers"), """
				{"clock":{"agreed":true,"errorMillis":24.1,"offsetMillis":0.0,"rate":1.0,"wrong":false},
				"peers":[{"memberId":1,"connected":true,"reachable":false,"silentMillis":0,"build":{"protocol":1},
				"clock":{"offsetMillis":3500.0,"rate":1.2,"wrong":true,"countsForLeases":false},
				"lag":3,"roundTripMillis":0.412},
				{"memberId":2,"connected":false,"reachable":false,"clock":{"countsForLeases":false}}]}""");
	}

	@Test
	void memberOfALaterEpoch() {
		VrEndpoint endpoint = new VrEndpoint(Reports::reconfigured, List::of, () -> CONTROLLERS, List.of(), Show.NEVER,
				() -> null, null);
		assertJson(endpoint.node(),
				"""
						{"group":"config","groupId":"00112233445566778899aabbccddeeff","memberId":0,"role":"primary",
						"status":"normal","view":6,"epoch":1,"primary":{"memberId":0,"address":"localhost:8080"},
						"opNumber":128,"commitNumber":126,"checkpointNumber":0,"storage":"memory",
						"build":{"release":"1.10","protocol":2,"level":2},"versions":{"protocol":1},
						"upgrade":{"waitingFor":"member 3"},
						"configuration":[{"memberId":0,"address":"localhost:8080"},{"memberId":3,"address":"localhost:8083"},
						{"memberId":4,"address":"localhost:8084"}],"standbys":[{"memberId":5,"address":"localhost:8085"}],
						"quorum":{"size":3,"reachable":2,"replication":2,"viewChange":2,
						"tolerates":{"anyMembers":1,"backups":1},"toleratesNow":{"anyMembers":0,"backups":0}},
						"checkpoint":{"opNumber":0,"digest":"0000000000000000000000000000000000000000000000000000000000000000"},
						"log":{"firstOpNumber":1,"entries":128,"bytes":4096},
						"peers":[{"memberId":3,"connected":true,"reachable":true,"status":"normal","role":"backup","silentMillis":0,
						"build":{"release":"1.9","protocol":1},"lag":3,"roundTripMillis":0.412},
						{"memberId":4,"connected":false,"reachable":false},{"memberId":5,"connected":true,"reachable":false,"silentMillis":0,"build":{"protocol":1},
						"lag":70,"roundTripMillis":0.5}],
						"controllers":[{"name":"membership","blocked":{"code":"size-even","message":"use 3 or 5"}},
						{"name":"rollout","lastAction":"evicted pod vr-2"}]}""");
		assertJson(endpoint.part("epoch", null).getBody(), """
				{"epoch":1,"configuration":[{"memberId":0,"address":"localhost:8080"},
				{"memberId":3,"address":"localhost:8083"},{"memberId":4,"address":"localhost:8084"}],
				"oldConfiguration":[{"memberId":0,"address":"localhost:8080"},{"memberId":1,"address":"localhost:8081"},
				{"memberId":2}]}""");
		assertJson(endpoint.part("reconfiguration", null).getBody(), """
				{"epoch":1,"state":"complete","members":[
				{"memberId":0,"address":"localhost:8080","state":"member","lag":0},
				{"memberId":1,"address":"localhost:8084","state":"replaced"},
				{"memberId":3,"address":"localhost:8083","state":"member","lag":3},
				{"memberId":4,"address":"localhost:8084","state":"unreachable"}]}""");
	}

	@Test
	void durableMemberThatFetchesACheckpoint() {
		assertJson(endpoint(Reports::durable).node(),
				"""
						{"group":"config","groupId":"00112233445566778899aabbccddeeff","memberId":0,"role":"backup",
						"status":"normal","view":6,"epoch":0,"primary":{"memberId":1,"address":"localhost:8081"},
						"opNumber":128,"commitNumber":126,"checkpointNumber":100,"storage":"durable",
						"build":{"protocol":1},"versions":{"protocol":1},
						"configuration":[{"memberId":0,"address":"localhost:8080"},{"memberId":1,"address":"localhost:8081"},
						{"memberId":2}],"quorum":{"size":3,"reachable":2,"replication":2,"viewChange":2,
						"tolerates":{"anyMembers":1,"backups":1},"toleratesNow":{"anyMembers":0,"backups":0}},"checkpoint":{"opNumber":100,
						"digest":"0000000000000001000000000000000200000000000000030000000000000004","ageMillis":2500},
						"log":{"firstOpNumber":29,"entries":100,"bytes":4096},"journal":{"directory":"/data","bytes":1048576,
						"segments":2,"syncs":42,"lastSyncMillis":1.235,"checkpointNumber":90,"checkpointBytes":4711},
						"transfer":{"opNumber":300,"percent":45.6,"bytes":65536,"from":2},
						"peers":[{"memberId":1,"connected":true,"reachable":true},{"memberId":2,"connected":false,"reachable":false}]}""");
	}

	@Test
	void memberWithoutAQuorum() {
		assertJson(endpoint(Reports::noQuorum).part("status", null).getBody(),
				"""
						{"status":"normal","role":"backup","condition":{"code":"no-quorum","message":"Waiting for 1 more of 3 members. Do not restart this instance, because its memory may have the only copy of the data. See docs/reference/troubleshooting.md"}}""");
	}

	@Test
	void quorumsOfFiveMembersWithALimit() {
		assertThat(quorum(new QuorumReport(2, 4, 3, true))).isEqualTo(Map.of("size", 5, "reachable", 3, "replication",
				2, "viewChange", 4, "replicationQuorumMax", 2, "tolerates", Map.of("anyMembers", 1, "backups", 3),
				"toleratesNow", Map.of("anyMembers", 0, "backups", 1)));
		assertThat(quorum(new QuorumReport(2, 4, 3, false)).get("toleratesNow"))
			.isEqualTo(Map.of("anyMembers", 0, "backups", 0));
	}

	@Test
	void memberThatDoesNotAcknowledgeIsNotTolerated() {
		assertThat(quorum(new QuorumReport(2, 4, 5, true, Obstacle.DISK))).satisfies((quorum) -> {
			assertThat(quorum.get("reachable")).isEqualTo(5);
			assertThat(quorum.get("toleratesNow")).isEqualTo(Map.of("anyMembers", 0, "backups", 2));
		});
	}

	private static Map<?, ?> quorum(QuorumReport quorum) {
		Map<?, ?> node = (Map<?, ?>) endpoint(() -> Reports.withLimit(quorum)).node();
		return (Map<?, ?>) Objects.requireNonNull(node.get("quorum"));
	}

	@Test
	void replicaWithoutMemberId() {
		VrEndpoint endpoint = endpoint(Reports::joining);
		assertJson(endpoint.node(),
				"""
						{"group":"config","role":"none","status":"recovering","storage":"memory",
						"condition":{"code":"recovering","message":"Connecting to the group at one of 1 addresses. This instance does not protect the data yet. See docs/reference/troubleshooting.md"},
						"peers":[{"address":"localhost:8080","connected":true}]}""");
		assertJson(endpoint.part("view", null).getBody(), "{}");
		assertJson(endpoint.part("epoch", null).getBody(), "{}");
	}

	@Test
	void peersOfClientAreItsConfiguredAddresses() {
		List<ConnectionReport> connections = List.of(new ConnectionReport(2, "host:9402", true, null),
				new ConnectionReport(-1, "host:9401", false, "connection refused"));
		NodeReport report = new NodeReport("config", null, 2, null, connections, new TransportCounters(0, 0, 0, 0),
				null);
		VrEndpoint endpoint = new VrEndpoint(() -> report, () -> List.of("host:9401", "host:9402", "x:1"), List::of,
				List.of(), Show.NEVER, () -> null, null);
		assertJson(endpoint.node(), """
				{"group":"config","primary":{"memberId":2,"address":"host:9402"},
				"peers":[{"memberId":2,"address":"host:9402","connected":true},
				{"address":"host:9401","connected":false}]}""");
		assertJson(endpoint(() -> Reports.client(0)).part("view", null).getBody(), "{\"primary\":{\"memberId\":0}}");
	}

	@Test
	void responsesToOperatorRequests() {
		OperatedNode node = new OperatedNode();
		node.reply(Outcome.ACCEPTED, "done", 77);
		VrEndpoint endpoint = endpoint(node);
		assertJson(endpoint
			.actWith("reconfiguration", "0", List.of("localhost:8080", "localhost:8084", "localhost:8083"), null, null)
			.getBody(), """
					{"opNumber":77,"members":[{"memberId":0,"address":"localhost:8080"},
					{"memberId":3,"address":"localhost:8083"},{"memberId":4,"address":"localhost:8084"}]}""");
		assertJson(endpoint.act("leadership-transfer").getBody(), "{\"message\":\"done\"}");
	}

}
