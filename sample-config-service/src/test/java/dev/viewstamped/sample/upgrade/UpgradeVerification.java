package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.Http;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Upgrades a group from the current sources or a commit to an {@linkplain NextRelease
 * invented next release}, rolls it back, and upgrades it again, while clients write and
 * read. The group in memory then gains a witness and a smaller replication quorum.
 * <p>
 * Runs in both storage modes. No view change may wait for a timeout, and the upgraded
 * group must refuse a process of the old build.
 * <p>
 * {@code -Dupgrade.from} names a commit to start from. The other options are
 * {@code -Dupgrade.members=5}, {@code -Dupgrade.writers=16} and
 * {@code -Dupgrade.order=2,0,1} (or {@code primary-first} or {@code primary-last}). The
 * logs are in {@code target/upgrade}.
 */
class UpgradeVerification {

	private static final int MEMBERS = Integer.getInteger("upgrade.members", 3);

	private static final int WRITERS = Integer.getInteger("upgrade.writers", 16);

	/** The reasons for a view change that follow a timeout, during which writes wait. */
	private static final Set<String> TIMEOUTS = Set.of("primary-silent", "quorum-lost", "stalled");

	private static final int PORT = Integer.getInteger("upgrade.port", 31000);

	/** Longer than the request timeout of the replicas. */
	private static final Duration CLIENT_TIMEOUT = Deployment.REQUEST_TIMEOUT.plusSeconds(10);

	private static final long PAUSE_MILLIS = 100;

	private static final int FULL_MEMBERS_BESIDE_WITNESS = 4;

	private static final String EARLY_ENTRY = "/api/v1/configs/early/prod/paths%5B%2Fapi%2F**%5D";

	private static final String RECONFIGURATION = "/actuator/vr/reconfiguration";

	private static SampleJar first = SampleJar.current();

	private static SampleJar next = first;

	private final WriteGaps gaps = new WriteGaps();

	private final RegisterHistory history = new RegisterHistory();

	@BeforeAll
	static void build() throws IOException, InterruptedException {
		first = SampleJar.first();
		next = SampleJar.next();
	}

	@Test
	void upgradesInMemory() throws Exception {
		upgrade("memory", "primary-last", false, true);
	}

	@Test
	void upgradesOnDisk() throws Exception {
		upgrade("durable", "primary-first", true, false);
	}

	private void upgrade(String mode, String order, boolean crash, boolean grow) throws Exception {
		Path folder = Path.of("target", "upgrade", mode).toAbsolutePath();
		FileSystemUtils.deleteRecursively(folder);
		try (Deployment group = new Deployment(folder, PORT, MEMBERS, mode.equals("durable"));
				Clients clients = new Clients(group::urls, this.history, this.gaps, CLIENT_TIMEOUT, PAUSE_MILLIS)) {
			group.start(first);
			group.startClient(first);
			JsonNode early = Http.json(new Http(group.member(0).url()).putBody(EARLY_ENTRY,
					"{\"value\":\"été\\n\",\"comment\":\"before the upgrade\"}"));
			clients.start(WRITERS);
			group.await("the first writes", () -> this.gaps.acknowledgedSoFar() > 10 * WRITERS);
			step(group, "nothing", () -> TimeUnit.SECONDS.sleep(2));
			int current = group.awaitSame("/versions/protocol").asInt();
			roll(group, order, next, crash, "--vr.upgrade.soak=never");
			JsonNode supported = group.awaitSame("/build/protocol");
			assertThat(supported.asInt()).isGreaterThan(current);
			assertThat(group.awaitSame("/versions/protocol").asInt()).isEqualTo(current);
			roll(group, order, first, false);
			roll(group, order, next, false, "--vr.upgrade.soak=0s");
			step(group, "upgrade to protocol version " + supported, () -> group.awaitAgreement(supported));
			assertThat(group.member(0).process().readLog()).contains("Received a message of the next protocol version");
			verifyOldBuildIsRejected(group,
					mode.equals("durable") ? "was written in format" : "is not compatible with this group");
			verifyEarlyEntry(new Http(group.member(1).url()), early);
			if (grow) {
				addWitnessAndLimitQuorum(group);
			}
			List<String> errors = clients.stop();
			System.out.println("All replicas have the same state: " + group.awaitSame("/checkpoint/digest"));
			System.out.println(this.history.summary());
			for (SampleProcess member : group.members()) {
				clients.readAll(member.url());
			}
			assertThat(this.history.violations()).isEmpty();
			assertThat(errors).isEmpty();
			assertThat(clients.unanswered()).hasSizeLessThanOrEqualTo(crash ? WRITERS : 0);
		}
	}

	/**
	 * Grow the group to four full members and a witness, with a replication quorum of
	 * two, in one reconfiguration.
	 */
	private void addWitnessAndLimitQuorum(Deployment group) throws Exception {
		List<SampleProcess> added = new ArrayList<>();
		while (MEMBERS + added.size() < FULL_MEMBERS_BESIDE_WITNESS) {
			step(group, "a standby joins", () -> added.add(group.join(next)));
		}
		List<SampleProcess> members = new ArrayList<>(group.members());
		members.addAll(added);
		step(group, "a witness joins", () -> members.add(group.join(next, "--vr.mode=witness")));
		SampleProcess witness = members.get(members.size() - 1);
		step(group, "refuse two witnesses and a quorum of one", () -> {
			SampleProcess second = group.join(next, "--vr.mode=witness");
			verifyRefused(group, Stream.concat(members.stream(), Stream.of(second)).toList(), 2, "one witness");
			second.process().stop();
			verifyRefused(group, members, 1, "at least 2");
		});
		step(group, "add a witness, limit the quorum to 2", () -> {
			HttpResponse<String> response = reconfigure(group, members, 2);
			assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
			added.forEach(group::promote);
			group.await("the new epoch",
					() -> members.stream()
						.map(SampleProcess::node)
						.allMatch((node) -> node.path("epoch").asInt(0) == 1
								&& node.path("status").asString("").equals("normal")));
			long acknowledged = this.gaps.acknowledgedSoFar();
			group.await("more writes", () -> this.gaps.acknowledgedSoFar() > acknowledged + 10 * WRITERS);
		});
		assertThat(witness.node().path("role").asString("")).isEqualTo("witness");
		assertThat(group.awaitSame("/quorum/replication").asInt(0)).isEqualTo(2);
		assertThat(group.awaitSame("/quorum/viewChange").asInt(0)).isEqualTo(members.size() - 1);
	}

