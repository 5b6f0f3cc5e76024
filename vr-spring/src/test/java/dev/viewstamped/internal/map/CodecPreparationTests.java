package dev.viewstamped.internal.map;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the startup prepares the codecs of the application, and leaves those of the
 * library's features until they are used.
 */
class CodecPreparationTests {

	private static boolean inspected;

	private final PayloadMapper mapper = new PayloadMapper();

	private final ReplicatedMaps maps = new ReplicatedMaps(this.mapper);

	private final HandlerRegistry handlers = new HandlerRegistry(this.mapper, true);

	@Test
	void mapOfTheLibraryIsPreparedWhenItIsUsed() {
		ValueCodec<Note> codec = this.maps.<String, Note>createMap("vr.notes", String.class, Note.class).valueCodec();
		assertThat(inspected).isFalse();
		assertThat(codec.decode(codec.encode(new Note("a")))).isEqualTo(new Note("a"));
		assertThat(inspected).isTrue();
	}

	@Test
	void typeOfTheApplicationIsCheckedEvenUnderAReservedName() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> this.maps.map("vr.tasks", String.class, Runnable.class));
	}

	@Test
	void handlerOfTheLibraryIsPreparedWhenItIsUsed() {
		this.handlers.register(List.of(CandidateBean.of("feature", new Feature())));
		assertThat(inspected).isFalse();
		this.mapper.encode("vr.note", this.mapper.typeOf(HandlerKind.COMMAND, Note.class), new Note("a"));
		assertThat(inspected).isTrue();
	}

	@Test
	void handlerOfTheApplicationIsPreparedAtStartup() {
		this.handlers.register(List.of(CandidateBean.of("application", new Application())));
		assertThat(inspected).isTrue();
	}

	@BeforeEach
	void reset() {
		inspected = false;
	}

	/** Jackson asks for the names whenever it inspects the class. */
	static class ObservedNames extends PropertyNamingStrategies.NamingBase {

		private static final long serialVersionUID = 1;

		@Override
		public String translate(String name) {
			inspected = true;
			return name;
		}

	}

	@JsonNaming(ObservedNames.class)
	record Note(String text) implements Command<String> {
	}

	static class Feature {

		@ReplicatedCommand("vr.note")
		String note(Note note) {
			return note.text();
		}

	}

	static class Application {

		@ReplicatedCommand("note")
		String note(Note note) {
			return note.text();
		}

	}

}
