package dev.viewstamped;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Enforces the boundary between the API and {@code dev.viewstamped.internal}.
 */
@Tag("thorough")
class PublicApiTests {

	private static final String INTERNAL = "dev.viewstamped.internal.";

	/** Internal beans that a snippet without imports might be tempted to inject. */
	private static final Pattern INTERNAL_ENTRY_POINT = Pattern.compile("\\b(VrTemplate|VrNode|ReplicaGroup)\\b");

	private static final List<Class<?>> API = LibraryClasses.ALL.stream()
		.filter((type) -> !type.getName().startsWith(INTERNAL))
		.<Class<?>>map(JavaClass::reflect)
		.filter(PublicApiTests::isVisible)
		.toList();

	@Test
	void publicTypesAreThoseOnRecord() throws IOException {
		assertThat(API).map(Class::getName)
			.as("A public type is a commitment. List it in public-api.txt, or move it to an internal package")
			.containsExactlyInAnyOrderElementsOf(
					new ClassPathResource("public-api.txt", getClass()).getContentAsString(StandardCharsets.UTF_8)
						.lines()
						.toList());
	}

	@Test
	void signaturesMentionNoInternalType() {
		assertThat(API.stream().flatMap(PublicApiTests::signatures))
			.noneMatch((signature) -> signature.contains(INTERNAL));
	}

	@ParameterizedTest
	@ValueSource(strings = { "sample-config-service/src", "verification/boot-versions/src/it", "sample-booking/src",
			"verification/shop/src", "verification/system/src/test/java/com/example" })
	void sampleAndExamplesUseNoInternalType(String directory) {
		assertThat(filesIn(directory, ".java")).isNotEmpty()
			.allSatisfy((file) -> assertThat(file).content(StandardCharsets.UTF_8).doesNotContain(INTERNAL));
	}

	@Test
	void codeInDocumentationUsesNoInternalType() throws IOException {
		Pattern javaBlock = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
		List<Path> documents = new ArrayList<>(filesIn("docs", ".md"));
		documents.add(SourceTree.ROOT.resolve("README.md"));
		for (Path document : documents) {
			assertThat(javaBlock.matcher(Files.readString(document)).results().map(MatchResult::group))
				.as("%s", document)
				.noneMatch((code) -> code.contains(INTERNAL) || INTERNAL_ENTRY_POINT.matcher(code).find());
		}
	}

	private static List<Path> filesIn(String directory, String suffix) {
		return SourceTree.files(SourceTree.ROOT.resolve(directory), suffix);
	}

	private static Stream<String> signatures(Class<?> type) {
		Stream<String> supertypes = Stream
			.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
			.map((supertype) -> type.getName() + " extends " + supertype.getTypeName());
		Stream<String> executables = Stream
			.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
			.filter((member) -> isVisible(member.getModifiers()))
			.map(Executable::toGenericString);
		Stream<String> fields = Stream.of(type.getDeclaredFields())
			.filter((field) -> isVisible(field.getModifiers()))
			.map(Field::toGenericString);
		return Stream.of(Stream.of(type.toGenericString()), supertypes, executables, fields).flatMap((part) -> part);
	}

	private static boolean isVisible(Class<?> type) {
		return isVisible(type.getModifiers())
				&& (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
	}

	private static boolean isVisible(int modifiers) {
		return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
	}

}
