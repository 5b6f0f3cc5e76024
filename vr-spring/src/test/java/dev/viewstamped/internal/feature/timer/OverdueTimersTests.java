package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the order of timers that are scheduled for a time that has passed.
 */
class OverdueTimersTests {

	private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

	private final List<String> runs = new ArrayList<>();

	private final ServiceReplica replica = new ServiceReplica((_) -> new Subscriptions(this.runs));

	private long opNumber;

	@BeforeEach
	void setTime() {
		setTime(START);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void seriesCatchesUpBeforeALaterTimer(boolean backdated) {
		setTime(backdated ? day(30) : START);
		run(new Start(day(1), false));
		setTime(day(30));
		runTimers(6);
		assertThat(this.runs).containsExactly("charge", "charge", "charge", "charge", "charge", "end");
	}

	@Test
	void timerThatIsScheduledForTheSameTimeKeepsItsPlace() {
		run(new Start(day(1), true));
		setTime(day(30));
		runTimers(11);
		assertThat(String.join(" ", this.runs)).isEqualTo("charge invoice ".repeat(5) + "end");
	}

	@Test
	void timesBefore1970CountAs1970() {
		run(new Plan(Instant.EPOCH.plusSeconds(1), "third"));
		run(new Plan(Instant.parse("1969-01-01T00:00:00Z"), "first"));
		run(new Plan(Instant.MIN, "second"));
		runTimers(3);
		assertThat(this.runs).containsExactly("first", "second", "third");
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1000000000-01-01T00:00:00Z", "1970-01-01T00:00:00Z", "2029-12-31T00:00:00.000000001Z" })
	void timersThatKeepSchedulingEachOtherInThePastLetOthersRun(String time) {
		run(new Ping(Instant.parse(time).getEpochSecond(), Instant.parse(time).getNano()));
		run(new Plan(START, "other"));
		runTimers(60);
		assertThat(this.runs).containsExactly("other");
	}

	@Test
	void seriesThatWouldNeedMillionsOfRunsToCatchUpLetsOthersRun() {
		run(new Tick(Instant.EPOCH));
		run(new Plan(START, "other"));
		runTimers(60);
		assertThat(this.runs).containsExactly("other");
	}

	@Test
	void seriesThatKeepsItsDistanceFromTheClockLetsOthersRun() {
		run(new Trail());
		run(new Plan(START, "other"));
		for (int i = 1; i <= 5; i++) {
			setTime(START.plusSeconds(i));
			runTimers(1);
		}
		assertThat(this.runs).containsExactly("other");
	}

	@Test
	void timerBeforeASkippedOneIsFoundBeforeItsEntryIsApplied() {
		ServiceReplica earlier = new ServiceReplica((_) -> new Discontinued());
		earlier.clockOffsetNanos = this.replica.clockOffsetNanos;
		this.replica.apply(++this.opNumber, earlier.execute(this.opNumber, new Remind()));
		run(new Plan(day(3), "later"));
		setTime(day(2));
		runTimers(1);
		setTime(day(4));
		byte[] entry = this.replica.execute(++this.opNumber, new Plan(START, "earlier"));
		this.replica.service().appended(this.opNumber, entry);
		this.replica.execute(++this.opNumber, Timers.runCommand());
		assertThat(this.runs).containsExactly("earlier");
	}

	private static Instant day(int number) {
		return START.plus(Duration.ofDays(number));
	}

	private void setTime(Instant time) {
		this.replica.clockOffsetNanos = TimeUnit.SECONDS.toNanos(time.getEpochSecond());
	}

	private void run(Command<?> command) {
		this.replica.run(++this.opNumber, command);
	}

	private void runTimers(int count) {
		for (int i = 0; i < count; i++) {
			this.replica.runTimer(++this.opNumber);
		}
	}

	record Start(Instant first, boolean invoices) implements Command<Void> {
	}

	record Charge(Instant due, boolean invoices) implements Command<Void> {
	}

	record Plan(Instant due, String text) implements Command<Void> {
	}

	record Note(String text) implements Command<Void> {
	}

	record Ping(long second, int nano) implements Command<Void> {
	}

	record Pong(long second, int nano) implements Command<Void> {
	}

	record Tick(Instant due) implements Command<Void> {
	}

	record Trail() implements Command<Void> {
	}

	record Remind() implements Command<Void> {
	}

	record Discontinued() {

		@ReplicatedCommand
		void remind(Remind command, CommandContext context) {
			context.schedule(day(1), command);
		}

	}

	record Subscriptions(List<String> runs) {

		@ReplicatedCommand
		void start(Start command, CommandContext context) {
			context.schedule(command.first(), new Charge(command.first(), command.invoices()));
			context.schedule(command.first().plus(Duration.ofDays(4).plusHours(1)), new Note("end"));
		}

		@ReplicatedCommand
		void charge(Charge command, CommandContext context) {
			this.runs.add("charge");
			if (command.invoices()) {
				context.schedule(command.due(), new Note("invoice"));
			}
			Instant next = command.due().plus(Duration.ofDays(1));
			context.schedule(next, new Charge(next, command.invoices()));
		}

		@ReplicatedCommand
		void plan(Plan command, CommandContext context) {
			context.schedule(command.due(), new Note(command.text()));
		}

		@ReplicatedCommand
		void note(Note command) {
			this.runs.add(command.text());
		}

		@ReplicatedCommand
		void tick(Tick command, CommandContext context) {
			context.schedule(command.due(), new Tick(command.due().plusSeconds(1)));
		}

		@ReplicatedCommand
		void trail(Trail command, CommandContext context) {
			context.schedule(context.time().minusSeconds(60), command);
		}

		@ReplicatedCommand
		void ping(Ping command, CommandContext context) {
			context.schedule(Instant.ofEpochSecond(command.second(), command.nano()),
					new Pong(command.second(), command.nano()));
		}

		@ReplicatedCommand
		void pong(Pong command, CommandContext context) {
			context.schedule(Instant.ofEpochSecond(command.second(), command.nano()),
					new Ping(command.second(), command.nano()));
		}

	}

}
