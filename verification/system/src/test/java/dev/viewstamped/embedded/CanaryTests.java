package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.CatchUpReadiness;
import dev.viewstamped.internal.boot.actuate.VrHealthIndicator;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests canaries whose classes differ from those of the other members.
 */
@Tag("slow")
@Tag("thorough")
@Timeout(240)
@SuppressWarnings("NullAway")
class CanaryTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Set<String> delivered = ConcurrentHashMap.newKeySet();

	private static volatile Class<?> release;

	/** Whether all releases have the same version. */
	private static volatile boolean snapshots;

	private final Map<String, Long> answers = new ConcurrentHashMap<>();

	private final AtomicInteger sent = new AtomicInteger();

	private volatile boolean done;

	@Test
	void canaryThatAddsFieldsIsRolledBackUnderLoad() throws InterruptedException {
		try (EmbeddedVrCluster cluster = start(false)) {
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			Thread load = Thread.ofVirtual().start(() -> deposit(vr));
			deploy(cluster, Added.class);
			Awaitility.await().atMost(TIMEOUT).until(() -> cluster.primary() == 2);
			awaitDeposits();
			deploy(cluster, First.class);
			awaitDeposits();
			this.done = true;
			load.join();

			this.answers
				.forEach((key, cents) -> assertThat(vr.execute(new First.Deposit(key)).cents()).isEqualTo(cents));
			assertThat(this.answers.values())
				.containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, this.sent.get()).boxed().toList());
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(delivered).containsAll(this.answers.keySet()));
		}
	}

	@Test
	void canaryWithARenamedPropertyStaysUnreadyAndOneWithAChangedIndexRebuildsIt() {
		try (EmbeddedVrCluster cluster = start(false)) {
			VrOperations vr = cluster.replica(0).getBean(VrOperations.class);
			vr.execute(new First.Deposit("Key"));
			deploy(cluster, Renamed.class);
			awaitHeld(cluster);
			assertThat(health(cluster).getDetails().get("reason")).asString().contains("@JsonAlias(\"cents\")");
			assertThat(vr.execute(new First.Deposit("other")).cents()).isEqualTo(2);

			deploy(cluster, Reindexed.class);
			Reindexed canary = cluster.replica(2).getBean(Reindexed.class);
			Awaitility.await()
				.atMost(TIMEOUT)
				.ignoreException(CommandRejectedException.class)
				.untilAsserted(() -> assertThat(canary.count(-2)).isOne());
			Awaitility.await()
				.atMost(TIMEOUT)
				.ignoreException(CommandRejectedException.class)
				.until(() -> cluster.replica(0)
					.getBean(VrHealthIndicator.class)
					.health()
					.getDetails()
					.containsKey("entryWarning"));
		}
	}

	@Test
	void canaryWithThePrimarysVersionIsHeldAlsoAfterAFailover() {
		try (EmbeddedVrCluster cluster = start(true)) {
			VrOperations vr = cluster.replica(1).getBean(VrOperations.class);
			vr.execute(new First.Deposit("Key"));
			deploy(cluster, Retyped.class);
			awaitHeld(cluster);

			// Members become the primary in the order of their IDs
			cluster.kill(0);
			release = First.class;
			cluster.restart(0);
			Awaitility.await().atMost(TIMEOUT).until(() -> health(cluster, 0).getStatus().equals(Status.UP));
			assertThat(cluster.primary()).isOne();
			cluster.kill(1);
			Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
				assertThat(cluster.replica(2).getBean(CatchUpReadiness.class).health().getStatus())
					.isEqualTo(Status.OUT_OF_SERVICE);
				return cluster.replica(0).getBean(GroupMonitor.class).status().isPrimary();
			});
			awaitHeld(cluster);
			assertThat(cluster.replica(0).getBean(VrOperations.class).execute(new First.Deposit("other")).cents())
				.isEqualTo(2);
		}
	}

	@Test
	void entryThatNoInstanceReadsHoldsNone() {
		try (EmbeddedVrCluster cluster = start(false)) {
			deploy(cluster, Retyped.class);
			Awaitility.await().atMost(TIMEOUT).until(() -> cluster.primary() == 2);
			cluster.replica(2).getBean(VrOperations.class).execute(new Retyped.Open());

			deploy(cluster, First.class);
			Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> {
				assertThat(health(cluster).getDetails()).containsKey("entryWarning");
				assertThat(IntStream.range(0, 3).mapToObj((id) -> health(cluster, id).getStatus()))
					.containsOnly(Status.UP);
			});
		}
	}

	private static void awaitHeld(EmbeddedVrCluster cluster) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(health(cluster).getDetails().get("reason")).asString()
				.contains("cannot read", "'cents'"));
		assertThat(health(cluster).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
	}

	private static Health health(EmbeddedVrCluster cluster) {
		return health(cluster, 2);
	}

	private static Health health(EmbeddedVrCluster cluster, int member) {
		return cluster.replica(member).getBean(VrHealthIndicator.class).health();
	}

	private static EmbeddedVrCluster start(boolean sameVersion) {
		snapshots = sameVersion;
		release = First.class;
		EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class).timeout(TIMEOUT).build();
		cluster.start();
		return cluster;
	}

	private static void deploy(EmbeddedVrCluster cluster, Class<?> next) {
		release = next;
		cluster.kill(2);
		cluster.restart(2);
	}

	private void deposit(VrOperations vr) {
		while (!this.done) {
			String key = "k" + this.sent.incrementAndGet();
			this.answers.put(key,
					Awaitility.await()
						.atMost(TIMEOUT)
						.pollDelay(Duration.ofMillis(10))
						.ignoreExceptionsMatching(
								(ex) -> ex instanceof VrException && !(ex instanceof CommandFailedException))
						.until(() -> vr.execute(new First.Deposit(key)).cents(), Objects::nonNull));
		}
	}

	private void awaitDeposits() {
		int before = this.answers.size();
		Awaitility.await().atMost(TIMEOUT).until(() -> this.answers.size() > before + 20);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Release.class)
	static class Application {

		@Bean
		BuildProperties build() {
			Properties entries = new Properties();
			entries.put("version", (snapshots || release == First.class) ? "1.0" : "2.0");
			return new BuildProperties(entries);
		}

	}

	static class Release implements ImportSelector {

		@Override
		public String[] selectImports(AnnotationMetadata metadata) {
			return new String[] { release.getName() };
		}

	}

	static class First {

		private final ReplicatedMap<String, Account> accounts;

		First(ReplicatedState state) {
			this.accounts = state.map("accounts", String.class, Account.class);
			this.accounts.index("cents", Long.class, Account::cents);
		}

		@ReplicatedCommand
		Account deposit(Deposit command, CommandContext context) {
			Account account = this.accounts.compute("a", (_, old) -> new Account((old != null) ? old.cents() + 1 : 1));
			context.publish(new Deposited(command.key()));
			context.schedule(context.time().plusSeconds(1), new Remind());
			return account;
		}

		@ReplicatedCommand
		void remind(Remind command) {
		}

		@ReplicatedEventListener(id = "mail", delivery = Delivery.ONE_INSTANCE)
		void mail(Deposited event) {
			delivered.add(event.key());
		}

		record Account(long cents) {
		}

		record Deposit(@IdempotencyKey String key) implements Command<Account> {
		}

		record Deposited(String key) {
		}

		record Remind() implements Command<Void> {
		}

	}

	static class Added {

		private final ReplicatedMap<String, Account> accounts;

		Added(ReplicatedState state) {
			this.accounts = state.map("accounts", String.class, Account.class);
			this.accounts.index("cents", Long.class, Account::cents);
		}

		@ReplicatedCommand
		Account deposit(Deposit command, CommandContext context) {
			Account account = this.accounts.compute("a",
					(_, old) -> new Account((old != null) ? old.cents() + 1 : 1, 7));
			context.publish(new Deposited(command.key(), "web"));
			context.schedule(context.time().plusSeconds(1), new Remind("mail"));
			return account;
		}

		@ReplicatedCommand
		void remind(Remind command) {
		}

		@ReplicatedEventListener(id = "mail", delivery = Delivery.ONE_INSTANCE)
		void mail(Deposited event) {
			throw new IllegalStateException("The canary leaves its events to the old release");
		}

		record Account(long cents, long points) {
		}

		record Deposit(@IdempotencyKey String key) implements Command<Account> {
		}

		record Deposited(String key, String channel) {
		}

		record Remind(String medium) implements Command<Void> {
		}

	}

	static class Renamed {

		Renamed(ReplicatedState state) {
			state.map("accounts", String.class, Account.class);
		}

		record Account(long balance) {
		}

	}

	static class Retyped {

		private final ReplicatedMap<String, Account> accounts;

		Retyped(ReplicatedState state) {
			this.accounts = state.map("accounts", String.class, Account.class);
		}

		@ReplicatedCommand
		void open(Open command) {
			this.accounts.put("b", new Account("many"));
		}

		record Account(String cents) {
		}

		record Open() implements Command<Void> {
		}

	}

	static class Reindexed {

		private final ReplicatedIndex<Long, String, First.Account> index;

		Reindexed(ReplicatedState state) {
			this.index = state.map("accounts", String.class, First.Account.class)
				.index("cents", Long.class, (account) -> -account.cents());
		}

		@ReplicatedQuery("count")
		long count(long value) {
			return this.index.equalTo(value).keys().count();
		}

	}

}
