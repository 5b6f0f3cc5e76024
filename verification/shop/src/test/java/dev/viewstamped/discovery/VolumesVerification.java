package dev.viewstamped.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An ordinary week of a durable group, under a client that checks every write and its
 * login.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class VolumesVerification extends ShopProcesses {

	/** The directory of each host. */
	private final Map<Integer, String> volumes = new HashMap<>();

	private String dnsName = "";

	@Test
	void dataSurvivesEveryStopMoveAndGrowth() throws Exception {
		run(Map.of(10, "a"));
		this.customer.logIn(10);
		this.load.start();
		this.load.endPhase("One instance");
		JsonNode groupId = status(10).get("groupId");
		stop(10);
		this.dnsName = NAME;
		run(Map.of(11, "a"));
		this.load.endPhase("A new address");
		run(Map.of(12, "b", 13, "c"));
		await(() -> assertThat(members(11)).containsExactlyInAnyOrder(11, 12, 13));
		this.load.endPhase("Three");
		run(Map.of(14, "d", 15, "e"));
		this.load.endPhase("Five");
		for (int host = 11; host <= 15; host++) {
			stop(host);
		}
		// The votes have moved to the last three, and the very last disk is lost
		run(Map.of(11, "d", 13, "a", 14, "c"));
		await(() -> assertThat(members(11)).containsExactlyInAnyOrder(11, 13, 14));
		this.load.endPhase("Shuffled addresses, without one voter's disk");
		List.of(11, 13, 14).forEach(this::kill);
		run(Map.of(11, "d", 13, "a", 14, "c"));
		this.load.endPhase("Killed, and at the old addresses");
		for (int host : List.of(11, 13, 14)) {
			kill(host);
			this.network.ignoreConnections(host);
		}
		run(Map.of(21, "a", 22, "c", 23, "d"));
		this.load.endPhase("Killed, and at new addresses");
		backToOne();
		assertThat(status(24).get("groupId")).isEqualTo(groupId);
		this.load.verify();
	}

	@Test
	void dataSurvivesTheSameWithTls() throws Exception {
		PrivateNetwork.run(PrivateNetwork.TEST,
				"cd %s && openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop -addext subjectAltName=DNS:%s"
					.formatted(this.directory, NAME));
		String bundle = "--spring.ssl.bundle.pem.vr.";
		this.settings.addAll(List.of("--vr.transport.port=7640", "--vr.transport.ssl-bundle=vr",
				bundle + "keystore.certificate=file:tls.crt", bundle + "keystore.private-key=file:tls.key",
				bundle + "truststore.certificate=file:tls.crt"));
		dataSurvivesEveryStopMoveAndGrowth();
	}

	@Test
	void listedMembersMoveToDiscoveryAndFenceACopy() throws Exception {
		this.settings.add("--vr.members=host-10:8080,host-11:8080,host-12:8080");
		publishAll();
		run(Map.of(10, "a", 11, "b", 12, "c"));
		this.customer.logIn(10);
		this.load.start();
		this.settings.clear();
		this.dnsName = NAME;
		for (int host = 10; host <= 12; host++) {
			stop(host);
			FileSystemUtils.copyRecursively(this.directory.resolve(volume(host)),
					this.directory.resolve("copy-of-" + volume(host)));
			run(Map.of(host, volume(host)));
		}
		this.load.endPhase("From vr.members to discovery");
		this.volumes.put(13, "copy-of-b");
		start(13, NAME, "shop");
		publishAll();
		awaitCondition(13, "one of the two directories is a copy");
		assertThat(this.directory.resolve("copy-of-b/fenced")).content().contains(PrivateNetwork.address(11));
		assertThat(status(13).get("storage").toString()).doesNotContain("memory");
		operate(13, "repair");
		serve(13);
		assertThat(members(13)).containsExactlyInAnyOrder(10, 11, 12);
		this.load.endPhase("A copy");
		this.load.verify();
	}

	@Test
	void copyOnALaptopDoesNotStartAndTheOriginalKeepsItsVote() throws Exception {
		run(Map.of(10, "a"));
		this.customer.logIn(10);
		stop(10);
		this.dnsName = NAME;
		run(Map.of(10, "a", 11, "b", 12, "c"));
		await(() -> assertThat(members(10)).containsExactlyInAnyOrder(10, 11, 12));
		this.load.start();
		this.load.endPhase("Three");
		stop(10);
		FileSystemUtils.copyRecursively(this.directory.resolve("a"), this.directory.resolve("laptop"));
		this.volumes.put(13, "laptop");
		start(13, "", "shop");
		assertThat(process(13).awaitExit(Duration.ofMinutes(2))).isOne();
		this.processes.remove(13);
		assertThat(log(13))
			.contains("APPLICATION FAILED TO START", "a group with 3 voters", "vr.restore.from",
					"Only if this is the original")
			.doesNotContain("Connection to member");
		run(Map.of(10, "a"));
		assertThat(status(10).get("memberId").asInt()).isZero();
		assertThat(members(11)).containsExactlyInAnyOrder(10, 11, 12);
		this.load.endPhase("After the copy");
		this.load.verify();
	}

	@Test
	void volumesThatWereNotMountedResumeWhenTheyAreMountedInTurn() throws Exception {
		JsonNode groupId = writeAndStartWithoutVolumes();
		mount(10, "a");
		awaitCondition(10, "mount the next instance's volume");
		assertThat(status(10).at("/condition/message").asString()).contains("The other group is younger");
		this.operator.get(11, "/actuator/health/readiness");
		mount(11, "b");
		awaitReady(10);
		awaitCondition(12, "Its directory is fenced");
		mount(12, "c");
		List.of(10, 11, 12).forEach(this::serve);
		assertThat(status(12).get("groupId")).isEqualTo(groupId);
		this.load.verify();
	}

	@Test
	void repairOfEachInstanceSetsItsDataAside() throws Exception {
		writeAndStartWithoutVolumes();
		String setAside = "";
		for (int host = 10; host <= 12; host++) {
			mount(host, List.of("a", "b", "c").get(host - 10));
			awaitCondition(host, "/actuator/vr/repair");
			operate(host, "repair");
			awaitReady(host);
			setAside = health(host).at("/setAside/0").asString();
			assertThat(log(host)).contains("set aside in " + setAside);
		}
		List.of(10, 11, 12).forEach(this::kill);
		this.dnsName = "";
		this.settings.add("--vr.restore.from=" + setAside);
		run(Map.of(13, "restored"));
		this.customer.logIn(13);
		this.load.verify();
	}

	/**
	 * Write to a group of three, and restart all of its instances without their volumes.
	 * @return the ID of that group
	 */
	private JsonNode writeAndStartWithoutVolumes() throws Exception {
		this.dnsName = NAME;
		run(Map.of(10, "a", 11, "b", 12, "c"));
		this.customer.logIn(10);
		this.load.start();
		this.load.endPhase("With volumes");
		this.load.verify();
		JsonNode groupId = status(10).get("groupId");
		for (int host = 10; host <= 12; host++) {
			stop(host);
		}
		run(Map.of(10, "container-a", 11, "container-b", 12, "container-c"));
		this.serving.clear();
		assertThat(status(10).get("groupId")).isNotEqualTo(groupId);
		assertThat(log(10)).contains("check that the volume is mounted");
		return groupId;
	}

	/** Restart an instance with a volume, without waiting for it to become ready. */
	private void mount(int host, String volume) throws Exception {
		stop(host);
		this.volumes.put(host, volume);
		start(host, NAME, "shop");
		publishAll();
	}

	private void backToOne() throws Exception {
		this.settings.add("--vr.discovery.voters=1");
		for (int host = 21; host <= 23; host++) {
			stop(host);
			run(Map.of(host, volume(host)));
		}
		await(() -> assertThat(members(21)).hasSize(1));
		stop(23);
		stop(22);
		this.load.endPhase("Back to one");
		stop(21);
		this.dnsName = "";
		run(Map.of(24, "a"));
		this.load.endPhase("One without discovery");
	}

	/** Start instances with the given directories, and wait until they are ready. */
	private void run(Map<Integer, String> instances) throws Exception {
		this.volumes.putAll(instances);
		long startNanos = System.nanoTime();
		for (int host : instances.keySet()) {
			List<String> arguments = new ArrayList<>();
			if (this.settings.stream().anyMatch((it) -> it.startsWith("--vr.members"))) {
				arguments.add("--vr.member-id=" + (host - 10));
			}
			start(host, this.dnsName, "shop", arguments.toArray(String[]::new));
		}
		publishAll();
		for (int host : instances.keySet()) {
			await(() -> this.operator.get(host, "/actuator/health/readiness"));
			this.serving.add(host);
		}
		print("Ready with " + new TreeMap<>(instances), startNanos);
	}

	private void stop(int host) throws Exception {
		long startNanos = System.nanoTime();
		this.serving.remove(Integer.valueOf(host));
		process(host).stop();
		this.processes.remove(host);
		publishAll();
		print("Stopped " + host, startNanos);
		assertThat(log(host)).doesNotContain("'vr.drain.timeout'");
	}

	private String volume(int host) {
		return Objects.requireNonNull(this.volumes.get(host));
	}

	@Override
	String storageOf(int host) {
		return "--vr.storage.directory=" + volume(host);
	}

	@Override
	void publishAll() throws Exception {
		this.network.publish(Map.of(NAME, this.processes.keySet(), "host-10", List.of(10), "host-11", List.of(11),
				"host-12", List.of(12)));
	}

}
