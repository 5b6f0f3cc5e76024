package dev.viewstamped.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.FreePorts;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.embedded.LedgerApplication.Deposit;
import dev.viewstamped.embedded.LedgerApplication.FindBalance;
import dev.viewstamped.embedded.LedgerApplication.Receipts;
import dev.viewstamped.embedded.LedgerApplication.Transfer;
import dev.viewstamped.internal.embedded.EmbeddedReplicas;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.transport.KeyStores;
import dev.viewstamped.test.EmbeddedVrCluster;
import dev.viewstamped.test.EmbeddedVrGroup;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies the connections between groups in settings that take many application contexts
 * to build.
 */
@Timeout(600)
class GroupLinksVerification {

	private static final Duration TIMEOUT = Duration.ofSeconds(120);

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	@TempDir
	private Path directory;

	private int firstPort;

	@BeforeEach
	void findPorts() throws IOException {
		this.firstPort = FreePorts.find(Integer.getInteger("group.port", 28_000), 8);
	}

	@AfterEach
	void close() {
		Collections.reverse(this.contexts);
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void groupIsAddedOverTlsAndRestartsWhileGroupZeroIsDown() throws Exception {
		Path store = this.directory.resolve("links.p12");
		KeyStores.create("links", store);
		String bundle = "spring.ssl.bundle.jks.links.";
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(LedgerApplication.class)
			.properties(Map.of(bundle + "keystore.location", store.toUri(), bundle + "keystore.password",
					KeyStores.PASSWORD, bundle + "truststore.location", store.toUri(), bundle + "truststore.password",
					KeyStores.PASSWORD, "server.ssl.bundle", "links", "server.ssl.client-auth", "need",
					"vr.storage.mode", "durable", "vr.timing.request-timeout", "30s"))
			.size(1)
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			EmbeddedVrGroup added = cluster.addGroup();
			cluster.awaitBalanced();
			String from = LedgerApplication.accountIn(0, "a", vr(cluster.replica(0)));
			String to = LedgerApplication.accountIn(1, "a", vr(cluster.replica(0)));
			vr(added.replica(0)).execute(new Transfer(from, to, 1));
			assertThat(vr(added.replica(0)).query(new FindBalance(to))).isOne();

			cluster.kill(0);
			added.stop(0);
			added.restart(0);
			added.awaitReady();
			assertThat(vr(added.replica(0)).execute(new Deposit(to, 1))).isEqualTo(2);
			Awaitility.await().atMost(TIMEOUT).until(() -> added.replica(0).getBean(Receipts.class).sent.contains(to));

			// Both groups now have other ports
			cluster.restart(0);
			vr(cluster.replica(0)).execute(new Transfer(from, to, 1));
			assertThat(vr(cluster.replica(0)).query(new FindBalance(to))).isEqualTo(3);
		}
	}

