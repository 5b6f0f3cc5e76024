package dev.viewstamped.internal.map;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests commands that put one object under several keys, beside few or many other
 * entries.
 */
@ParameterizedClass
@ValueSource(ints = { 0, 50 })
@SuppressWarnings("NullAway.Init")
class SharedValuesTests {

	private final ServiceReplica replica = new ServiceReplica(this::declare);

	@Parameter
	int otherEntries;

	private ReplicatedMap<String, Note> notes;

	private ReplicatedMap<String, Note> history;

	private ReplicatedValue<Note> latest;

	private Runnable handler = () -> {
	};

	private long opNumber;

	private Object declare(ReplicatedState state) {
		this.notes = state.map("notes", String.class, Note.class);
		this.history = state.map("history", String.class, Note.class);
		this.latest = state.value("latest", Note.class, new Note());
		return new Handlers(() -> {
			IntStream.range(0, this.otherEntries).forEach((i) -> this.history.put("other" + i, new Note()));
			this.handler.run();
		});
	}

	@BeforeEach
	void addNote() {
		run(() -> this.notes.put("a", new Note()));
	}

	@Test
	void changeAfterTheSecondKeyFailsHoweverTheObjectCameThere() {
		List<BiConsumer<String, Note>> puts = List.of(this.history::put, this.history::putIfAbsent, this.notes::put,
				(key, note) -> this.history.putUntil(key, note, null),
				(key, note) -> this.history.compute(key, (_, _) -> note),
				(key, note) -> this.history.merge(key, note, (_, given) -> given), (_, note) -> this.latest.set(note));
		puts.forEach((put) -> assertFails(() -> {
			Note note = note("a");
			put.accept("a/1", note);
			note.colour = "final";
		}));
		assertFails(() -> {
			this.notes.values().forEach((note) -> this.history.put("a/1", note));
			note("a").colour = "final";
		});
		assertFails(() -> {
			this.history.put("a/1", this.latest.get());
			this.latest.get().colour = "final";
		});
		assertColours("draft");
	}

	@Test
	void puttingTheObjectBackDoesNotHideTheChange() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> run(() -> {
			Note note = note("a");
			this.history.put("a/1", note);
			note.colour = "final";
			this.notes.put("a", note);
		})).withMessageContainingAll("'a' in 'notes'", "'a/1' in 'history'");
	}

	@Test
	void objectThatIsReusedForSeveralPutsFails() {
		for (List<String> colours : List.of(List.of("1", "2", "3"), List.of("on", "off", "on", "off"))) {
			assertFails(() -> {
				Note note = new Note();
				for (int i = 0; i < colours.size(); i++) {
					note.colour = colours.get(i);
					this.notes.put("n" + i, note);
				}
			});
		}
	}

	@Test
	void objectThatNoLongerChangesMayBeShared() {
		run(() -> {
			Note note = note("a");
			note.colour = "final";
			this.notes.put("b", note);
			this.notes.put("c", note);
		});
		assertColours("final", "final", "final");
	}

	@Test
	void objectThatEndsUpUnderOneKeyMayChange() {
		run(() -> {
			Note note = note("a");
			this.notes.put("b", note);
			this.notes.put("c", note);
			note.colour = "moved";
			this.notes.remove("a");
			this.notes.put("c", new Note());
		});
		assertColours("moved", "draft");
	}

	@Test
	void movedObjectMayChangeBeforeItIsShared() {
		run(() -> {
			Note note = note("a");
			this.notes.put("b", note);
			this.notes.remove("a");
			note.colour = "moved";
			this.notes.put("c", note);
		});
		assertColours("moved", "moved");
	}

	private Note note(String key) {
		return Objects.requireNonNull(this.notes.get(key));
	}

	private void assertColours(String... colours) {
		run(() -> assertThat(this.notes.values().map((note) -> note.colour).toList()).containsExactly(colours));
	}

	private void assertFails(Runnable command) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> run(command))
			.withMessageContaining("Put a copy");
	}

	private void run(Runnable command) {
		this.handler = command;
		this.replica.run(++this.opNumber, new Run());
	}

	static final class Note {

		public String colour = "draft";

	}

	record Run() implements Command<Void> {
	}

	record Handlers(Runnable handler) {

		@ReplicatedCommand
		void run(Run command) {
			this.handler.run();
		}

	}

}
