package dev.viewstamped.internal.boot.diagnostics;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.diagnostics.FailureAnalysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * Tests for {@link StartupFailureAnalyzer}.
 */
class StartupFailureAnalyzerTests {

	private final ReplicatedMaps maps = new ReplicatedMaps(new PayloadMapper());

	@ParameterizedTest
	@MethodSource("mistakes")
	void invalidMapIsReportedWithDescriptionAndAction(Consumer<ReplicatedState> mistake, String description,
			String action) {
		this.maps.map("items", String.class, String.class);
		StartupException exception = catchThrowableOfType(StartupException.class, () -> mistake.accept(this.maps));
		FailureAnalysis analysis = Objects.requireNonNull(new StartupFailureAnalyzer()
			.analyze(new BeanCreationException("store", "Instantiation failed", exception)));
		assertThat(analysis.getDescription()).isEqualTo(description);
		assertThat(analysis.getAction()).startsWith(action);
	}

	static Stream<Arguments> mistakes() {
		return Stream.of(
				mistake((maps) -> maps.map("items", String.class, Long.class),
						"A replicated map or value named 'items' already exists.", "Choose another name"),
				mistake((maps) -> maps.value("items", String.class, ""),
						"A replicated map or value named 'items' already exists.", "Choose another name"),
				mistake((maps) -> maps.map(" ", String.class, Long.class),
						"The name of a replicated map or value is blank.", "Give it a name"),
				mistake((maps) -> maps.map("things", Object.class, String.class),
						"The replicated map or value 'things' cannot use java.lang.Object as its 'keyType' argument.",
						""));
	}

	private static Arguments mistake(Consumer<ReplicatedState> mistake, String description, String action) {
		return arguments(mistake, description, action);
	}

}
