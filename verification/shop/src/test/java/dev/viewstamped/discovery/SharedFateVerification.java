package dev.viewstamped.discovery;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpServer;
import dev.viewstamped.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Faults that the instances of an application share: a bad release, a lost zone, a
 * poisonous request, a proxy and a second installation. A client checks every
 * acknowledged write.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class SharedFateVerification extends ShopProcesses {

	private static final String[] BROKEN = { "--shop.broken=true", "--vr.application.release=2.0" };

	@Test
	void releaseThatIsNeverReadyNeitherVotesNorLeads() throws Exception {
		open(10, 11, 12);
		start(20, NAME, "shop", BROKEN);
		start(21, NAME, "shop", BROKEN);
		publishAll();
		awaitNormal(20, 21);
		this.load.endPhase("Beside two broken instances");
		assertThat(members(20)).containsExactlyInAnyOrder(10, 11, 12);
		kill(20);
		kill(21);
		this.load.endPhase("After their crash");
		assertThat(this.load.failures()).isZero();
		this.load.verify();
	}

	@Test
	void oneInstanceFormsAGroupAndOutlivesABrokenRollout() throws Exception {
		open(10);
		assertThat(log(10)).contains("The group has one voter").doesNotContain("Member -1", "state-lost");
		start(20, NAME, "shop", BROKEN);
		publishAll();
		awaitNormal(20);
		this.load.endPhase("Beside the broken instance");
		kill(20);
		publishAll();
		this.load.endPhase("After its crash");
		assertThat(this.load.failures()).isZero();
		this.load.verify();
	}

	@Test
	void twoInstancesFormAGroupAndContinueAfterACrash() throws Exception {
		open(10, 11);
		assertThat(health(10).path("membersWarning").asString()).contains("two voters");
		kill(10);
		add(10);
		this.load.endPhase("Crash of one of two");
		this.load.verify();
	}

	@Test
	void sixInstancesOutliveTheirPrimarysZone() throws Exception {
		for (int host = 10; host < 16; host++) {
			start(host, NAME, "shop", "--vr.discovery.location=zone-%s/node-%s".formatted(zone(host), host));
		}
		open();
		assertThat(members(10)).map(SharedFateVerification::zone).doesNotHaveDuplicates();
		assertThat(health(10).has("locationWarning")).isFalse();
		int lost = zone(primary());
		for (int host : List.of(2 * lost, 2 * lost + 1)) {
			this.network.isolate(host);
			kill(host);
		}
		int survivor = this.serving.get(0);
		await(() -> assertThat(this.serving).containsAll(members(survivor)));
		this.load.endPhase("Loss of a zone");
		await(() -> assertThat(health(survivor).path("locationWarning").asString())
			.contains("Most voters are in 'zone-"));
		this.load.verify();
	}

	@Test
	void twoVotersCrashSevenSecondsApart() throws Exception {
		open(10, 11, 12, 13);
		JsonNode groupId = status(10).get("groupId");
		int first = primary();
		int second = backups().get(0);
		kill(first);
		long start = System.nanoTime();
		await(() -> assertThat(members(second)).hasSize(3).doesNotContain(first));
		print("The crashed member was replaced (target: 3 s)", start);
		TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(7) - System.nanoTime());
		kill(second);
		this.load.endPhase("Two crashes");
		assertThat(status(this.serving.get(0)).get("groupId")).isEqualTo(groupId);
		this.load.verify();
	}

	@Test
	void groupThatAcceptsLossContinuesAfterTwoBackupsRestart() throws Exception {
		this.settings.add("--vr.on-state-loss=continue");
		open(10, 11, 12, 13);
		int survivor = primary();
		List<Integer> backups = backups();
		ChildProcess.killTogether(backups.stream().map(this::process).toList());
		// The recovery logs the customer out, so the load pauses until the next login
		this.serving.clear();
		for (int host : backups) {
			kill(host);
			start(host, NAME, "shop");
		}
		this.processes.keySet().forEach(this::awaitReady);
		await(() -> assertThat(this.customer.send(survivor, "GET", "/me").statusCode()).isIn(302, 401));
		this.customer.logIn(survivor);
		this.serving.addAll(this.processes.keySet());
		this.load.endPhase("Restart of both backups");
		assertThat(health(survivor).path("recovery").asString()).contains("no survivor held");
		await(() -> assertThat(members(survivor)).hasSize(3));
		this.load.verify();
	}

	@Test
	void survivorThatMayLackWritesWaitsForTheOperator() throws Exception {
		open(10, 11, 12);
		int survivor = backups().get(0);
		this.serving.remove(Integer.valueOf(survivor));
		this.network.isolate(survivor);
		this.load.endPhase("Without one instance");
		this.load.verify();
		List<Integer> others = List.copyOf(this.serving);
		others.forEach(this::kill);
		this.network.heal(survivor);
		for (int host : others) {
			start(host, NAME, "shop");
		}
		awaitCondition(survivor, "VR_ONSTATELOSS=continue");
		assertThat(this.customer.send(survivor, "POST", "/counter").statusCode()).isEqualTo(503);
	}

	@Test
	void groupOfTwoOutOfThreeSaysThatItCouldNotFormAgain() throws Exception {
		open(10, 11, 12);
		int backup = backups().get(0);
		this.serving.remove(Integer.valueOf(backup));
		process(backup).stop(Duration.ofMinutes(6));
		kill(backup);
		publishAll();
		await(() -> assertThat(health(primary()).path("membersWarning").asString()).contains("too small to form again",
				"VR_DISCOVERY_MININSTANCES=2"));
	}

	@Test
	void proxyThatAnswers403StallsARollout() throws Exception {
		open(10, 11, 12);
		HttpServer proxy = HttpServer.create(new InetSocketAddress(PrivateNetwork.address(PrivateNetwork.TEST), 0), 0);
		proxy.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(403, -1);
			exchange.close();
		});
		proxy.start();
		try {
			List<Integer> later = List.of(20, 21, 22);
			for (int host : later) {
				start(host, NAME, "shop");
				for (int old : this.serving) {
					this.network.intercept(host, old, proxy.getAddress().getPort());
				}
			}
			publishAll();
			later.forEach((host) -> awaitCondition(host, "vr.bootstrap-date="));
			this.load.endPhase("Behind a proxy");
			for (int host : later) {
				assertThat(this.operator.send(host, "GET", "/actuator/health/readiness").statusCode()).isEqualTo(503);
				assertThat(status(host).path("condition").toString()).contains("HTTP status 403",
						"replaced by an empty one");
			}
			this.load.verify();
		}
		finally {
			proxy.stop(0);
		}
	}

	@Test
	void installationsWithTheSameNameAndSecretStayApart() throws Exception {
		open(10, 11, 12);
		JsonNode production = status(10).get("groupId");
		List<Integer> staging = new ArrayList<>(List.of(30, 31));
		for (int host : staging) {
			this.network.moveToStaging(host);
			start(host, NAME, "staging", "--vr.discovery.min-instances=2");
		}
		this.network.publish(Map.of(NAME, this.serving, NAME + ".staging", staging));
		staging.forEach(this::awaitReady);
		JsonNode other = status(30).get("groupId");

		// The record in production is stale as well
		int reused = backups().get(0);
		kill(reused);
		this.network.moveToStaging(reused);
		start(reused, NAME, "staging");
		staging.add(reused);
		start(40, "third", "third");
		this.network.publish(Map.of(NAME, List.of(10, 11, 12), NAME + ".staging", staging, "third", List.of(30, 40)));
		awaitReady(reused);
		awaitCondition(40,
				"belongs to the installation 'shop-headless.staging.apps.test', but this instance to 'third.apps.test'");
		this.load.endPhase("Beside another installation");
		for (int host : staging) {
			assertThat(status(host).get("groupId")).isEqualTo(other).isNotEqualTo(production);
			awaitReady(host);
		}
		this.load.verify();
	}

	private static int zone(int host) {
		return host / 2;
	}

}
