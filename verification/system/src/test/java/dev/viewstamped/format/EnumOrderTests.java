package dev.viewstamped.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

import dev.viewstamped.LibraryClasses;
import dev.viewstamped.internal.handler.failure.Denial;
import dev.viewstamped.internal.protocol.codec.EnumFormat;
import org.junit.jupiter.api.Test;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the constants of the enums that are stored or sent as ordinals. Recorded bytes
 * cannot show that two constants have changed places.
 */
class EnumOrderTests {

	@Test
	void constantsKeepTheirOrdinals() throws IOException, ClassNotFoundException {
		Stream<Class<?>> withFormat = LibraryClasses.ALL.get(EnumFormat.class)
			.getFieldsWithTypeOfSelf()
			.stream()
			.map((field) -> ResolvableType.forField(field.reflect()).getGeneric(0).toClass());
		Stream<Class<?>> others = Stream.of(Denial.class,
				Class.forName("dev.viewstamped.internal.storage.Superblock$State"));
		assertThat(Stream.concat(withFormat, others).distinct().map(EnumOrderTests::describe))
			.as("A stored or sent enum has changed. See CONTRIBUTING.md")
			.containsExactlyInAnyOrderElementsOf(Files.readAllLines(Path.of("src/test/resources/format-1/enums.txt")));
	}

	private static String describe(Class<?> type) {
		return type.getName().substring(type.getPackageName().length() + 1) + " "
				+ Arrays.stream(type.getEnumConstants()).map((constant) -> ((Enum<?>) constant).name()).toList();
	}

}
