package dev.viewstamped.discovery;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.ChildProcess;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Faults after which a group must serve again without an operator. A client checks every
 * acknowledged write.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class UnattendedVerification extends ShopProcesses {

	private static final String ACCEPT_LOSS = "--vr.on-state-loss=continue";

	@Test
	void primaryCrashesJustAfterAnEviction() throws Exception {
		open(10, 11, 12);
		int evicted = backups().get(0);
		this.serving.remove(Integer.valueOf(evicted));
		this.network.ignoreConnections(evicted);
		process(evicted).terminate();
		Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> log(evicted).contains("after draining"));
		int primary = primary();
		kill(evicted);
		kill(primary);
		assertThat(log(this.serving.get(0))).contains("Released standby").doesNotContain("Removed standby");
		// The record of the evicted instance stays, and its address is silent
		start(primary, NAME, "shop");
		serve(primary);
		this.load.endPhase("Eviction and crash");
		assertThat(health(primary).path("recovery").asString()).contains("No acknowledged command was lost");
		this.load.verify();
	}

	@Test
	void rolloutToAnotherPortStallsWithAFullSurgeAndAnEviction() throws Exception {
		open(10, 11, 12);
		List<Integer> surge = List.of(20, 21, 22);
		for (int host : surge) {
			start(host, NAME, "shop", "--server.port=9090");
		}
		publishAll();
		surge.forEach((host) -> awaitLog(host, "Started ShopApplication"));
		this.serving.remove(Integer.valueOf(12));
		process(12).stop(Duration.ofMinutes(6));
		kill(12);
		publishAll();
		Awaitility.await().during(Duration.ofSeconds(45)).atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			for (int host : surge) {
				assertThat(log(host)).doesNotContain("Formed a new");
			}
		});
		assertThat(log(20)).contains("No group forms until", "connection refused");
		this.load.verify();
	}

	@Test
	void twoInstancesCrashSecondsApart() throws Exception {
		open(10, 11);
		this.load.verify();
		kill(10);
		Files.delete(this.network.log("host-10"));
		start(10, NAME, "shop");
		awaitLog(10, "of 2 in group");
		kill(11);
		add(11);
		serve(10);
		assertThat(log(10)).contains("is lost, because no instance has it any more");
		checkWrites("After both crashes");
	}

	@Test
	void timeOfAllInstancesEndsAsAReplacementHasFetchedTheState() throws Exception {
		this.settings.add(ACCEPT_LOSS);
		for (int host : List.of(10, 11, 12)) {
			start(host, NAME, "shop", "--vr.drain.timeout=2m", "--spring.lifecycle.timeout-per-shutdown-phase=3m");
		}
		open();
		this.load.verify();
		long counter = this.customer.get(10, "/counter").asLong();
		List<Integer> old = List.copyOf(this.serving);
		start(20, NAME, "shop");
		publishAll();
		old.forEach((host) -> process(host).terminate());
		awaitLog(20, "Recovered the state");
		ChildProcess.killTogether(old.stream().map(this::process).toList());
		for (int host : old) {
			this.network.ignoreConnections(host);
			kill(host);
		}
		publishAll();
		awaitLog(20, "An automatic recovery");
		serve(20);
		assertThat(this.customer.send(20, "GET", "/me").statusCode()).as("the login has ended").isIn(302, 401);
		this.customer.logIn(20);
		assertThat(this.customer.get(20, "/counter").asLong()).isEqualTo(counter);
	}

	@Test
	void groupThatAcceptsLossResumesAfterTheOlderOneHasDied() throws Exception {
		this.settings.addAll(List.of("--vr.discovery.min-instances=1", ACCEPT_LOSS));
		add(10);
		this.serving.clear();
		this.network.isolate(10);
		List<Integer> younger = List.of(20, 21, 22);
		for (int host : younger) {
			start(host, NAME, "shop");
			this.network.publish(Map.of(NAME, younger.subList(0, younger.indexOf(host) + 1)));
			serve(host);
			// Readiness follows the vote
			assertThat(members(host)).contains(host);
		}
		JsonNode groupId = status(20).get("groupId");
		this.customer.logIn(20);
		this.load.start();
		publishAll();
		this.network.heal(10);
		younger.forEach((host) -> awaitCondition(host, "because it is younger than that group"));
		kill(10);
		publishAll();
		younger.forEach(this::awaitReady);
		this.load.endPhase("Yield and resumption");
		assertThat(status(20).get("groupId")).isEqualTo(groupId);
		this.load.verify();
	}

	@Test
	void applicationWhoseRunnerNeverReturnsSurvivesTheCrashOfItsFirstInstance() throws Exception {
		this.settings.add("--vr.discovery.min-instances=1");
		start(10, NAME, "shop", "--shop.endless=true");
		publishAll();
		awaitNormal(10);
		start(11, NAME, "shop", "--shop.endless=true");
		start(12, NAME, "shop", "--shop.endless=true");
		publishAll();
		await(() -> assertThat(members(10)).hasSize(3));
		awaitNormal(10, 11, 12);
		this.serving.addAll(this.processes.keySet());
		this.customer.logIn(10);
		this.load.start();
		this.load.endPhase("Three voters");
		kill(10);
		this.load.endPhase("Crash of the first");
		this.load.verify();
	}

	@Test
	void survivorThatWasCutOffAndAcceptsLossLogsNobodyInAgain() throws Exception {
		this.settings.add(ACCEPT_LOSS);
		open(10, 11, 12);
		Customer leaving = new Customer();
		leaving.logIn(10);
		int survivor = backups().get(0);
		this.serving.remove(Integer.valueOf(survivor));
		long beforeCut = this.customer.get(survivor, "/counter").asLong();
		this.network.isolate(survivor);
		long cutNanos = System.nanoTime();
		this.load.endPhase("Without one instance");
		leaving.logOut(this.serving.get(0));
		this.load.verify();
		TimeUnit.NANOSECONDS.sleep(cutNanos + TimeUnit.SECONDS.toNanos(20) - System.nanoTime());
		List<Integer> others = List.copyOf(this.serving);
		for (int host : others) {
			kill(host);
		}
		this.network.heal(survivor);
		for (int host : others) {
			start(host, NAME, "shop");
		}
		this.processes.keySet().forEach(this::serve);
		assertThat(leaving.send(survivor, "GET", "/me").statusCode()).isIn(302, 401);
		assertThat(status(survivor).path("recovery").path("latest").path("outOfContactMillis").asLong())
			.isGreaterThan(19_000);
		assertThat(log(survivor)).contains("was out of contact for", "would issue lower ones");
		assertThat(health(others.get(0)).path("recovery").asString()).contains("was out of contact for",
				"all HTTP sessions");
		Customer returning = new Customer();
		returning.logIn(survivor);
		assertThat(returning.get(survivor, "/counter").asLong()).isGreaterThanOrEqualTo(beforeCut);
	}

	@Test
	void crashInAGroupOfTwoNeitherPausesLocksNorRaisesTokens() throws Exception {
		open(10, 11);
		int survivor = backups().get(0);
		int primary = primary();
		long first = this.customer.get(survivor, "/token").asLong();
		kill(primary);
		start(primary, NAME, "shop");
		awaitLog(survivor, "No acknowledged command is lost");
		awaitReady(survivor);
		long second = this.customer.get(survivor, "/token").asLong();
		assertThat(second).isGreaterThan(first);
		serve(primary);
		this.load.endPhase("Crash of one of two");
		this.load.verify();
		killAll();
		start(11, NAME, "shop");
		add(10);
		this.customer.logIn(10);
		assertThat(this.customer.get(10, "/token").asLong()).isGreaterThan(second);
	}

	@Test
	void twoVotersVanishWithTheirAddressesSevenSecondsApart() throws Exception {
		open(10, 11, 12, 13);
		JsonNode groupId = status(10).get("groupId");
		List<Integer> voters = List.of(primary(), backups().get(0));
		for (int host : voters) {
			this.network.ignoreConnections(host);
			kill(host);
			TimeUnit.SECONDS.sleep(7);
		}
		this.load.endPhase("Two voters have vanished");
		assertThat(status(this.serving.get(0)).get("groupId")).isEqualTo(groupId);
		this.load.verify();
	}

	/**
	 * Check the writes of a group that has begun empty.
	 */
	private void checkWrites(String phase) throws Exception {
		Customer next = new Customer();
		next.logIn(this.serving.get(0));
		CounterLoad writes = new CounterLoad(next, this.serving);
		writes.start();
		try {
			writes.endPhase(phase);
			writes.verify();
		}
		finally {
			writes.stop();
		}
	}

	private void killAll() throws InterruptedException {
		for (int host : List.copyOf(this.processes.keySet())) {
			kill(host);
		}
	}

	/**
	 * Wait for a line in a log, and return before the group has taken its next step.
	 */
	private void awaitLog(int host, String text) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(6))
			.pollInterval(Duration.ofMillis(20))
			.until(() -> log(host).contains(text));
	}

}
