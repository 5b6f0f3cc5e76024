package dev.viewstamped.discovery;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ordinary life of a group with discovery, under load.
 * <p>
 * It covers a first start with a name that does not resolve, a rollout, a partitioned
 * primary, an outage of DNS, and two groups that discover each other. Each instance runs
 * in a network namespace of its own, in 10.213.72.0/24, and knows only a DNS name and the
 * secret.
 * <p>
 * The longest write pause of each phase is printed but not checked, because up to seven
 * applications share the machine. The logs are in {@code target/discovery-logs}.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class DiscoveryVerification extends ShopProcesses {

	@Test
	void groupManagesItsOwnMembers() throws Exception {
		firstStart();
		rollout();
		partition();
		outageOfDns();
		twoGroups();
		this.load.verify();
		assertThat(this.customer.get(this.serving.get(0), "/ticks").values()).isNotEmpty().doesNotHaveDuplicates();
	}

	private void firstStart() throws Exception {
		for (int host = 10; host < 13; host++) {
			start(host, NAME, "shop");
		}
		for (int host : this.processes.keySet()) {
			awaitCondition(host, "'" + NAME + "' does not resolve");
		}
		this.network.publish(Map.of(NAME, List.of(10, 11, 12, 99)));
		awaitCondition(10, "Waiting for " + PrivateNetwork.address(99));
		publishAll();
		long start = System.nanoTime();
		this.processes.keySet().forEach(this::serve);
		print("The first group served after the stale record was removed", start);
		this.customer.logIn(10);
		this.load.start();
		this.load.endPhase("First start");
	}

	private void rollout() throws Exception {
		for (int old = 10; old < 13; old++) {
			add(old + 10);
			this.serving.remove(Integer.valueOf(old));
			process(old).stop();
			this.processes.remove(old);
			publishAll();
		}
		assertThat(members(22)).containsExactlyInAnyOrder(20, 21, 22);
		this.load.endPhase("Rollout (target: 500 ms)");
	}

	private void partition() throws Exception {
		add(23);
		int isolated = primary();
		int memberId = status(isolated).get("memberId").asInt();
		changePrice(1);
		this.network.isolate(isolated);
		await(() -> assertThat(members(23)).hasSize(3).doesNotContain(isolated));
		this.serving.remove(Integer.valueOf(isolated));
		changePrice(2);
		this.network.heal(isolated);
		long start = System.nanoTime();
		await(() -> assertThat(status(isolated).path("memberId").asInt(-1)).isGreaterThan(memberId));
		serve(isolated);
		print("The replaced member served again after the partition", start);
		assertThat(members(isolated)).hasSize(3).doesNotContain(isolated);
		assertThat(this.customer.get(isolated, "/prices/tea").asInt()).isEqualTo(2);
		this.load.endPhase("Partition of the primary, which keeps getting requests");
	}

	private void outageOfDns() throws Exception {
		JsonNode epoch = status(23).get("epoch");
		this.network.stopDns();
		start(24, NAME, "shop");
		awaitCondition(24, "no name server answers");
		// Longer than vr.discovery.replace-after
		Thread.sleep(12_000);
		assertThat(this.operator.send(24, "GET", "/actuator/health/readiness").statusCode()).isEqualTo(503);
		assertThat(status(23).get("epoch")).isEqualTo(epoch);
		this.load.endPhase("Outage of DNS");
		int crashed = primary();
		kill(crashed);
		long start = System.nanoTime();
		await(() -> assertThat(members(this.serving.get(0))).containsExactlyInAnyOrderElementsOf(this.serving));
		print("The crashed primary's place was filled without DNS (target: 3 s)", start);
		publishAll();
		this.network.startDns();
		serve(24);
		this.load.endPhase("Crash of the primary");
	}

	/**
	 * The second group has a database of its own, because two groups both run the job.
	 */
	private void twoGroups() throws Exception {
		List<Integer> younger = List.of(30, 31, 32);
		JsonNode groupId = status(24).get("groupId");
		List<Integer> older = List.copyOf(this.processes.keySet());
		for (int host : older) {
			this.network.separate(host, younger);
		}
		this.network.publish(Map.of(NAME, younger));
		for (int host : younger) {
			start(host, NAME, "split");
		}
		younger.forEach(this::awaitReady);
		assertThat(status(30).get("groupId")).isNotEqualTo(groupId);
		Customer other = new Customer();
		other.logIn(30);
		assertThat(other.send(31, "POST", "/counter").body()).isEqualTo("1");
		this.network.publish(Map.of(NAME, this.processes.keySet()));
		for (int host : older) {
			this.network.heal(host);
		}
		long start = System.nanoTime();
		younger.forEach((host) -> awaitCondition(host, "yields to group " + groupId.asString()));
		print("The younger group yielded", start);
		for (int host : List.of(primary(), 30)) {
			await(() -> assertThat(this.operator.get(host, "/actuator/vr/timeline").toString())
				.contains("other-group"));
		}
		for (int host : younger) {
			assertThat(other.send(host, "POST", "/counter").statusCode()).isEqualTo(503);
			operate(host, "backup?consistency=stale");
			operate(host, "repair");
			await(() -> assertThat(status(host).get("groupId")).isEqualTo(groupId));
			serve(host);
		}
		this.load.endPhase("Two groups");
	}

	private void changePrice(int price) throws Exception {
		assertThat(this.customer.send(23, "PUT", "/prices/tea?price=" + price).statusCode()).isEqualTo(200);
		for (int host : this.serving) {
			await(() -> assertThat(this.customer.get(host, "/prices/tea").asInt()).isEqualTo(price));
		}
	}

}
