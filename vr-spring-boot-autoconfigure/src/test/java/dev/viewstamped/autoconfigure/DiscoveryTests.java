package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpServer;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Application;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Read;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.status.TimelineEvent;
import dev.viewstamped.internal.transport.KeyStores;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Integration tests in which applications with real web servers find each other by
 * discovery.
 */
@Tag("slow")
@Timeout(240)
class DiscoveryTests extends DiscoveringApplications {

	@Test
	void groupFormsOnceEveryAddressHasAnsweredAndFurtherInstancesJoin() throws IOException {
		String[] paths = { "--server.servlet.context-path=/shop", "--spring.mvc.servlet.path=/app",
				"--vr.bootstrap-date=" + LocalDate.now(ZoneOffset.UTC) };
		this.answers = (index) -> List.of(0, 1, 2, 3, 4);
		IntStream.range(0, 4).forEach((index) -> start(index, paths));
		awaitCondition(0, "Waiting for " + address(4) + " (connection refused)");
		HttpServer olderRelease = HttpServer.create(new InetSocketAddress("127.0.0.1", this.firstPort + 4), 0);
		olderRelease.start();
		try {
			assertThat(append(3, "a")).isEqualTo("a");
			assertThat(replica(3).configuration().members()).hasSize(3);
			start(5, paths[0], paths[1], "--vr.mode=client");
			assertThat(append(5, "b")).isEqualTo("ab");
		}
		finally {
			olderRelease.stop(0);
		}
	}

