package dev.viewstamped.faults;

import java.time.Instant;
import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

/**
 * Handlers that schedule delayed commands and record their execution.
 */
class Reminders {

	private final ReplicatedMap<Long, Reminder> done;

	Reminders(ReplicatedState state) {
		this.done = state.map("reminders", Long.class, Reminder.class);
	}

	@ReplicatedCommand("reminders.schedule")
	void schedule(Schedule command, CommandContext context) {
		context.schedule(command.due(), new Remind(command.name(), command.due()));
	}

	@ReplicatedCommand("reminders.remind")
	void remind(Remind command, CommandContext context) {
		this.done.put(context.opNumber(), new Reminder(command.name(), command.due(), context.time()));
	}

	@ReplicatedQuery("reminders.find")
	List<Reminder> find(Find query) {
		return this.done.entries().map((entry) -> entry.getValue()).toList();
	}

	record Schedule(String name, Instant due) implements Command<Void> {

	}

	record Remind(String name, Instant due) implements Command<Void> {

	}

	record Find() implements Query<List<Reminder>> {

	}

	/**
	 * A record of an executed reminder.
	 *
	 * @param name the name of the reminder
	 * @param due the scheduled execution time
	 * @param time the actual execution time
	 */
	record Reminder(String name, Instant due, Instant time) {

	}

}
