package dev.viewstamped.internal.feature.maintenance;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.StartupException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.annotation.EnumNaming;
import tools.jackson.databind.cfg.EnumFeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that keys, indexes and values agree on the stored name of an enum constant.
 */
class EnumNamesTests {

	private final MaintainedService service = new MaintainedService();

	static Stream<Arguments> renames() {
		return Stream.of(Arguments.of(Original.CANCELED, Named.CANCELLED),
				Arguments.of(Original.CANCELED, Prepared.CANCELLED), Arguments.of(Original.CANCELED, Coded.CANCELLED),
				Arguments.of(Lowered.CANCELED, NamedInLowerCase.CANCELLED),
				Arguments.of(Numbered.CANCELED, Renumbered.CANCELLED));
	}

	@ParameterizedTest
	@MethodSource("renames")
	<A extends Enum<A>, B extends Enum<B>> void renamedConstantIsFoundEverywhere(A before, B after) {
		Orders<A> old = this.service.deploy((state) -> new Orders<>(state, before.getDeclaringClass()));
		this.service.command(() -> old.map.put(before, before));
		Orders<B> renamed = this.service.deploy((state) -> new Orders<>(state, after.getDeclaringClass()));
		assertThat(this.service.query(() -> renamed.index.equalTo(after).entries().toList()))
			.containsExactly(Map.entry(after, after));
		assertThat(this.service.query(() -> renamed.map.containsKey(after))).isTrue();
		assertThat(Partition.of(after)).isEqualTo(Partition.of(before));
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.service
				.command(() -> renamed.map.put(after.getDeclaringClass().getEnumConstants()[0], after)))
			.withMessageContaining("same value in the unique index");
	}

	@Test
	void constantWithASecondStoredNameIsRefusedInKeysAndIndexes() {
		ReplicatedMaps maps = new ReplicatedMaps(new PayloadMapper());
		ReplicatedMap<String, Aliased> values = maps.map("values", String.class, Aliased.class);
		List<ThrowingCallable> declarations = List.of(() -> maps.map("a", Aliased.class, String.class),
				() -> maps.map("b", Nested.class, String.class),
				() -> maps.partitionedMap("c", Nested.class, String.class),
				() -> values.index("status", Aliased.class, (value) -> value));
		declarations.forEach((declaration) -> assertThatExceptionOfType(StartupException.class).isThrownBy(declaration)
			.havingCause()
			.withMessageContainingAll("CANCELLED", "alias 'CANCELED'", "@JsonProperty"));
	}

	@Test
	void nameThatOnlyACustomizerGivesIsRefusedInKeys() {
		ReplicatedMaps maps = new ReplicatedMaps(
				new PayloadMapper(List.of((builder) -> builder.enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE))));
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> maps.map("a", Original.class, String.class))
			.havingCause()
			.withMessageContainingAll("'open'", "'OPEN'", "@JsonProperty");
		maps.map("b", NamedInLowerCase.class, String.class);
	}

	@Test
	void constantsWithTheSameStoredNameAreRefusedInKeys() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> new ReplicatedMaps(new PayloadMapper()).map("a", Merged.class, String.class))
			.havingCause()
			.withMessageContaining("same stored name");
	}

	private static final class Orders<E> {

		private final ReplicatedMap<E, E> map;

		private final ReplicatedIndex<E, E, E> index;

		Orders(ReplicatedState state, Class<E> type) {
			this.map = state.map("orders", type, type);
			this.index = this.map.uniqueIndex("status", type, (value) -> value);
		}

	}

	enum Original {

		OPEN, CANCELED

	}

	enum Named {

		OPEN, @JsonProperty("CANCELED")
		CANCELLED

	}

	enum Prepared {

		OPEN, @JsonProperty("CANCELED")
		@JsonAlias("CANCELLED")
		CANCELLED

	}

	enum Aliased {

		OPEN, @JsonAlias("CANCELED")
		CANCELLED

	}

	enum Merged {

		CANCELED, @JsonProperty("CANCELED")
		CANCELLED

	}

	@EnumNaming(EnumNamingStrategies.LowerCamelCaseStrategy.class)
	enum Lowered {

		OPEN, CANCELED

	}

	enum NamedInLowerCase {

		@JsonProperty("open")
		OPEN, @JsonProperty("canceled")
		CANCELLED

	}

	enum Coded {

		OPEN, CANCELLED;

		@JsonValue
		String code() {
			return name().replace("LL", "L");
		}

	}

	@JsonFormat(shape = JsonFormat.Shape.NUMBER)
	enum Numbered {

		OPEN, CANCELED

	}

	@JsonFormat(shape = JsonFormat.Shape.NUMBER)
	enum Renumbered {

		OPEN, CANCELLED

	}

	record Nested(String customer, Aliased status) {
	}

}
