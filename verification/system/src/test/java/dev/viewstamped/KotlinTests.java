package dev.viewstamped;

import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the nullability annotations that make command and query results usable from
 * Kotlin, whose compiler enforces them.
 */
class KotlinTests {

	@Test
	void genericResultsAreNullUnmarked() {
		List<Method> methods = Stream.of(VrOperations.class, CommandResult.class, QueryResult.class)
			.flatMap((type) -> Arrays.stream(type.getDeclaredMethods()))
			.filter((method) -> method.getGenericReturnType() instanceof TypeVariable)
			.toList();
		assertThat(methods).hasSize(7).allMatch((method) -> method.isAnnotationPresent(NullUnmarked.class));
	}

	@Test
	void resultsMayBeNullable() {
		assertThat(Stream.of(Command.class, Query.class)
			.map((type) -> type.getTypeParameters()[0].getAnnotatedBounds()[0].getAnnotations()))
			.allMatch((annotations) -> Arrays.toString(annotations).contains("org.jspecify.annotations.Nullable"));
	}

}
