package dev.viewstamped.internal.handler.execution;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.timer.Timers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application without partitioned maps writes to none of the trees that
 * partitions need.
 */
@SuppressWarnings("NullAway")
class UnpartitionedEntriesTests {

	private final ServiceReplica replica = new ServiceReplica(Notes::new);

	private final List<String> entries = new ArrayList<>();

	@Test
	void entriesChangeNoTreeOfPartitions() {
		run(new Write("first", "a"));
		UUID timer = run(new Write("second", "b"));
		run(new Write("second", "b"));
		run(new Cancel(timer));
		commit(Timers.runCommand());
		assertThat(String.join("", this.entries)).contains("notes", "vr.idempotency", "vr.timers", "vr.events")
			.doesNotContain("vr.partitioned", "vr.idempotency.partitioned", "vr.group.", "vr.timer.owners");
	}

	private <R> R run(Command<R> command) {
		return this.replica.decode(command, commit(this.replica.payload(command)));
	}

	private byte[] commit(byte[] command) {
		long opNumber = this.entries.size() + 1;
		byte[] entry = this.replica.execute(opNumber, command);
		this.entries.add(new String(entry, StandardCharsets.ISO_8859_1));
		return this.replica.apply(opNumber, entry);
	}

	record Write(@IdempotencyKey String id, String key) implements Command<UUID> {
	}

	record Cancel(UUID timer) implements Command<Boolean> {
	}

	record Remove(String key) implements Command<Void> {
	}

	record Written(String key) {
	}

	static class Notes {

		private final ReplicatedMap<String, String> notes;

		Notes(ReplicatedState state) {
			this.notes = state.map("notes", String.class, String.class);
			this.notes.uniqueIndex("text", String.class, (text) -> text);
		}

		@ReplicatedCommand
		UUID write(Write command, CommandContext context) {
			this.notes.put(command.key(), context.id() + " at " + context.opNumber(), Duration.ofDays(1));
			context.publish(new Written(command.key()));
			return context.schedule(context.time(), new Remove(command.key()));
		}

		@ReplicatedCommand
		boolean cancel(Cancel command, CommandContext context) {
			return context.cancel(command.timer());
		}

		@ReplicatedCommand
		void remove(Remove command) {
			this.notes.remove(command.key());
		}

	}

}
