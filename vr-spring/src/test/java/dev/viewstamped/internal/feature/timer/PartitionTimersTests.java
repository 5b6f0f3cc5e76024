package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.feature.timer.TimerOperations.DiscardTimer;
import dev.viewstamped.internal.feature.timer.TimerOperations.RetryTimer;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.support.OperatorOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a partition lists a timer for exactly as long as the timer exists.
 */
@SuppressWarnings("NullAway")
class PartitionTimersTests {

	private boolean failing = true;

	private final ServiceReplica replica = ServiceReplica.withBeans(
			(self) -> List.of(self.timers().operations(), new Reminders(() -> Assert.state(!this.failing, "failing"))));

	private long opNumber;

	PartitionTimersTests() {
	}

	@ParameterizedTest(name = "after {0} attempts")
	@ValueSource(ints = { 0, 1, 2 })
	void pendingRetriedOrParkedTimerIsCanceledOnlyInItsPartition(int attempts) {
		UUID timer = scheduleAndRun(attempts);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> run(new Cancel("bob", timer)))
			.withMessageContaining("partition 'ann'");
		assertThat(run(new Cancel("ann", timer))).isTrue();
		assertStateIsEmpty();
	}

	@ParameterizedTest(name = "after {0} attempts")
	@ValueSource(ints = { 0, 1, 2 })
	void operatorDiscardsATimerWithoutNamingItsPartition(int attempts) {
		assertThat(run(new DiscardTimer(scheduleAndRun(attempts)))).isEqualTo(OperatorOutcome.DONE);
		assertStateIsEmpty();
	}

	@Test
	void parkedTimerThatAnOperatorRetriesLeavesNothing() {
		assertThat(run(new RetryTimer(scheduleAndRun(2)))).isEqualTo(OperatorOutcome.DONE);
		this.failing = false;
		runDue();
		assertStateIsEmpty();
	}

	private UUID scheduleAndRun(int attempts) {
		UUID timer = run(new Schedule("ann"));
		IntStream.range(0, attempts).forEach((attempt) -> runDue());
		return timer;
	}

	private void runDue() {
		this.replica.clockOffsetNanos += Duration.ofHours(1).toNanos();
		this.replica.runTimer(++this.opNumber);
	}

	private <R> R run(Command<R> command) {
		return this.replica.run(++this.opNumber, command);
	}

	private void assertStateIsEmpty() {
		assertThat(this.replica.service().snapshot().mapNames()).isSubsetOf(PartitionedMaps.TREE);
	}

	record Schedule(@PartitionKey String owner) implements Command<UUID> {
	}

	record Cancel(@PartitionKey String owner, UUID timer) implements Command<Boolean> {
	}

	record Remind(@PartitionKey String owner) implements Command<Void> {
	}

	record Reminders(Runnable reminder) {

		@ReplicatedCommand
		UUID schedule(Schedule command, CommandContext context) {
			return context.schedule(context.time(), new Remind(command.owner()));
		}

		@ReplicatedCommand
		boolean cancel(Cancel command, CommandContext context) {
			return context.cancel(command.timer());
		}

		@ReplicatedCommand(timerAttempts = 2)
		void remind(Remind command) {
			this.reminder.run();
		}

	}

}
