package dev.viewstamped;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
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

	/**
	 * Read as bytecode, because a type of an integration cannot be loaded without its
	 * library.
	 */
	private static final List<JavaClass> API = LibraryClasses.ALL.stream()
		.filter((type) -> !type.getName().startsWith(INTERNAL))

		.filter(PublicApiTests::isVisible)
		.toList();

	@Test
	void publicTypesAreThoseOnRecord() throws IOException {
		assertThat(API).map(JavaClass::getName)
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
	@ValueSource(strings = { "sample-config-service/src", "sample-booking/src", "verification/shop/src",
			"verification/system/src/test/java/com/example" })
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

	private static Stream<String> signatures(JavaClass type) {
		Stream<String> declaration = Stream
			.of(type.getSuperclass().stream(), type.getInterfaces().stream(), type.getTypeParameters().stream())
			.<JavaType>flatMap((part) -> part)
			.map((part) -> type.getName() + " uses " + part.getAllInvolvedRawTypes());
		Stream<String> members = type.getMembers()
			.stream()
			.filter((member) -> isVisible(member.getModifiers()))
			.map((member) -> member.getFullName() + " uses " + member.getAllInvolvedRawTypes()
					+ ((member instanceof JavaCodeUnit code) ? code.getExceptionTypes() : ""));
		return Stream.concat(declaration, members);
	}

	private static boolean isVisible(JavaClass type) {
		return isVisible(type.getModifiers()) && type.getEnclosingClass().map(PublicApiTests::isVisible).orElse(true);
	}

	private static boolean isVisible(Set<JavaModifier> modifiers) {
		return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
	}

}