	@Test
	void transfersGoOnWhileAllMembersRestartOnOtherPortsAndNoThreadRemains() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(LedgerApplication.class)
			.groups(2)
			.property("vr.timing.request-timeout", "30s")
			.property("vr.locks.lease", "2s")
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			String from = LedgerApplication.accountIn(0, "a", vr(cluster.replica(0)));
			String to = LedgerApplication.accountIn(1, "a", vr(cluster.replica(0)));
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				for (int number = 0; number < 2; number++) {
					EmbeddedVrGroup group = cluster.group(number);
					group.kill(memberId);
					vr(cluster.group(1 - number).replica(memberId)).execute(new Transfer(from, to, 1));
					group.restart(memberId);
					group.awaitReady();
				}
			}
			assertThat(vr(cluster.replica(0)).query(new FindBalance(to))).isEqualTo(6);
		}
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(
					() -> assertThat(Thread.getAllStackTraces().keySet()).filteredOn((it) -> !before.contains(it))
						.map(Thread::getName)
						.noneMatch((name) -> name.matches("vr-(client-loop|reader|writer|retry|scheduler).*")));
	}

	@Test
	void secondGroupWithTheSameNumberStops() {
		ConfigurableApplicationContext first = start(0, "vr.members=" + addresses(0));
		start(1, furtherGroup("vr.members=" + addresses(1)));
		String account = awaitAccountInGroupOne(first);
		vr(first).execute(new Deposit(account, 1));

		GroupMonitor second = start(2, furtherGroup("vr.members=" + addresses(2))).getBean(GroupMonitor.class);
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(second.status().condition()).isNotNull().satisfies((condition) -> {
				assertThat(condition.code()).isEqualTo(Code.GROUP_REPLACED);
				assertThat(condition.message()).contains("vr.groups.number");
			}));
		assertThat(vr(first).execute(new Deposit(account, 1))).isEqualTo(2);
	}

	@Test
	void linksFollowReconfigurationsOfBothGroups() {
		ConfigurableApplicationContext first = start(0, "vr.members=" + addresses(0));
		ConfigurableApplicationContext further = start(1, furtherGroup("vr.members=" + addresses(1)));
		String to = awaitAccountInGroupOne(first);
		String from = LedgerApplication.accountIn(0, "a", vr(first));

		ConfigurableApplicationContext newFurther = start(2, furtherGroup("vr.join=" + addresses(1)));
		start(3, furtherGroup("vr.join=" + addresses(1)));
		start(4, "vr.join=" + addresses(1), "vr.groups.number=1", "vr.mode=witness");
		replace(further, 2, 3, 4);
		ConfigurableApplicationContext newFirst = start(5, "vr.join=" + addresses(0));
		start(6, "vr.join=" + addresses(0));
		start(7, "vr.join=" + addresses(0));
		replace(first, 5, 6, 7);

		vr(newFirst).execute(new Transfer(from, to, 1));
		vr(newFurther).execute(new Transfer(from, to, 1));
		assertThat(vr(newFirst).query(new FindBalance(to))).isEqualTo(2);
		assertThat(vr(newFurther).query(new FindBalance(from))).isEqualTo(-2);
	}

	@Test
	void embeddedModeRunsGroupsOnConsecutivePorts() {
		ConfigurableApplicationContext first = start(0, "vr.embedded.groups=2", "vr.embedded.replicas=2");
		List<ConfigurableApplicationContext> members = first.getBean(EmbeddedReplicas.class).members();
		assertThat(members).map((member) -> member.getBean(GroupMonitor.class).status().group())
			.containsExactly("ledger", "ledger", "ledger-1", "ledger-1");
		assertThat(members.get(3).getBean(VrConnectionDetails.class).getMembers()).containsExactly(addresses(2),
				addresses(3));
		assertThat(vr(members.get(3)).execute(new Deposit(awaitAccountInGroupOne(first), 1))).isOne();
		first.close();
		assertThat(members).noneMatch(ConfigurableApplicationContext::isActive);
	}

	/**
	 * Replace a group of one with the given members, and stop the old member.
	 */
	private void replace(ConfigurableApplicationContext old, int... members) {
		VrNode node = old.getBean(VrNode.class);
		List<String> addresses = List.of(addresses(members).split(","));
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(node.operate(OperatorCommand.RECONFIGURE, 0, addresses, TIMEOUT).join())
				.returns(OperatorReply.Outcome.ACCEPTED, OperatorReply::outcome));
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> Objects.requireNonNull(node.report().replica())
				.condition() instanceof Condition.Retired retired && retired.safeToStop());
		old.close();
	}

	private static String awaitAccountInGroupOne(ConfigurableApplicationContext member) {
		return Awaitility.await()
			.atMost(TIMEOUT)
			.ignoreExceptions()
			.until(() -> LedgerApplication.accountIn(1, "a", vr(member)), Objects::nonNull);
	}

	private String[] furtherGroup(String property) {
		return new String[] { property, "vr.groups.number=1", "vr.groups.first=" + addresses(0) };
	}

	private String addresses(int... indexes) {
		return IntStream.of(indexes)
			.mapToObj((index) -> "localhost:" + (this.firstPort + index))
			.collect(Collectors.joining(","));
	}

	private ConfigurableApplicationContext start(int index, String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(LedgerApplication.class)
			.properties("vr.group=ledger", "vr.transport.secret=hush-hush-hush-hush", "vr.timing.request-timeout=30s",
					"vr.drain.timeout=0s", "server.shutdown=immediate", "spring.main.banner-mode=off")
			.properties(properties)
			.run("--server.port=" + (this.firstPort + index));
		this.contexts.add(context);
		return context;
	}

	private static VrOperations vr(ConfigurableApplicationContext member) {
		return member.getBean(VrOperations.class);
	}

}
