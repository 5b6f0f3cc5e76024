package dev.viewstamped.internal.feature.timer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.handler.execution.ServiceGroup;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TimerQueue}. Replicated time advances by one microsecond per command.
 */
@ExtendWith(OutputCaptureExtension.class)
class TimerQueueTests {

	private final AtomicReference<Command<?>> toSchedule = new AtomicReference<>();

	private final ServiceGroup group = new ServiceGroup((state) -> new Notes(state, this.toSchedule::get),
			(state) -> new OldNotes(state, this.toSchedule::get));

	@Test
	void timersFireOnceInOrderAndNeverEarly() {
		schedule(9, new Note("last"));
		schedule(5, new Note("second"));
		schedule(5, new Note("third"));
		schedule(0, new Note("first"));
		assertThat(runTimers(4)).containsExactly("first at 5", "second at 6", "third at 7");
		assertThat(runTimers(4)).containsExactly("first at 5", "second at 6", "third at 7", "last at 9");
	}

	@Test
	void cancelledTimerDoesNotRun() {
		UUID timer = schedule(3, new Note("never"));
		assertThat(this.group.execute(new Cancel(timer))).isTrue();
		assertThat(this.group.execute(new Cancel(timer))).isFalse();
		assertThat(runTimers(3)).isEmpty();
	}

