package dev.viewstamped.simulator.workload;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import org.jspecify.annotations.Nullable;

/**
 * A service that uses timers as an application would.
 */
public final class Alarms {

	private static final int MICROS_PER_MILLI = 1000;

	private final ReplicatedMap<Long, Alarm> alarms;

	public Alarms(ReplicatedState state) {
		this.alarms = state.map("alarms", Long.class, Alarm.class);
	}

	public ReplicatedMap<Long, Alarm> map() {
		return this.alarms;
	}

	/**
	 * Set an alarm. No two alarms are due in the same microsecond unless there are very
	 * many.
	 */
	@ReplicatedCommand
	public void set(SetAlarm command, CommandContext context) {
		Instant due = context.time()
			.truncatedTo(ChronoUnit.MILLIS)
			.plusMillis(1 + command.delayMillis())
			.plus(command.number() % MICROS_PER_MILLI, ChronoUnit.MICROS);
		this.alarms.put(command.number(), new Alarm(context.schedule(due, new GoOff(command.number())), due, null));
	}

	@ReplicatedCommand
	public void cancel(CancelAlarm command, CommandContext context) {
		Alarm alarm = this.alarms.get(command.number());
		if (alarm != null && context.cancel(alarm.timer())) {
			this.alarms.remove(command.number());
		}
	}

	@ReplicatedCommand
	public void goOff(GoOff command, CommandContext context) {
		Alarm alarm = this.alarms.get(command.number());
		Instant due = (alarm != null) ? alarm.due() : Instant.MAX;
		this.alarms.put(command.number(), new Alarm(context.id(), due, context.time()));
	}

	public record SetAlarm(long number, int delayMillis) implements Command<Void> {

	}

	public record CancelAlarm(long number) implements Command<Void> {

	}

	public record GoOff(long number) implements Command<Void> {

	}

	/**
	 * An alarm.
	 *
	 * @param timer the ID of its timer
	 * @param due when it is due
	 * @param wentOff when it fired, or {@code null} if it is still pending
	 */
	public record Alarm(UUID timer, Instant due, @Nullable Instant wentOff) {

	}

}
