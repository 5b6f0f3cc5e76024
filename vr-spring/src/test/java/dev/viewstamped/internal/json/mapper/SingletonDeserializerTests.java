package dev.viewstamped.internal.json.mapper;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.execution.ServiceGroup;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SingletonDeserializer} with classes like those that the Kotlin
 * compiler generates for objects.
 */
class SingletonDeserializerTests {

	private final ServiceGroup group = new ServiceGroup(Answers::new);

	@Test
	void voidHandlerReturnsSingletonInstance() {
		assertThat(this.group.execute(new Clear())).isSameAs(Unit.INSTANCE);
	}

	@Test
	void singletonsKeepIdentityAfterRoundTrip() {
		assertThat(this.group.execute(new Answer("a"))).isSameAs(Unknown.INSTANCE);
		assertThat(this.group.execute(new Answer("a"))).isSameAs(Unknown.INSTANCE);
		assertThat(this.group.execute(new Answer("b"))).isEqualTo(new Found("b"));
	}

	@Test
	void resultMayBeNull() {
		assertThat(this.group.execute(new Find(false))).isNull();
		assertThat(this.group.execute(new Find(true))).isSameAs(Unit.INSTANCE);
	}

	@Test
	void classesWithOtherInstancesAreNotSingletons() {
		assertThat(SingletonDeserializer.of(Unit.class)).isNotNull();
		assertThat(SingletonDeserializer.of(Unknown.class)).isNotNull();
		assertThat(SingletonDeserializer.of(Counter.class)).isNull();
		assertThat(SingletonDeserializer.of(Found.class)).isNull();
		assertThat(SingletonDeserializer.of(Object.class)).isNull();
	}

	static final class Unit {

		public static final Unit INSTANCE = new Unit();

		private Unit() {
		}

	}

	static final class Counter {

		static final Counter INSTANCE = new Counter();

		int count;

		private Counter() {
		}

	}

	sealed interface Outcome permits Found, Unknown {

	}

	record Found(String name) implements Outcome {

	}

	static final class Unknown implements Outcome {

		public static final Unknown INSTANCE = new Unknown();

		private final String reason = "nobody put it";

		private Unknown() {
		}

		String reason() {
			return this.reason;
		}

	}

	record Clear() implements Command<Unit> {

	}

	record Answer(String name) implements Command<Outcome> {

	}

	record Find(boolean present) implements Command<@Nullable Unit> {

	}

	static class Answers {

		private final ReplicatedMap<String, Outcome> outcomes;

		Answers(ReplicatedState state) {
			this.outcomes = state.map("outcomes", String.class, Outcome.class);
		}

		@ReplicatedCommand
		void clear(Clear command) {
			this.outcomes.remove("a");
		}

		@ReplicatedCommand
		Outcome answer(Answer command) {
			Outcome known = this.outcomes.get(command.name());
			Outcome outcome = command.name().equals("a") ? Unknown.INSTANCE : new Found(command.name());
			this.outcomes.put(command.name(), outcome);
			return (known != null) ? known : outcome;
		}

		@ReplicatedCommand
		@Nullable Unit find(Find command) {
			return command.present() ? Unit.INSTANCE : null;
		}

	}

}
