package dev.viewstamped.benchmark.compared;

import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

/**
 * A large map with 16-character keys and 128-character values, both derived from the
 * number of the entry.
 */
@Component
class Entries {

	private static final int KEY_LENGTH = 16;

	private static final int VALUE_LENGTH = 128;

	private final ReplicatedMap<String, String> entries;

	Entries(ReplicatedState state) {
		this.entries = state.map("entries", String.class, String.class);
	}

	@ReplicatedCommand
	long put(PutEntries command) {
		for (int i = 0; i * VALUE_LENGTH < command.values().length(); i++) {
			this.entries.put(key(command.first() + i * command.step()),
					command.values().substring(i * VALUE_LENGTH, (i + 1) * VALUE_LENGTH));
		}
		return this.entries.size();
	}

	@ReplicatedQuery
	long count(CountEntries query) {
		return this.entries.size();
	}

	private static String key(long number) {
		return HexFormat.of().toHexDigits(number);
	}

	/**
	 * Command that puts a series of entries.
	 *
	 * @param first the number of the first entry
	 * @param step the increment between entry numbers
	 * @param values the concatenated values
	 */
	record PutEntries(long first, long step, String values) implements Command<Long> {

		static PutEntries of(long first, long step, int count) {
			return new PutEntries(first, step,
					LongStream.range(0, count)
						.mapToObj((index) -> key(first + index * step).repeat(VALUE_LENGTH / KEY_LENGTH))
						.collect(Collectors.joining()));
		}

	}

	/**
	 * Query that counts all entries.
	 */
	record CountEntries() implements Query<Long> {

	}

}