	@Test
	@Tag("thorough")
	void youngerGroupYieldsAlthoughOnlyTheOlderOneDiscoversIt() throws IOException {
		this.answers = List::of;
		start(1, ALONE);
		append(1, "older");
		start(0, ALONE);
		append(0, "younger");
		this.answers = (index) -> (index == 1) ? List.of(0, 1) : List.of(0);
		awaitCondition(0, "at " + address(1) + ", because it is younger");
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> group(0).operations().query(new Read(), ReadOptions.stale()));
		assertThat(staleBackup(0)).isNotEmptyFile();
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(List.of(0, 1))
				.allSatisfy((index) -> assertThat(group(index).node().timeline()).extracting(TimelineEvent::type)
					.contains(TimelineEvent.Type.OTHER_GROUP)));
		group(0).node().repair();
		assertThat(append(0, "!")).isEqualTo("older!");
	}

	/**
	 * The missing backup holds the first founders in the bootstrap protocol.
	 */
	@Test
	@Tag("thorough")
	void foundersAreChosenAgainIfOneDiesBeforeTheGroupForms() {
		start(0, "--vr.restore.from=" + this.directory.resolve("missing"));
		start(1, DURABLE);
		start(2, DURABLE);
		awaitCondition(1, "Member 0 cannot use its backup");
		kill(0);
		this.answers = (index) -> List.of(1, 2, 3);
		start(3, DURABLE);
		assertThat(append(1, "a")).isEqualTo("a");
		assertThat(replica(1).memberId()).isZero();
	}

	@Test
	@Tag("thorough")
	void firstGroupRestoresBackup() throws IOException {
		this.answers = List::of;
		start(4, ALONE);
		append(4, "a");
		Path backup = staleBackup(4);
		kill(4);
		this.answers = (index) -> List.of(0, 1, 2, 3);
		IntStream.range(0, 4).forEach((index) -> start(index, "--vr.restore.from=" + backup));
		assertThat(append(3, "b")).isEqualTo("ab");
	}

	@Test
	@Tag("thorough")
	void durableMemberWithoutLookupAndOneThatHasMovedResumeTogether() {
		IntStream.range(0, 3).forEach((index) -> start(index, DURABLE));
		IntStream.range(0, 3).forEach((index) -> append(index, "a"));
		killAll();
		this.answers = (index) -> {
			Assert.state(index == 3, "The registry is down");
			return List.of(0, 1, 3);
		};
		start(3, DURABLE, ALONE, "--vr.storage.directory=" + this.directory.resolve("2"));
		start(0, DURABLE);
		assertThat(append(3, "b")).isEqualTo("aaab");
		assertThat(replica(0).configuration().members()).contains(new Member(2, address(3)));
	}

	@Test
	@Tag("thorough")
	void memberWhosePeersAreAllGoneFindsTheGroupAgain() {
		String quick = "--vr.discovery.replace-after=1s";
		IntStream.range(0, 3).forEach((index) -> start(index, DURABLE, quick));
		append(0, "a");
		for (int old = 0; old < 3; old++) {
			int added = old + 3;
			this.answers = (index) -> List.of(0, 1, 2, 3, 4, 5);
			start(added, quick);
			append(added, "b");
			kill(old);
			Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> replica(added).available()
						&& replica(added).configuration().contains(replica(added).memberId()));
		}
		start(0, DURABLE);
		assertThat(append(0, "c")).isEqualTo("abbbc");
		assertThat(replica(0).memberId()).isGreaterThan(5);
	}

	@Test
	@Tag("thorough")
	void conditionsNameInstancesWithOtherSettings() {
		start(0);
		start(1, "--vr.transport.secret=another-secret-than-that");
		start(2, "--vr.group=other");
		awaitCondition(0,
				address(1) + " (has a different vr.transport.secret), " + address(2) + " (has a different vr.group)");
		this.answers = (index) -> List.of(0, 3);
		start(3, "--vr.bootstrap=never");
		awaitCondition(0, "a new group is refused by " + address(3));
	}

	/**
	 * The certificate is for {@code localhost}, and discovery connects to an IP address.
	 */
	@Test
	@Tag("thorough")
	void certificateNeedsOnlyTheDnsName() throws Exception {
		Path keys = this.directory.resolve("keys.p12");
		KeyStores.create("shop", keys);
		List<String> args = new ArrayList<>(
				List.of(ALONE, "--server.ssl.bundle=tls", "--vr.discovery.dns=localhost:" + this.firstPort));
		for (String store : List.of("keystore", "truststore")) {
			args.add("--spring.ssl.bundle.jks.tls." + store + ".location=" + keys);
			args.add("--spring.ssl.bundle.jks.tls." + store + ".password=" + KeyStores.PASSWORD);
		}
		this.running.put(0, application(0).run(args.toArray(String[]::new)));
		append(0, "a");
		args.add("--vr.address=" + address(1));
		this.running.put(1, application(1).run(args.toArray(String[]::new)));
		assertThat(append(1, "b")).isEqualTo("ab");
	}

	@Test
	void replicaNeedsSecret() {
		assertThatException()
			.isThrownBy(() -> new SpringApplicationBuilder(Application.class).run("--vr.discovery.dns=shop.invalid"))
			.havingRootCause()
			.withMessageStartingWith("Property 'vr.transport.secret' is not set");
	}

	@Test
	void markerIsNeverIgnored() {
		assertThatException().isThrownBy(() -> start(0, "--vr.kubernetes.bootstrap-marker=vr-cluster"))
			.havingRootCause()
			.withMessageContaining("a marker needs 'vr.discovery.dns'");
	}

	@Test
	@Tag("thorough")
	void survivorContinuesOnceTheOthersHaveRestartedAtTheirAddresses() {
		IntStream.range(0, 3).forEach((index) -> start(index, "--vr.on-state-loss=continue"));
		append(2, "a");
		awaitApplied(2, "a");
		kill(0);
		kill(1);
		start(0);
		start(1);
		assertThat(append(0, "b")).isEqualTo("ab");
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> replica(1).available() && replica(1).configuration().size() == 3);
	}

	@Test
	@Tag("thorough")
	void standbysThatOutliveAllMembersNeedOneCommand() {
		IntStream.range(0, 3).forEach(this::start);
		append(0, "a");
		this.answers = (index) -> List.of(0, 1, 2, 3, 4);
		start(3);
		start(4);
		append(3, "b");
		append(4, "c");
		awaitApplied(4, "abc");
		IntStream.range(0, 3).forEach(this::kill);
		awaitCondition(4, "{\"gone\":[0,1,2]}");
		int survivor = (replica(3).opNumber() > replica(4).opNumber()) ? 3 : 4;
		assertThat(group(survivor).node().forceRecovery(Set.of(0, 1, 2)).join())
			.isInstanceOf(ForcedRecoveryOutcome.Recovered.class);
		append(3, "d");
		assertThat(append(4, "e")).isEqualTo("abcde");
	}

}
