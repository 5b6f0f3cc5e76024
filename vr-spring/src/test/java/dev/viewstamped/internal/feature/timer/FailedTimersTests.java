package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.feature.timer.TimerOperations.CountTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.DiscardTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListedTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolveParked;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolvedTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.RetryTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.TimerCounts;
import dev.viewstamped.internal.handler.execution.CommandWatchdog;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.Listing;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for timers that fail or cannot be served yet.
 */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class FailedTimersTests {

	private static final Duration DAY = Duration.ofDays(1);

	/** The IDs with which the handlers were called. */
	private final List<UUID> attempts = new ArrayList<>();

	private Runnable behavior = () -> {
		throw new IllegalStateException("secret");
	};

	private ServiceReplica replica = newReplica();

	private long opNumber;

	private ServiceReplica newReplica() {
		ServiceReplica created = ServiceReplica
			.withBeans((self) -> List.of(self.timers().operations(), new Jobs((context) -> {
				this.attempts.add(context.id());
				this.behavior.run();
			})));
		return created;
	}

	@Test
	void timerIsParkedWithoutRetryByDefault(CapturedOutput output) {
		UUID timer = schedule("once");
		runAfter(Duration.ZERO);
		runAfter(DAY);
		assertThat(this.attempts).containsExactly(timer);
		assertThat(list(true, true)).singleElement().satisfies((parked) -> {
			assertThat(parked.id()).isEqualTo(timer);
			assertThat(parked.json()).isEqualTo("{\"seat\":\"12A\"}");
			assertThat(parked.failure().code()).isEqualTo("illegal-state");
			assertThat(parked.failure().message()).isEqualTo("secret");
		});
		assertThat(list(true, false).toString()).doesNotContain("12A", "secret");
		assertThat(output.getAll().lines().filter((line) -> line.contains("Timer " + timer))).singleElement()
			.asString()
			.contains("WARN", "is parked");
		StateSize used = this.replica.service().quota(Long.MAX_VALUE).used();
		assertThat(used.bytes(ServiceReplica.areaOf("vr.timers"))).isPositive().isEqualTo(used.totalBytes());
	}

	@Test
	void retriesKeepTheIdAndBackOffAcrossAFailover() {
		UUID timer = schedule("thrice");
		runAfter(Duration.ZERO);
		runAfter(Duration.ofSeconds(9));
		assertThat(this.attempts).hasSize(1);
		runAfter(Duration.ofSeconds(1));
		assertThat(list(false, true)).extracting(ListedTimer::id, ListedTimer::attempts)
			.containsExactly(tuple(timer, 2));
		failOver();
		runAfter(Duration.ofSeconds(19));
		assertThat(this.attempts).hasSize(2);
		runAfter(Duration.ofSeconds(1));
		runAfter(DAY);
		assertThat(this.attempts).containsExactly(timer, timer, timer);
		assertThat(counts()).isEqualTo(new TimerCounts(0, 1, null));
	}

	@Test
	void laterTimersGoOnAndASuccessfulRetryLeavesNothing() {
		UUID first = schedule("thrice");
		UUID second = schedule("once");
		this.replica.runTimer(++this.opNumber);
		succeed();
		runAfter(Duration.ZERO);
		runAfter(DAY);
		assertThat(this.attempts).containsExactly(first, second, first);
		assertStateIsEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "once", "thrice" })
	void cancelRemovesATimerThatIsParkedOrWaits(String kind) {
		UUID timer = schedule(kind);
		runAfter(Duration.ZERO);
		assertThat(run(new Cancel(timer))).isTrue();
		assertThat(run(new Cancel(timer))).isFalse();
		runAfter(DAY);
		assertThat(this.attempts).hasSize(1);
		assertStateIsEmpty();
	}

	@Test
	void errorIsNeverRetried() {
		this.behavior = () -> {
			throw new AssertionError();
		};
		schedule("thrice");
		runAfter(Duration.ZERO);
		assertThat(counts()).isEqualTo(new TimerCounts(0, 1, null));
	}

	@Test
	void timeoutUsesNoAttempt() {
		schedule("once");
		ServiceStateMachine service = this.replica.service();
		long op = ++this.opNumber;
		service.execute(new Invocation(op, op * 1000, new Invocation.Request(new UUID(1, 1), 1, op, false, false),
				new Versions(Versions.NEWEST_PROTOCOL, 0), Long.MAX_VALUE, new QuotaSource(0, QuotaSource.Reason.HEAP),
				false, true), Timers.runCommand());
		byte[] timedOut = service.abort();
		service.appended(op, timedOut);
		this.replica.apply(op, timedOut);
		assertThat(list(false, true)).singleElement()
			.satisfies((timer) -> assertThat(timer.failure().code()).isEqualTo("timeout"));
		runAfter(DAY);
		assertThat(this.attempts).hasSize(1);
		assertThat(counts()).isEqualTo(new TimerCounts(0, 1, null));
	}

	@Test
	void interruptOnTheLoopCountsAsATimeout() {
		succeed();
		for (int i = 0; i < 40; i++) {
			run(new Thrice());
		}
		runAfter(Duration.ZERO);
		this.attempts.clear();
		this.behavior = () -> {
			for (int i = 0; i <= CommandWatchdog.CHECKS_PER_TIME_LIMIT; i++) {
				this.replica.service().watchdog().watch();
			}
			throw new IllegalStateException("interrupted");
		};
		schedule("thrice");
		runAfter(Duration.ZERO);
		assertThat(this.attempts).hasSize(1);
		this.behavior = () -> {
			throw new IllegalStateException("failed");
		};
		IntStream.range(0, 5).forEach((day) -> runAfter(DAY));
		assertThat(this.attempts).hasSize(4);
		assertThat(counts()).isEqualTo(new TimerCounts(0, 1, null));
	}

	@Test
	void timerThatKeepsTimingOutIsParkedAfterFiveMinutes() {
		schedule("once");
		ServiceStateMachine service = this.replica.service();
		long seconds = 0;
		while (list(true, false).isEmpty() && ++seconds < 1000) {
			long op = ++this.opNumber;
			Invocation invocation = new Invocation(op, Duration.ofSeconds(seconds).toNanos(),
					new Invocation.Request(new UUID(1, 1), 1, op, false, false),
					new Versions(Versions.NEWEST_PROTOCOL, 0), Long.MAX_VALUE,
					new QuotaSource(0, QuotaSource.Reason.HEAP), false, false);
			byte[] payload = Objects.requireNonNullElseGet(service.execute(invocation, Timers.runCommand()).result(),
					service::abort);
			service.appended(op, payload);
			this.replica.apply(op, payload);
		}
		assertThat(seconds).isBetween(300L, 330L);
	}

	@Test
	void refusalPostponesWithoutUsingAnAttempt() {
		this.behavior = () -> {
			throw new HandlerRefusal("The index is not complete", CommandRejectedException.Reason.INDEX_INCOMPLETE);
		};
		AtomicLong nextNanos = new AtomicLong();
		this.replica.timers().onChanged(nextNanos::set);
		schedule("once");
		for (int second = 0; second < 60; second++) {
			runAfter(Duration.ofSeconds(1));
			assertThat(nextNanos.get()).isGreaterThan(this.replica.clockOffsetNanos + this.opNumber * 1000)
				.isLessThan(Long.MAX_VALUE);
		}
		assertThat(this.attempts).hasSizeBetween(5, 7);
		assertThat(this.replica.timers().failedAttempts()).isZero();
		succeed();
		UUID later = schedule("once");
		runAfter(Duration.ZERO);
		assertThat(this.attempts).contains(later);
		runAfter(Duration.ofSeconds(30));
		assertStateIsEmpty();
	}

	@Test
	void anyNumberOfTimersIsParkedAndResolvedInBatches() {
		for (int i = 0; i < 1100; i++) {
			schedule((i % 11 == 0) ? "own" : "once");
			runAfter(Duration.ZERO);
		}
		schedule("thrice");
		for (int i = 0; i < 3; i++) {
			runAfter(DAY);
		}
		assertThat(counts()).isEqualTo(new TimerCounts(0, 1001, null));
		this.replica.quotaBytes = 1000;
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> schedule("once"));
		assertThat(resolve("Once", true)).isEqualTo(1000);
		assertThat(counts().parked()).isOne();
		assertThat(resolve("Thrice", false)).isOne();
		this.replica.quotaBytes = Long.MAX_VALUE;
		succeed();
		for (int i = 0; i < 500; i++) {
			runAfter(Duration.ZERO);
		}
		assertStateIsEmpty();
	}

	@Test
	void largestTimerThatIsAcceptedCanBeParked() {
		int bytes = 12_532_992;
		TimerQueue.checkParkable("large", bytes);
		assertThat(ExactJson.mapper().writeValueAsBytes(new ScheduledCommand(new byte[bytes], null, "a".repeat(51))))
			.hasSizeLessThan(FailedTimers.MAX_MOVED_BYTES);
		assertThatExceptionOfType(HandlerRefusal.class).isThrownBy(() -> TimerQueue.checkParkable("large", bytes + 1))
			.withMessageContaining("Store the data in a map");
	}

	private int resolve(String command, boolean retry) {
		ResolvedTimers batch = run(new ResolveParked(command, retry, null));
		int total = batch.count();
		while (batch.next() != null) {
			batch = run(new ResolveParked(command, retry, batch.next()));
			total += batch.count();
		}
		return total;
	}

	@Test
	void replayDoesNotRepeatTheWarning(CapturedOutput output) {
		byte[] scheduled = this.replica.execute(1, new Schedule("once"));
		byte[] failed = this.replica.execute(2, Timers.runCommand());
		ServiceReplica restarted = newReplica();
		restarted.apply(1, scheduled);
		restarted.apply(2, failed);
		assertThat(output).containsOnlyOnce("is parked");
	}

	@Test
	void operatorRetriesOnlyTimersThatHaveFailed() {
		UUID timer = schedule("thrice");
		assertThat(run(new RetryTimer(timer))).isEqualTo(OperatorOutcome.NOT_ALLOWED);
		for (int i = 0; i < 3; i++) {
			runAfter(DAY);
		}
		assertThat(run(new RetryTimer(timer))).isEqualTo(OperatorOutcome.DONE);
		runAfter(Duration.ZERO);
		assertThat(list(false, false)).extracting(ListedTimer::attempts).containsExactly(1);
		succeed();
		assertThat(run(new RetryTimer(timer))).isEqualTo(OperatorOutcome.DONE);
		runAfter(Duration.ZERO);
		assertThat(this.attempts).hasSize(5).containsOnly(timer);
		assertThat(run(new RetryTimer(timer))).isEqualTo(OperatorOutcome.NOT_FOUND);
		assertStateIsEmpty();
	}

	@Test
	void operatorNeitherSeesNorDiscardsTheLibrarysTimers() {
		UUID own = schedule("own");
		UUID application = schedule("once");
		assertThat(list(false, true)).extracting(ListedTimer::json).containsExactly(null, "{\"seat\":\"12A\"}");
		assertThat(run(new DiscardTimer(own))).isEqualTo(OperatorOutcome.NOT_ALLOWED);
		assertThat(run(new DiscardTimer(application))).isEqualTo(OperatorOutcome.DONE);
		assertThat(counts().pending()).isOne();
	}

	@Test
	void timersAreListedInPages() {
		List<UUID> timers = Stream.generate(() -> schedule("once")).limit(101).toList();
		Listing<ListedTimer> first = this.replica.query(new ListTimers(false, null, false));
		Listing<ListedTimer> second = this.replica.query(new ListTimers(false, UUID.fromString(first.next()), false));
		assertThat(first.items()).extracting(ListedTimer::id).isEqualTo(timers.subList(0, 100));
		assertThat(second.items()).extracting(ListedTimer::id).containsExactly(timers.get(100));
		assertThat(second.next()).isNull();
	}

	@Test
	void backoffStopsDoublingAtOneHour() {
		assertThat(new TimerRetries(999, Duration.ofMillis(1)).delayAfter(998)).hasHours(1);
		assertThat(new TimerRetries(999, DAY).delayAfter(998)).isEqualTo(DAY);
	}

	@Test
	void invalidSettingsFailTheStart() {
		assertInvalid(new NoAttempts(), "its 'timerAttempts' is 0");
		assertInvalid(new VagueBackoff(), "its 'timerBackoff' is 'soon'");
		assertInvalid(new NoObject(), "only a Command object can be scheduled");
	}

	private static void assertInvalid(Object bean, String message) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> new ServiceReplica((state) -> bean))
			.withMessageContaining(message);
	}

	private void succeed() {
		this.behavior = () -> {
		};
	}

	private void failOver() {
		ServiceReplica next = newReplica();
		next.service().restore(this.opNumber, this.replica.checkpoint().snapshot());
		next.clockOffsetNanos = this.replica.clockOffsetNanos;
		this.replica = next;
	}

	private UUID schedule(String kind) {
		return run(new Schedule(kind));
	}

	private <R> R run(Command<R> command) {
		return this.replica.run(++this.opNumber, command);
	}

	private void runAfter(Duration time) {
		this.replica.clockOffsetNanos += time.toNanos();
		this.replica.runTimer(++this.opNumber);
		this.replica.runTimer(++this.opNumber);
	}

	private List<ListedTimer> list(boolean parked, boolean values) {
		return this.replica.query(new ListTimers(parked, null, values)).items();
	}

	private TimerCounts counts() {
		return this.replica.query(new CountTimers());
	}

	private void assertStateIsEmpty() {
		assertThat(this.replica.service().quota(Long.MAX_VALUE).used().totalBytes()).isZero();
	}

	record Schedule(String kind) implements Command<UUID> {

	}

	record Cancel(UUID timer) implements Command<Boolean> {

	}

	record Once(String seat) implements Command<Void> {

	}

	record Thrice() implements Command<Void> {

	}

	record Own(String session) implements Command<Void> {

	}

	record Jobs(Consumer<CommandContext> job) {

		@ReplicatedCommand
		UUID schedule(Schedule command, CommandContext context) {
			return context.schedule(context.time(), switch (command.kind()) {
				case "once" -> new Once("12A");
				case "thrice" -> new Thrice();
				default -> new Own("secret");
			});
		}

		@ReplicatedCommand
		boolean cancel(Cancel command, CommandContext context) {
			return context.cancel(command.timer());
		}

		@ReplicatedCommand
		void once(Once command, CommandContext context) {
			this.job.accept(context);
		}

		@ReplicatedCommand(timerAttempts = 3, timerBackoff = "10s")
		void thrice(Thrice command, CommandContext context) {
			this.job.accept(context);
		}

		@ReplicatedCommand("vr.test.own")
		void own(Own command) {
		}

	}

	static class NoAttempts {

		@ReplicatedCommand(timerAttempts = 0)
		void run(Thrice command) {
		}

	}

	static class VagueBackoff {

		@ReplicatedCommand(timerBackoff = "soon")
		void run(Thrice command) {
		}

	}

	static class NoObject {

		@ReplicatedCommand(value = "run", timerAttempts = 2)
		public void run(String seat) {
		}

	}

}
