package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.CallTracer;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StalledHandlers}. A run that hangs ignores its interrupt.
 */
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class StalledHandlersTests {

	private static final ThreadLocal<Semaphore> gate = new ThreadLocal<>();

	/** How many calls the current thread has created or decoded. */
	private static final ThreadLocal<Integer> constructed = ThreadLocal.withInitial(() -> 0);

	private final Semaphore waiting = new Semaphore(0);

	private final List<Run> runs = new ArrayList<>();

	private final AtomicLong nanoTime = new AtomicLong();

	private final ServiceReplica replica = ServiceReplica.withPooledHandlers(this.nanoTime::get,
			(state) -> new Handlers());

	private final ServiceStateMachine service = this.replica.service();

	private final StalledHandlers stalled = this.service.stalledHandlers();

	private long opNumber;

	private int fetches;

	private int keyedRuns;

	/** What a run of {@link Fetch} ends with. */
	private @Nullable Error error;

	@AfterEach
	void endAllRuns() throws InterruptedException {
		for (Run run : this.runs) {
			run.end();
		}
	}

	@Test
	void onlyTheStalledHandlerIsRefused(CapturedOutput output) {
		stall();
		assertRefused(new Fetch());
		execute(new Other());
		assertRefused(new Fetch());
		assertThat(output).containsOnlyOnce("The command 'Fetch' is refused until");
		assertThat(this.stalled.warnings()).singleElement()
			.asString()
			.contains("'Fetch'", "waits at ")
			.doesNotContain("Restart");
	}

	@Test
	void eachFurtherHandlerAddsTwoRuns() {
		stall();
		hang(new Other());
		hang(new Other());
		assertRefused(new Other());
		assertThat(this.stalled.abortedRuns()).isEqualTo(StalledHandlers.FAILURE_THRESHOLD + 2);
		assertThat(this.replica.fatalErrors).hasValue(0);
	}

	@Test
	void timeoutAmongSuccessfulCallsAfterAnOutageLeavesTheBreakerClosed() throws InterruptedException {
		stall();
		hang(new Other());
		execute(new Other());
		timeOut(new Other());
		execute(new Other());
	}

	@Test
	void runsThatNeverReturnAreBoundedAmongSuccessfulCallsToo() {
		for (int i = 0; i < StalledHandlers.MAX_ABORTED; i++) {
			execute(new Fetch());
			hang(new Fetch());
		}
		assertRefused(new Fetch());
	}

	@Test
	void retriesWithOneIdempotencyKeyOpenTheBreaker() {
		IntStream.range(0, StalledHandlers.FAILURE_THRESHOLD).forEach((retry) -> hang(new Pay("order-1")));
		assertRefused(new Pay("order-1"));
	}

	@Test
	void primaryHandsOverAlthoughNobodyCallsTheStalledHandler() {
		stall();
		advance(3600);
		assertThat(IntStream.range(0, 61)).anyMatch((check) -> this.stalled.watch(true));
	}

	@Test
	void formerBackupAllowsATrialBeforeItHandsOver() {
		stall();
		advance(3600);
		IntStream.range(0, 720).forEach((check) -> this.stalled.watch(false));
		assertThat(this.stalled.watch(true)).isFalse();
		assertThat(this.stalled.warnings()).singleElement().asString().contains("is that trial");
		hang(new Fetch());
		assertThat(this.stalled.watch(true)).isTrue();
	}

	@Test
	void trialRunsAfterADelayThatDoublesAndClosesTheBreaker() {
		stall();
		for (int seconds : List.of(2, 4, 8, 16, 30, 30)) {
			advance(seconds - 1);
			assertRefused(new Fetch());
			advance(1);
			hang(new Fetch());
		}
		advance(30);
		execute(new Fetch());
		assertThat(this.stalled.warnings()).isEmpty();
		// The runs from before do not count against a single further timeout
		hang(new Fetch());
		execute(new Fetch());
	}

	@Test
	void boundOfAbortedRunsStopsOnlyTheTrialsThatWouldAddToThem() throws InterruptedException {
		stall();
		for (int i = 0; i < StalledHandlers.FAILURE_THRESHOLD; i++) {
			timeOut(new Other());
		}
		while (this.stalled.abortedRuns() < StalledHandlers.MAX_ABORTED) {
			advance(30);
			hang(new Fetch());
		}
		advance(3600);
		assertRefused(new Fetch());
		execute(new Other());
		assertThat(this.stalled.warnings()).singleElement().asString().contains("Restart this instance");
		this.runs.get(0).end();
		execute(new Fetch());
	}

	@Test
	void timeoutsInARowOpenTheBreakerAlthoughTheirRunsReturn() throws InterruptedException {
		for (int i = 0; i < StalledHandlers.FAILURE_THRESHOLD; i++) {
			timeOut(new Fetch());
		}
		assertRefused(new Fetch());
		assertThat(this.stalled.warnings()).singleElement().asString().contains("keeps timing out");
		advance(2);
		assertThat(this.stalled.warnings()).isEmpty();
		execute(new Fetch());
	}

	@Test
	void timeoutsAmongSuccessfulCallsLeaveTheBreakerClosed() throws InterruptedException {
		for (int i = 0; i < 10; i++) {
			timeOut(new Fetch());
			timeOut(new Fetch());
			execute(new Fetch());
		}
	}

	@Test
	void retriesOfOneTimerLeaveTheBreakerClosed() throws InterruptedException {
		execute(new Schedule());
		for (int i = 0; i <= StalledHandlers.FAILURE_THRESHOLD; i++) {
			advance(3600);
			hang(this.service.execute(invocationNow(), Timers.runCommand()));
			endAllRuns();
		}
		execute(new Fetch());
	}

	@Test
	void abortsOfViewChangesLeaveTheBreakerClosed() throws InterruptedException {
		for (int i = 0; i <= StalledHandlers.FAILURE_THRESHOLD; i++) {
			HandlerResult result = start(new Fetch());
			this.service.abort();
			this.service.forgetAppended();
			ServiceReplica.result(result);
			this.opNumber--;
		}
		execute(new Fetch());
	}

	@Test
	void timerWaitsWithoutUsingAnAttemptAndThenIsTheTrial() {
		stall();
		advance(2);
		hang(new Fetch());
		execute(new Schedule());
		IntStream.range(0, 3).forEach((second) -> runTimerASecondLater());
		assertThat(this.fetches).isEqualTo(StalledHandlers.FAILURE_THRESHOLD + 1);
		runTimerASecondLater();
		assertThat(this.fetches).isEqualTo(StalledHandlers.FAILURE_THRESHOLD + 2);
		assertThat(this.replica.timers().failedAttempts()).isZero();
	}

	@Test
	void timerWhoseTrialNeverReturnsRunsAgainOnceTheBreakerHasClosed() {
		stall();
		execute(new Schedule());
		advance(2);
		hang(this.service.execute(invocationNow(), Timers.runCommand()));
		advance(4);
		execute(new Fetch());
		int before = this.fetches;
		IntStream.range(0, 10).forEach((second) -> runTimerASecondLater());
		assertThat(this.fetches).isEqualTo(before + 1);
	}

	@Test
	void timerWhoseRunWasAbortedRunsAgainOnceThatHasReturned() throws InterruptedException {
		execute(new Schedule());
		hang(this.service.execute(ServiceReplica.invocation(++this.opNumber, false), Timers.runCommand()));
		IntStream.range(0, 40).forEach((second) -> runTimerASecondLater());
		assertThat(this.fetches).isOne();
		endAllRuns();
		runTimerASecondLater();
		assertThat(this.fetches).isEqualTo(2);
	}

	@Test
	void timerWhoseAbortedRunEndsWithoutMemoryIsParked() throws InterruptedException {
		this.error = new OutOfMemoryError();
		execute(new Schedule());
		hang(this.service.execute(invocationNow(), Timers.runCommand()));
		endAllRuns();
		assertRefused(new Fetch());
		execute(new Other());
		for (int i = 0; i < 10; i++) {
			advance(60);
			this.replica.runTimer(++this.opNumber);
		}
		assertThat(this.fetches).isOne();
		assertThat(this.service.appliedTree("vr.timer.parked").size()).isOne();
		this.error = null;
		execute(new Fetch());
	}

	@Test
	void timerThatRunsOutOfMemoryInTimeOpensTheBreaker() {
		this.error = new OutOfMemoryError();
		execute(new Schedule());
		runTimerASecondLater();
		assertThat(this.service.appliedTree("vr.timer.parked").size()).isOne();
		assertRefused(new Fetch());
		assertThat(this.stalled.warnings()).singleElement().asString().contains("has run out of memory");
		advance(2);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> execute(new Fetch()));
		assertRefused(new Fetch());
	}

	@Test
	void callThatRunsOutOfMemoryInTimeFailsAlone() {
		this.error = new OutOfMemoryError();
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> execute(new Fetch()));
		this.error = null;
		execute(new Fetch());
	}

	@Test
	void waitingTimersCostOneLogEntryASecondAndLetOthersPass() {
		AtomicLong dueNanos = new AtomicLong(Long.MAX_VALUE);
		this.replica.timers().onChanged(dueNanos::set);
		stall();
		IntStream.range(0, 2000).forEach((timer) -> execute(new Schedule()));
		triggerFor(2, dueNanos);
		assertThat(triggerFor(30, dueNanos)).as("log entries").isLessThanOrEqualTo(30);
		execute(new ScheduleKeyed("a"));
		triggerFor(1, dueNanos);
		assertThat(this.keyedRuns).isOne();
		this.nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(2));
		triggerFor(1, dueNanos);
		assertThat(this.fetches).isEqualTo(StalledHandlers.FAILURE_THRESHOLD + 2000);
		assertThat(dueNanos).hasValue(Long.MAX_VALUE);
	}

	/** Send a trigger whenever one is due, and return how many that took. */
	private long triggerFor(int seconds, AtomicLong dueNanos) {
		long before = this.opNumber;
		for (int second = 0; second < seconds; second++) {
			this.replica.clockOffsetNanos += TimeUnit.SECONDS.toNanos(1);
			while (dueNanos.get() <= (this.opNumber + 1) * 1000 + this.replica.clockOffsetNanos) {
				this.replica.runTimer(++this.opNumber);
			}
		}
		return this.opNumber - before;
	}

	@Test
	void refusalDoesNotDenyThatAnEarlierAttemptSucceeded() {
		stall();
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> execute(new Fetch()))
			.withMessageStartingWith("This attempt of the command 'Fetch' is refused");
	}

	@Test
	void singleGroupDoesNotDecodeACommandWithPartitionKeysOnTheLoop() {
		byte[] command = this.replica.payload(new Keyed("a"));
		assertDecodedOffTheLoop(() -> this.service.execute(keptOffTheLoop(), command));
	}

	@Test
	void singleGroupDoesNotDecodeATimerWithPartitionKeysOnTheLoop() {
		execute(new ScheduleKeyed("a"));
		assertDecodedOffTheLoop(() -> this.service.execute(keptOffTheLoop(), Timers.runCommand()));
	}

	@Test
	void singleGroupDoesNotDecodeAQueryWithPartitionKeysOnTheLoop() {
		byte[] query = this.replica.payload(new FindKeyed("a"));
		assertDecodedOffTheLoop(() -> this.service.answer(query, Long.MAX_VALUE));
	}

	private void assertDecodedOffTheLoop(Supplier<HandlerResult> onLoop) {
		int before = constructed.get();
		HandlerResult result = onLoop.get();
		assertThat(constructed.get()).isEqualTo(before);
		ServiceReplica.result(result);
		assertThat(this.keyedRuns).isOne();
	}

	private Invocation keptOffTheLoop() {
		Invocation usual = ServiceReplica.invocation(++this.opNumber, false);
		return new Invocation(usual.opNumber(), usual.timestampNanos(), usual.request(), usual.versions(),
				Long.MAX_VALUE, usual.quotaSource(), false, false);
	}

	@Test
	void timerIsNotDecodedOnALoopThatMustNotBlock() {
		execute(new Schedule());
		int before = constructed.get();
		HandlerResult result = this.service.execute(keptOffTheLoop(), Timers.runCommand());
		assertThat(constructed.get()).isEqualTo(before);
		ServiceReplica.result(result);
		assertThat(this.fetches).isOne();
	}

	@Test
	void abortedRunThatReturnsIsNoFurtherFailure(CapturedOutput output) throws InterruptedException {
		hang(new Fetch());
		endAllRuns();
		assertThat(output).contains("An aborted run of the command 'Fetch' has returned")
			.doesNotContain("AbortedException");
	}

	@Test
	void primaryHandsOverOnceAfterFiveMinutesOfRefusals() {
		stall();
		assertThat(LongStream.range(0, 1000)
			.filter((check) -> this.stalled.watch(true))
			.mapToObj(StalledHandlers.CHECK_INTERVAL::multipliedBy)).containsExactly(Duration.ofMinutes(5));
		assertThat(this.stalled.warnings()).singleElement().asString().contains("Restart this instance");
		assertThat(this.replica.fatalErrors).hasValue(0);
	}

	@Test
	void laterStallCausesNoSecondHandover() {
		stall();
		assertThat(IntStream.range(0, 1000)).anyMatch((check) -> this.stalled.watch(true));
		advance(2);
		execute(new Fetch());
		hang(new Fetch());
		hang(new Fetch());
		assertRefused(new Fetch());
		assertThat(IntStream.range(0, 1000)).noneMatch((check) -> this.stalled.watch(true));
	}

	@Test
	void backupHandsOverWhenItBecomesThePrimary() {
		stall();
		assertThat(IntStream.range(0, 1000)).noneMatch((check) -> this.stalled.watch(false));
		assertThat(this.stalled.watch(true)).isTrue();
	}

	@Test
	void timeWithoutRefusalsDoesNotCount() throws InterruptedException {
		stall();
		endAllRuns();
		advance(2);
		assertThat(IntStream.range(0, 1000)).noneMatch((check) -> this.stalled.watch(true));
		hang(new Fetch());
		assertThat(this.stalled.watch(true)).isFalse();
	}

	@Test
	void runThatWasAbortedBeforeItStartedDoesNotRemain() {
		HandlerResult result = start(new Fetch());
		abort();
		ServiceReplica.result(result);
		assertThat(this.stalled.abortedRuns()).isZero();
	}

	@Test
	void runThatWaitsAtTheEndOfItsObservationRemains() {
		CallScope scope = mock(CallScope.class);
		willAnswer((call) -> passGate()).given(scope).close();
		CallTracer tracer = mock(CallTracer.class);
		given(tracer.receive(any(), any(), any())).willReturn(scope);
		this.service.propagation().configure(null, List.of(), tracer);
		hang(new Schedule());
		assertThat(this.stalled.abortedRuns()).isOne();
	}

	private void stall() {
		IntStream.range(0, StalledHandlers.FAILURE_THRESHOLD).forEach((run) -> hang(new Fetch()));
	}

	/** Let a run time out that obeys its interrupt. */
	private void timeOut(Command<?> command) throws InterruptedException {
		hang(command);
		this.runs.get(this.runs.size() - 1).end();
	}

	private void advance(int seconds) {
		this.nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
		this.replica.clockOffsetNanos += TimeUnit.SECONDS.toNanos(seconds);
	}

	private Invocation invocationNow() {
		Invocation usual = ServiceReplica.invocation(++this.opNumber, false);
		return new Invocation(usual.opNumber(), usual.timestampNanos() + this.replica.clockOffsetNanos, usual.request(),
				usual.versions(), Long.MAX_VALUE, usual.quotaSource(), false, false);
	}

	private void hang(Command<?> command) {
		hang(start(command));
	}

	private void hang(HandlerResult result) {
		assertThat(result.work()).as("the run").isNotNull();
		Semaphore closed = new Semaphore(0);
		Thread thread = new Thread(() -> {
			gate.set(closed);
			ServiceReplica.result(result);
		});
		this.runs.add(new Run(thread, closed));
		thread.start();
		this.waiting.acquireUninterruptibly();
		abort();
	}

	private HandlerResult start(Command<?> command) {
		return this.service.execute(ServiceReplica.invocation(++this.opNumber, false), this.replica.payload(command));
	}

	private void abort() {
		byte[] payload = this.service.abort();
		this.service.appended(this.opNumber, payload);
		this.replica.apply(this.opNumber, payload);
	}

	private void execute(Command<?> command) {
		this.replica.run(++this.opNumber, command);
	}

	private void runTimerASecondLater() {
		advance(1);
		this.replica.runTimer(++this.opNumber);
	}

	private void assertRefused(Command<?> command) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> execute(command))
			.matches(CommandRejectedException::isRetryable);
	}

	private @Nullable Void passGate() {
		Semaphore closed = gate.get();
		if (closed != null) {
			this.waiting.release();
			closed.acquireUninterruptibly();
		}
		return null;
	}

	private record Run(Thread thread, Semaphore gate) {

		void end() throws InterruptedException {
			this.gate.release();
			this.thread.join();
		}

	}

	record Fetch() implements Command<Void> {

		Fetch {
			constructed.set(constructed.get() + 1);
		}

	}

	record Other() implements Command<Void> {

	}

	record Pay(@IdempotencyKey String key) implements Command<Void> {

	}

	record Schedule() implements Command<Void> {

	}

	record Keyed(@PartitionKey String key) implements Command<Void> {

		Keyed {
			constructed.set(constructed.get() + 1);
		}

	}

	record FindKeyed(@PartitionKey String key) implements Query<Integer> {

		FindKeyed {
			constructed.set(constructed.get() + 1);
		}

	}

	record ScheduleKeyed(@PartitionKey String key) implements Command<Void> {

	}

	class Handlers {

		@ReplicatedCommand
		void keyed(Keyed command) {
			StalledHandlersTests.this.keyedRuns++;
		}

		@ReplicatedQuery
		int findKeyed(FindKeyed query) {
			return ++StalledHandlersTests.this.keyedRuns;
		}

		@ReplicatedCommand
		void scheduleKeyed(ScheduleKeyed command, CommandContext context) {
			context.schedule(context.time(), new Keyed(command.key()));
		}

		@ReplicatedCommand
		void fetch(Fetch command) {
			StalledHandlersTests.this.fetches++;
			passGate();
			if (StalledHandlersTests.this.error != null) {
				throw StalledHandlersTests.this.error;
			}
		}

		@ReplicatedCommand
		void pay(Pay command) {
			passGate();
		}

		@ReplicatedCommand
		void other(Other command) {
			passGate();
		}

		@ReplicatedCommand
		void schedule(Schedule command, CommandContext context) {
			context.schedule(context.time(), new Fetch());
		}

	}

}
