package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.embedded.LedgerApplication.Auditor;
import dev.viewstamped.embedded.LedgerApplication.Deposit;
import dev.viewstamped.embedded.LedgerApplication.DepositLater;
import dev.viewstamped.embedded.LedgerApplication.FindBalance;
import dev.viewstamped.embedded.LedgerApplication.FindFee;
import dev.viewstamped.embedded.LedgerApplication.Ledger;
import dev.viewstamped.embedded.LedgerApplication.Receipts;
import dev.viewstamped.embedded.LedgerApplication.Transfer;
import dev.viewstamped.groups.autoconfigure.VrGroupsAutoConfiguration;
import dev.viewstamped.internal.feature.lock.ListLocks;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;
import dev.viewstamped.test.BackupChecks;
import dev.viewstamped.test.EmbeddedVrCluster;
import dev.viewstamped.test.VrBackupCheck;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.session.Session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for two groups of one member each, which have a context path and separate secrets
 * for members and clients. The tests share the groups, and the last ones destroy them.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("thorough")
class EmbeddedGroupsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(LedgerApplication.class)
		.groups(2)
		.size(1)
		.properties(Map.of("vr.group", "ledger", "server.servlet.context-path", "/ledger", "vr.transport.secret",
				"secret-of-the-members", "vr.client.secret", "secret-of-the-clients", "vr.timing.request-timeout",
				TIMEOUT))
		.timeout(TIMEOUT)
		.build();

	@BeforeAll
	static void start() {
		cluster.start();
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	void furtherGroupHasItsNumberInItsName() {
		assertThat(cluster.groups()).isEqualTo(2);
		assertThat(cluster.status(0).group()).isEqualTo("ledger");
		assertThat(cluster.group(1).status(0).group()).isEqualTo("ledger-1");
		assertThatIllegalArgumentException().isThrownBy(() -> cluster.group(2))
			.withMessage("'number' must be between 0 and 1, was 2");
	}

	@Test
	void startInMemoryModeWarns(CapturedOutput output) {
		assertThat(output).contains("Group 'ledger' is one of several groups, but keeps its state in memory only",
				"Group 'ledger-1' is one of several groups");
	}

	@Test
	void memberOfEitherGroupTransfersBetweenGroups() {
		String from = accountIn(0, "transfer");
		String to = accountIn(1, "transfer");
		vr(0).execute(new Transfer(from, to, 1));
		vr(1).execute(new Transfer(from, to, 2));
		assertThat(vr(1).query(new FindBalance(from))).isEqualTo(-3);
		assertThat(vr(0).query(new FindBalance(to))).isEqualTo(3);
	}

	@Test
	void backupCheckReadsThePartOfEveryGroup(@TempDir Path directory) {
		VrBackupCheck check = BackupChecks.of(bean(0, ReplicaGroup.class));
		Path file = directory.resolve("ledger.vrbackup");
		cluster.takeBackup(0, file);
		long before = check.inspect(file).checkedEntries();
		IntStream.range(0, 20)
			.mapToObj((number) -> accountIn(1, "checked" + number + "-"))
			.forEach((account) -> vr(0).execute(new Transfer(account, account, 0)));
		cluster.takeBackup(0, file);
		assertThat(check.inspect(file).checkedEntries()).isGreaterThan(before + 10);
	}

	@Test
	void clientWithoutMapsFindsTheOtherGroup() {
		String account = accountIn(1, "client");
		String token = vr(0).executeForResult(new Deposit(account, 0)).token();
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrGroupsAutoConfiguration.class))
			.withPropertyValues("vr.mode=client", "vr.group=ledger", "vr.client.secret=secret-of-the-clients",
					"vr.timing.request-timeout=60s", "vr.members=" + cluster.baseUrl(0).replace("http", "ws") + "/vr")
			.run((client) -> {
				VrOperations vr = client.getBean(VrOperations.class);
				Partitioning partitioning = Partitioning.of(client.getBean(ReplicaGroup.class));
				assertThat(vr.query(new FindFee(), ReadOptions.causalAfter(token))).isZero();
				assertThat(partitioning.isActive()).isFalse();
				assertThat(vr.query(new FindBalance(account))).isZero();
				assertThat(partitioning.isActive()).isTrue();
				assertThat(vr.execute(new Deposit(account, 5))).isEqualTo(5);
			});
	}

	@Test
	void locksExcludeMembersOfAllGroups() throws InterruptedException {
		try (HeldLock lock = bean(1, ReplicatedLocks.class).lock("door")) {
			assertThat(lock.isHeld()).isTrue();
			assertThat(bean(0, ReplicatedLocks.class).tryLock("door", Duration.ZERO)).isNull();
			assertThat(vr(1).query(new ListLocks("door", 1), ReadOptions.stale())).extracting(ListedLock::lock)
				.containsExactly("door");
		}
		try (HeldLock lock = bean(0, ReplicatedLocks.class).lock("door")) {
			assertThat(lock.isHeld()).isTrue();
			assertThat(bean(1, ReplicatedLocks.class).tryLock("door", Duration.ZERO)).isNull();
		}
	}

	@Test
	void oneMemberOfAllGroupsIsTheLeader() {
		Awaitility.await()
			.atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(10))
			.until(() -> vr(0).query(new ListLocks("leader:", 1))
				.stream()
				.anyMatch((lock) -> lock.lock().startsWith("leader:") && lock.waiting() == 1)
					&& bean(0, Auditor.class).leading != bean(1, Auditor.class).leading);
	}

	@Test
	void furtherGroupQueriesGlobalStateButCannotReadItLocally() {
		Ledger ledger = bean(1, Ledger.class);
		assertThat(ledger.fee()).isZero();
		assertThatIllegalStateException().isThrownBy(() -> vr(1).read(ledger::fee))
			.withMessageContainingAll("'fee'", "group 0");
	}

	@Test
	void localReadAcceptsTheTokenOfAnotherGroup() {
		String token = vr(0).executeForResult(new Deposit(accountIn(1, "token"), 1)).token();
		assertThat(vr(0).read(ReadOptions.causalAfter(token), () -> bean(0, Ledger.class).fee())).isZero();
	}

	@Test
	void sessionsAreSharedByAllGroups() {
		ReplicatedSessionRepository first = bean(0, ReplicatedSessionRepository.class);
		ReplicatedSessionRepository further = bean(1, ReplicatedSessionRepository.class);
		ReplicatedSession session = further.createSession();
		session.setAttribute("cart", "book");
		further.save(session);
		for (ReplicatedSessionRepository repository : List.of(first, further)) {
			Session found = Objects.requireNonNull(repository.findById(session.getId()));
			assertThat(found.<String>getAttribute("cart")).isEqualTo("book");
		}
		first.deleteById(session.getId());
		assertThat(further.findById(session.getId())).isNull();
	}

	@Test
	void clockRunsTheTimersAndDeliveriesOfEachGroup() {
		List<String> accounts = List.of(accountIn(0, "timer"), accountIn(1, "timer"));
		accounts.forEach((account) -> vr(0).execute(new DepositLater(account, 7, Duration.ofDays(1))));
		cluster.clock().advance(Duration.ofHours(23));
		assertThat(accounts).map((account) -> vr(0).query(new FindBalance(account))).containsExactly(0L, 0L);
		cluster.clock().advance(Duration.ofHours(1));
		assertThat(accounts).map((account) -> vr(0).query(new FindBalance(account))).containsExactly(7L, 7L);
		assertThat(bean(0, Receipts.class).sent).contains(accounts.get(0)).doesNotContain(accounts.get(1));
		assertThat(bean(1, Receipts.class).sent).contains(accounts.get(1)).doesNotContain(accounts.get(0));
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void groupThatLostItsStateStopsAndTheOtherGoesOn() {
		String kept = accountIn(0, "loss");
		String lost = accountIn(1, "loss");
		vr(0).execute(new Deposit(kept, 10));
		cluster.group(1).kill(0);
		cluster.group(1).restart(0);
		GroupMonitor monitor = bean(1, GroupMonitor.class);
		Awaitility.await()
			.atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(10))
			.untilAsserted(() -> assertThat(monitor.status().condition()).isNotNull()
				.extracting(GroupCondition::code)
				.isEqualTo(Code.GROUP_REPLACED));
		assertThat(monitor.status().available()).isFalse();
		Awaitility.await()
			.atMost(TIMEOUT)
			.pollDelay(Duration.ZERO)
			.untilAsserted(
					() -> assertThat(vr(0).submit(new Deposit(lost, 1), Duration.ofMillis(50))).failsWithin(TIMEOUT)
						.withThrowableThat()
						.withMessageContaining("The call was not executed, because group 1 has no primary"));
		assertThat(vr(0).submit(new Transfer(kept, lost, 1), Duration.ofMillis(100))).failsWithin(TIMEOUT);
		assertThat(vr(0).execute(new Deposit(kept, 1))).isEqualTo(11);
		assertThat(cluster.status(0).available()).isTrue();
	}

	private static String accountIn(int group, String prefix) {
		return LedgerApplication.accountIn(group, prefix, vr(0));
	}

	private static VrOperations vr(int group) {
		return bean(group, VrOperations.class);
	}

	private static <T> T bean(int group, Class<T> type) {
		return cluster.group(group).replica(0).getBean(type);
	}

}