	@Test
	@SuppressWarnings("NullAway")
	void cancelWithoutAnIdNamesItsParameter() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.group.execute(new Cancel(null)))
			.withMessageContaining("'timer' must not be null");
	}

	@Test
	void commandThatFailsChangesNothingAndIsNotRepeated(CapturedOutput output) {
		UUID timer = schedule(0, new Note("fail"));
		assertThat(runTimers(2)).isEmpty();
		assertThat(output).contains("Timer " + timer + " failed at op-number 2 and is parked: command 'Note', "
				+ "reason illegal-argument (it must not)");
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.group.execute(new Note("fail")));
		this.group.execute(new Cancel(schedule(99, new Note("cancelled"))));
		assertThat(this.group.replica(0).timers().failedAttempts()).isOne();
		assertThat(this.group.execute(new Cancel(timer))).as("parked").isTrue();
	}

	@Test
	void commandThatTakesTooLongIsNotRepeated(CapturedOutput output) {
		UUID timer = schedule(0, new Note("too late"));
		ServiceReplica primary = this.group.replica(0);
		assertThat(primary.service().execute(ServiceReplica.invocation(2, true), Timers.runCommand()).work())
			.isNotNull();
		byte[] timedOut = primary.service().abort();
		primary.service().appended(2, timedOut);
		primary.apply(2, timedOut);
		assertThat(output).contains("Timer " + timer + " failed", "reason timeout");
		primary.runTimer(3);
		Cancel cancel = new Cancel(timer);
		assertThat(primary.decode(cancel, primary.apply(4, primary.execute(4, cancel)))).as("kept").isTrue();
		assertThat(primary.query(new Show())).isEmpty();
	}

	@Test
	void commandWithoutHandlerWaitsForAnotherPrimaryWithoutBlockingOthers() {
		schedule(0, new Fresh("new"));
		schedule(0, new Note("old"));
		this.group.makePrimary(1);
		assertThat(runTimers(2)).containsExactly("old at 3");
		this.group.makePrimary(0);
		assertThat(runTimers(1)).containsExactly("old at 3", "new at 5");
	}

	@Test
	void commandThatCannotBeReadWaitsForAnotherPrimary() {
		schedule(0, new Fresh("new"));
		this.group.restart(1, (state) -> new IncompatibleNotes(state, this.toSchedule::get));
		this.group.makePrimary(1);
		assertThat(runTimers(1)).isEmpty();
		this.group.makePrimary(0);
		assertThat(runTimers(1)).containsExactly("new at 3");
	}

	@Test
	void olderPrimaryDefersCommandOfNewerRelease() {
		schedule(0, new Fresh("new"));
		this.group.restart(1, (state) -> new PartialNotes(state, this.toSchedule::get));
		this.group.makePrimary(1);
		this.group.replica(1).newerElsewhere = true;
		schedule(0, new Note("old"));
		assertThat(runTimers(2)).containsExactly("old at 3");
		this.group.makePrimary(0);
		assertThat(runTimers(1)).containsExactly("old at 3", "new at 5");
	}

	@Test
	void commandThatWouldLoseAPropertyIsParkedOnceNewerReleaseIsGone(CapturedOutput output) {
		schedule(0, new Fresh("new"));
		this.group.restart(1, (state) -> new PartialNotes(state, this.toSchedule::get));
		this.group.makePrimary(1);
		List<Long> nextNanos = new ArrayList<>();
		this.group.replica(1).timers().onChanged(nextNanos::add);
		this.group.replica(1).newerElsewhere = true;
		assertThat(runTimers(1)).isEmpty();
		assertThat(nextNanos).containsExactly(1_000_002_000L);
		this.group.replica(1).newerElsewhere = false;
		this.group.advance(1_000_000);
		assertThat(runTimers(1)).isEmpty();
		assertThat(output).contains("is parked", "PoorFresh does not know the stored properties [text]", "@JsonAlias");
	}

	@Test
	void commandThatCannotBeWrittenWithoutItsPropertyIsParked(CapturedOutput output) {
		schedule(0, new Fresh("new"));
		this.group.restart(1, (state) -> new OldNotes(state, this.toSchedule::get) {

			@ReplicatedCommand("fresh")
			void note(RenamedFresh command) {
			}

		});
		this.group.makePrimary(1);
		assertThat(runTimers(1)).isEmpty();
		assertThat(output).contains("is parked", "RenamedFresh", "@JsonAlias");
	}

	@Test
	void timersThatUseAMapWithAMissingMigrationWaitForAReleaseThatHasIt() {
		ServiceGroup releases = new ServiceGroup((state) -> new Counter(state.map("m", String.class, Integer.class)),
				(state) -> new Counter(state.map("m", String.class, Integer.class).requireMigration("a", 1)));
		int timers = 4;
		releases.execute(new Count(timers));
		releases.makePrimary(1);
		IntStream.range(0, timers).forEach((i) -> releases.execute(Timers.runCommand()));
		releases.makePrimary(0);
		IntStream.range(0, timers).forEach((i) -> releases.execute(Timers.runCommand()));
		assertThat(releases.execute(new Count(0))).isEqualTo(timers + 2);
	}

	@Test
	@SuppressWarnings("NullAway")
	void commandRunsWithoutAPropertyThatWasNull() {
		schedule(0, new Fresh(null));
		this.group.restart(1, (state) -> new PartialNotes(state, this.toSchedule::get));
		this.group.makePrimary(1);
		assertThat(runTimers(1)).containsExactly("something at 2");
	}

	@Test
	void manyDeferredCommandsDoNotBlockOtherTimers() {
		for (int i = 0; i < 450; i++) {
			schedule(0, new Fresh("new"));
		}
		this.group.restart(1, (state) -> new PartialNotes(state, this.toSchedule::get));
		this.group.makePrimary(1);
		this.group.replica(1).newerElsewhere = true;
		schedule(0, new Note("old"));
		for (int i = 0; i < 6; i++) {
			this.group.advance(400_000);
			runTimers(1);
		}
		assertThat(runTimers(1)).hasSize(1);
	}

	@Test
	void timerInheritedFromEarlierPrimaryRunsOffEventLoop() {
		for (int i = 1; i <= 40; i++) {
			this.group.execute(new Note("quick"));
		}
		runTimers(1);
		schedule(42, new Note("before"));
		assertThat(timerAt(43).work()).isNull();
		this.group.makePrimary(0);
		assertThat(timerAt(43).work()).isNotNull();
		runTimers(1);
		schedule(44, new Note("since"));
		assertThat(timerAt(45).work()).isNull();
	}

	private HandlerResult timerAt(long opNumber) {
		return this.group.replica(0).service().execute(ServiceReplica.invocation(opNumber, false), Timers.runCommand());
	}

	@Test
	void listenerReceivesNextDueTime() {
		List<Long> nextNanos = new ArrayList<>();
		this.group.replica(1).timers().onChanged(nextNanos::add);
		schedule(9, new Note("b"));
		schedule(5, new Note("a"));
		schedule(7, new Fresh("new"));
		assertThat(nextNanos).containsExactly(9000L, 5000L);
		runTimers(2);
		assertThat(nextNanos).containsExactly(9000L, 5000L, 7000L);
		this.group.makePrimary(1);
		runTimers(4);
		assertThat(nextNanos).containsExactly(9000L, 5000L, 7000L, 7000L, 9000L, Long.MAX_VALUE);
	}

	@Test
	void schedulingUnexecutableCommandFails() {
		assertRefused(0, new Unhandled(), "Unhandled cannot be scheduled because no @ReplicatedCommand method");
		assertRefused(0, new Note("x".repeat(1 << 20)), "has 1048");
		assertRefused(Long.MAX_VALUE, new Note("late"), "'when' is +");
	}

	private void assertRefused(long micros, Command<?> command, String message) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> schedule(micros, command))
			.withMessageContaining(message);
	}

	private UUID schedule(long micros, Command<?> command) {
		this.toSchedule.set(command);
		return Objects.requireNonNull(this.group.execute(new Schedule(micros)));
	}

	/**
	 * Run the timer command the given number of times.
	 * @return all notes recorded so far
	 */
	private List<String> runTimers(int times) {
		for (int i = 0; i < times; i++) {
			this.group.execute(Timers.runCommand());
		}
		return Objects.requireNonNull(this.group.query(new Show()));
	}

	record Schedule(long micros) implements Command<UUID> {

	}

	record Cancel(UUID timer) implements Command<Boolean> {

	}

	record Note(String text) implements Command<Void> {

	}

	record Fresh(String text) implements Command<Void> {

	}

	record UnlikeFresh(int text) implements Command<Void> {

	}

	record PoorFresh() implements Command<Void> {

	}

	record Count(int timers) implements Command<Integer> {

	}

	record Counter(ReplicatedMap<String, Integer> counts) {

		@ReplicatedCommand
		int count(Count command, CommandContext context) {
			IntStream.range(0, command.timers()).forEach((i) -> context.schedule(context.time(), new Count(0)));
			return Objects.requireNonNull(this.counts.compute("", (key, count) -> (count != null) ? count + 1 : 1));
		}

	}

	static final class RenamedFresh implements Command<Void> {

		private @Nullable List<String> lines;

		public List<String> getLines() {
			return List.copyOf(Objects.requireNonNull(this.lines));
		}

		public void setLines(List<String> lines) {
			this.lines = lines;
		}

	}

	record Unhandled() implements Command<Void> {

	}

	record Show() implements Query<List<String>> {

	}

	/**
	 * An earlier release that lacks handlers for some commands.
	 */
	static class OldNotes {

		private final ReplicatedValue<List<String>> notes;

		private final Supplier<Command<?>> toSchedule;

		OldNotes(ReplicatedState state, Supplier<Command<?>> toSchedule) {
			this.notes = state.value("notes", new ValueType<List<String>>() {
			}, new ArrayList<>());
			this.toSchedule = toSchedule;
		}

		@ReplicatedCommand
		UUID schedule(Schedule command, CommandContext context) {
			return context.schedule(Instant.EPOCH.plus(command.micros(), ChronoUnit.MICROS), this.toSchedule.get());
		}

		@ReplicatedCommand
		boolean cancel(Cancel command, CommandContext context) {
			return context.cancel(command.timer());
		}

		@ReplicatedCommand
		void note(Note command, CommandContext context) {
			add(command.text(), context);
			Assert.isTrue(!command.text().equals("fail"), "it must not");
		}

		final void add(String text, CommandContext context) {
			assertThat(context.cancel(context.id())).as("a timer is removed when it runs").isFalse();
			this.notes.get().add(text + " at " + context.time().getNano() / 1000);
		}

		@ReplicatedQuery
		List<String> show(Show query) {
			return this.notes.get();
		}

	}

	/**
	 * An earlier release that cannot deserialize a command of the later release.
	 */
	static final class IncompatibleNotes extends OldNotes {

		IncompatibleNotes(ReplicatedState state, Supplier<Command<?>> toSchedule) {
			super(state, toSchedule);
		}

		@ReplicatedCommand("fresh")
		void note(UnlikeFresh command, CommandContext context) {
			add("wrong", context);
		}

	}

	/**
	 * An earlier release that does not know all properties of a command of the later
	 * release.
	 */
	static final class PartialNotes extends OldNotes {

		PartialNotes(ReplicatedState state, Supplier<Command<?>> toSchedule) {
			super(state, toSchedule);
		}

		@ReplicatedCommand("fresh")
		void note(PoorFresh command, CommandContext context) {
			add("something", context);
		}

	}

	static final class Notes extends OldNotes {

		Notes(ReplicatedState state, Supplier<Command<?>> toSchedule) {
			super(state, toSchedule);
		}

		@ReplicatedCommand("fresh")
		void note(Fresh command, CommandContext context) {
			add(command.text(), context);
		}

	}

}
