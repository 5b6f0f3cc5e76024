package dev.viewstamped.internal.group;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.GroupCondition;
import dev.viewstamped.HeldLock;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.config.FormationSettings;
import dev.viewstamped.internal.boot.config.GroupSettingsFactory;
import dev.viewstamped.internal.boot.config.Launch;
import dev.viewstamped.internal.boot.config.PropertiesVrConnectionDetails;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.lock.LockExtension;
import dev.viewstamped.internal.feature.lock.LockSettings;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.StartupException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ReplicaGroup}, without an application context.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class ReplicaGroupTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Log logger = LogFactory.getLog(ReplicaGroupTests.class);

	private static final String DRAINED = "no other member depends on it";

	private final List<String> calls = new CopyOnWriteArrayList<>();

	private final MockEnvironment environment = new MockEnvironment().withProperty("vr.address", "localhost:8080")
		.withProperty("vr.timing.request-timeout", "60s");

	@Test
	void runsCommandsLocksTimersAndEvents() throws InterruptedException {
		try (ReplicaGroup group = withFeatures(builder()).build()) {
			Shop shop = new Shop(group.maps());
			group.register(List.of(CandidateBean.of("shop", shop)));
			group.start();
			awaitPrimary(group);
			try (HeldLock lock = locks(group).lock("stock")) {
				assertThat(lock.isHeld()).isTrue();
				group.operations().execute(new Reserve("book"));
			}
			assertThat(shop.expired.take()).isEqualTo("book");
			assertThat(shop.refunded.take()).isEqualTo("book");
			assertThat(group.operations().query(new FindState("book"))).isEqualTo("expired");
		}
	}

	@Test
	void firstCommandOfAGroupOfOneSeesItsLevel() {
		this.environment.setProperty("vr.application.level", "4");
		try (ReplicaGroup group = builder().build()) {
			group.register(List.of(CandidateBean.of("reporter", new LevelReporter())));
			group.start();
			assertThat(group.operations().execute(new ReportLevel())).isEqualTo(4);
		}
	}

	@Test
	void fastCommandsMoveToTheEventLoop() {
		try (ReplicaGroup group = startThreadReporter()) {
			Awaitility.await()
				.atMost(TIMEOUT)
				.pollInterval(Duration.ofMillis(1))
				.until(() -> group.operations().execute(new ReportThread()), "vr-loop"::equals);
		}
	}

	@Test
	void fastCommandsStayOnThePoolWhenInlineHandlersAreDisabled() {
		this.environment.setProperty("vr.handlers.inline", "false");
		try (ReplicaGroup group = startThreadReporter()) {
			for (int i = 0; i < 200; i++) {
				assertThat(group.operations().execute(new ReportThread())).startsWith("vr-command-");
			}
		}
	}

	@Test
	void startsAndStopsItsPartsInOrder(CapturedOutput output) {
		try (ReplicaGroup group = builder().extension(recorder("leader", Stage.APPLICATION))
			.extension(recorder("locks", Stage.SERVICE))
			.extension(recorder("events", Stage.SERVICE))

			.build()) {
			group.register(List.of());
			assertThat(group.replica().isRunning()).isFalse();
			group.start();
			awaitPrimary(group);
			group.stop();
			assertThat(group.replica().isRunning()).isFalse();
		}
		assertThat(this.calls).containsExactly("start locks", "start events", "start leader", "stop leader",
				"stop events", "stop locks");
		assertThat(output).containsSubsequence("stop leader", DRAINED, "stop events");
	}

	@Test
	void killStopsTheReplicaFirstAndDoesNotDrain(CapturedOutput output) {
		try (ReplicaGroup group = builder().extension(recorder("locks", Stage.SERVICE))
			.extension(recorder("leader", Stage.APPLICATION))

			.build()) {
			group.register(List.of());
			group.start();
			awaitPrimary(group);
			this.calls.clear();
			group.kill();
		}
		assertThat(this.calls).containsExactly("kill leader without replica", "kill locks without replica",
				"stop leader without replica", "stop locks without replica");
		assertThat(output).doesNotContain(DRAINED);
	}

	@Test
	void extensionThatFailsToStopDoesNotKeepTheReplicaRunning() {
		try (ReplicaGroup group = builder().extension(recorder("locks", Stage.SERVICE))
			.extension((built) -> new GroupExtension() {

				@Override
				public void stop() {
					throw new IllegalStateException("planted");
				}

			})
			.build()) {
			group.register(List.of());
			group.start();
			group.stop();
			assertThat(this.calls).contains("stop locks");
			assertThat(group.replica().isRunning()).isFalse();
		}
	}

	@Test
	void failedBuildReleasesTheDirectory(@TempDir Path directory) {
		this.environment.withProperty("vr.storage.mode", "durable")
			.withProperty("vr.storage.directory", directory.toString());
		assertThatIllegalStateException().isThrownBy(builder().extension((group) -> {
			throw new IllegalStateException("planted");
		})::build).withMessage("planted");
		builder().build().close();
	}

	@Test
	void guardPreventsBootstrap() {
		try (ReplicaGroup group = builder().guards(List.of(() -> false)).build()) {
			group.register(List.of());
			group.start();
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(group.monitor().status().condition()).isNotNull()
					.extracting(GroupCondition::code)
					.isEqualTo(GroupCondition.Code.STATE_LOST));
		}
	}

	@Test
	void partitionedMapNeedsItsModule() {
		try (ReplicaGroup group = builder().build()) {
			group.maps().partitionedMap("accounts", String.class, Long.class);
			assertThatExceptionOfType(StartupException.class).isThrownBy(() -> group.register(List.of()))
				.withMessageContaining("declares a partitioned map, but the module for several groups is missing");
		}
	}

	@Test
	void furtherGroupNeedsItsModule() {
		this.environment.withProperty("vr.groups.number", "1")
			.withProperty("vr.groups.first", "localhost:1")
			.withProperty("vr.transport.trusted-network", "true");
		try (ReplicaGroup group = builder().build()) {
			assertThatExceptionOfType(StartupException.class).isThrownBy(() -> group.register(List.of()))
				.withMessageContaining(
						"'vr.groups.number' has the value '1': the module for several groups is missing");
		}
	}

	@Test
	void clientHasTheSameFeaturesWithoutReplica() {
		this.environment.withProperty("vr.mode", "client")
			.withProperty("vr.members", "localhost:1")
			.withProperty("vr.timing.request-timeout", "50ms");
		try (ReplicaGroup group = withFeatures(builder()).build()) {
			group.register(List.of());
			group.start();
			assertThat(group.monitor().status().replica()).isNull();
			assertThatExceptionOfType(ReplicaUnavailableException.class)
				.isThrownBy(() -> group.operations().execute(new Reserve("book")));
		}
	}

	private ReplicaGroupBuilder builder() {
		VrProperties properties = Binder.get(this.environment).bindOrCreate("vr", VrProperties.class);
		VrConnectionDetails details = new PropertiesVrConnectionDetails(properties, this.environment, "localhost");
		return ReplicaGroup.builder(new GroupSettingsFactory(
				new FormationSettings(properties, Launch.DEVELOPMENT, List.of(), Clock.systemUTC()), details,
				this.environment, null, null, HeapBudget.sharedBy(1))
			.create());
	}

	private ReplicaGroup startThreadReporter() {
		ReplicaGroup group = builder().build();
		group.register(List.of(CandidateBean.of("reporter", new ThreadReporter())));
		group.start();
		awaitPrimary(group);
		return group;
	}

	private static ReplicaGroupBuilder withFeatures(ReplicaGroupBuilder builder) {
		return builder
			.extension((group) -> new TimerExtension(group.service(), group.settings(), group.node(),
					group::groupTimeNanos, group.threads()))
			.extension((group) -> new LockExtension(new LockSettings(TIMEOUT, () -> "test", TIMEOUT), group.service(),
					group.hasReplica() ? group.replica() : null, group.calls(), group.time(), group.timeShift(),
					group.threads()))
			.extension((group) -> new EventExtension(group.service(), group.settings(), group.node(), group.calls(),
					group.threads(), group::isServing, locks(group), TIMEOUT));
	}

	private static ReplicatedLocks locks(ReplicaGroup group) {
		return group.extension(LockExtension.class).orElseThrow().locks();
	}

	private static void awaitPrimary(ReplicaGroup group) {
		Awaitility.await().atMost(TIMEOUT).until(() -> group.monitor().status().isPrimary());
	}

	private BuiltInFeature recorder(String name, Stage stage) {
		return (group) -> new Recorder(name, stage, group, this.calls);
	}

	private record Recorder(String name, Stage stage, ReplicaGroup group,
			List<String> calls) implements GroupExtension {

		@Override
		public void start() {
			add("start");
		}

		@Override
		public void stop() {
			add("stop");
		}

		@Override
		public void kill() {
			add("kill");
		}

		private void add(String call) {
			logger.info(call + " " + this.name);
			this.calls.add(call + " " + this.name + (this.group.replica().isRunning() ? "" : " without replica"));
		}

	}

	record Reserve(String item) implements Command<Void> {
	}

	record Expire(String item) implements Command<Void> {
	}

	record FindState(String item) implements Query<String> {
	}

	record Expired(String item) {
	}

	record ReportThread() implements Command<String> {
	}

	static class ThreadReporter {

		@ReplicatedCommand
		String report(ReportThread command) {
			return Thread.currentThread().getName();
		}

	}

	static class Shop {

		private final ReplicatedMap<String, String> states;

		private final transient BlockingQueue<String> expired = new LinkedBlockingQueue<>();

		private final transient BlockingQueue<String> refunded = new LinkedBlockingQueue<>();

		Shop(ReplicatedState state) {
			this.states = state.map("states", String.class, String.class);
		}

		@ReplicatedCommand
		void reserve(Reserve command, CommandContext context) {
			this.states.put(command.item(), "reserved");
			context.schedule(context.time().plusMillis(10), new Expire(command.item()));
		}

		@ReplicatedCommand
		void expire(Expire command, CommandContext context) {
			this.states.put(command.item(), "expired");
			context.publish(new Expired(command.item()));
		}

		@ReplicatedQuery
		String find(FindState query) {
			return Objects.requireNonNull(this.states.get(query.item()));
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void onEveryInstance(Expired event) {
			this.expired.add(event.item());
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Shop.onOneInstance")
		void onOneInstance(Expired event) {
			this.refunded.add(event.item());
		}

	}

	record ReportLevel() implements Command<Integer> {

	}

	static class LevelReporter {

		@ReplicatedCommand
		int level(ReportLevel command, CommandContext context) {
			return context.level();
		}

	}

}