	/**
	 * Verify that a reconfiguration is refused with its fix, and changes nothing.
	 */
	private static void verifyRefused(Deployment group, List<SampleProcess> members, int replicationQuorumMax,
			String fix) {
		HttpResponse<String> response = reconfigure(group, members, replicationQuorumMax);
		System.out.println("Refused: " + response.body());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
		assertThat(response.body()).contains(fix);
		assertThat(group.awaitSame("/epoch").asInt(-1)).isZero();
		assertThat(group.awaitSame("/quorum/replication").asInt(0)).isEqualTo(MEMBERS / 2 + 1);
		assertThat(Http.json(new Http(group.member(0).url()).get(RECONFIGURATION)).path("state").asString(""))
			.isEqualTo("none");
	}

	/**
	 * Request the first reconfiguration through a backup.
	 */
	private static HttpResponse<String> reconfigure(Deployment group, List<SampleProcess> members,
			int replicationQuorumMax) {
		String addresses = members.stream().map(SampleProcess::address).collect(Collectors.joining("','", "['", "']"));
		return new Http(group.member((group.primary() + 1) % MEMBERS).url()).postJson(RECONFIGURATION,
				"{'expectedEpoch':0,'members':%s,'replicationQuorumMax':%s}".formatted(addresses,
						replicationQuorumMax));
	}

	/**
	 * Verify that an entry of the earlier build is unchanged, becomes the first version
	 * in its history, and can be restored from there.
	 */
	private static void verifyEarlyEntry(Http http, JsonNode early) {
		assertThat(Http.json(http.get(EARLY_ENTRY))).isEqualTo(early);
		assertThat(http.put(EARLY_ENTRY, "later", "If-Match", "\"r" + early.get("revision") + "\"").statusCode())
			.isEqualTo(200);
		assertThat(Http.json(http.get(EARLY_ENTRY + "/history")).at("/versions/1/comment"))
			.isEqualTo(early.get("comment"));
		http.postJson(EARLY_ENTRY + "/rollback", "{'revision':" + early.get("revision") + "}");
		assertThat(Http.json(http.get(EARLY_ENTRY)).get("value")).isEqualTo(early.get("value"));
	}

	private void roll(Deployment group, String order, SampleJar jar, boolean crash, String... settings)
			throws Exception {
		List<Integer> ids = order(group, System.getProperty("upgrade.order", order));
		for (int id : ids) {
			boolean killed = crash && id == ids.get(ids.size() / 2);
			step(group, (killed ? "kill " : "stop ") + id + ", start " + jar, () -> {
				if (killed) {
					group.member(id).process().kill();
				}
				else {
					group.member(id).process().stop();
				}
				group.restart(id, jar, settings);
				group.awaitReady();
			});
		}
	}

	/**
	 * Replace a member with the earlier build, and verify that it is rejected now that
	 * the group has upgraded.
	 * @param reason the message expected in its log
	 */
	private void verifyOldBuildIsRejected(Deployment group, String reason) throws Exception {
		int id = (group.primary() + 1) % MEMBERS;
		step(group, "stop " + id + ", fail to start " + first, () -> {
			group.member(id).process().stop();
			SampleProcess refused = group.restart(id, first);
			group.await("refusal of " + refused, () -> refused.process().readLog().contains(reason));
			refused.process()
				.readLog()
				.lines()
				.filter((line) -> line.contains(reason))
				.limit(1)
				.forEach(System.out::println);
			assertThat(refused.isReady()).isFalse();
			refused.process().kill();
			group.restart(id, next);
			group.awaitReady();
		});
	}

	/**
	 * Return the order in which members are replaced.
	 * @param order {@code primary-first}, {@code primary-last}, or a list of all member
	 * IDs
	 */
	private static List<Integer> order(Deployment group, String order) {
		if (!order.startsWith("primary-")) {
			return Stream.of(order.split(",")).map(Integer::valueOf).toList();
		}
		int primary = group.primary();
		List<Integer> ids = new ArrayList<>(IntStream.range(0, MEMBERS).filter((id) -> id != primary).boxed().toList());
		ids.add(order.equals("primary-first") ? 0 : ids.size(), primary);
		return ids;
	}

	private void step(Deployment group, String name, Step step) throws Exception {
		this.gaps.startStep();
		step.run();
		long gapMillis = this.gaps.longestMillis();
		System.out.printf("%-45s longest gap between acknowledged writes %4d ms, %d acknowledged so far%n", name,
				gapMillis, this.gaps.acknowledgedSoFar());
		for (SampleProcess member : group.members()) {
			JsonNode events = Http.json(new Http(member.url()).get("/actuator/vr/timeline")).required("events");
			assertThat(events.findValuesAsString("reason")).as("%s: the timeline of %s is %s", name, member, events)
				.doesNotContainAnyElementsOf(TIMEOUTS);
		}
	}

	@FunctionalInterface
	private interface Step {

		void run() throws Exception;

	}

}
