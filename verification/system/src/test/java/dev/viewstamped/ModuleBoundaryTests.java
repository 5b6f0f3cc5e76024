package dev.viewstamped;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.viewstamped.docs.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine knows no integration, and that an integration uses only the
 * public API and the types that {@code spi.txt} lists.
 */
class ModuleBoundaryTests {

	private static final String INTERNAL = "dev.viewstamped.internal.";

	private static final String SPI = INTERNAL + "spi.";

	/** The packages and Maven groups of the projects that have an integration. */
	private static final Pattern INTEGRATED = Pattern.compile(
			"org\\.springframework\\.(session|cloud|integration|cache\\.caffeine)|org\\.springframework\\.boot\\.(session|cache)|spring-boot(-starter)?-(session|cache)|com\\.github\\.ben-?manes|io\\.fabric8|net\\.javacrumbs");

	private static final Pattern IMPORT = Pattern
		.compile("(?m)^import (?:static )?(dev\\.viewstamped(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*)");

	@Test
	void engineUsesNoIntegrationAndNoIntegratedProject() {
		assertThat(LibraryClasses.ALL.stream()
			.filter((type) -> !LibraryClasses.isInIntegration(type))
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.filter((dependency) -> LibraryClasses.isInIntegration(dependency.getTargetClass())
					|| INTEGRATED.matcher(dependency.getTargetClass().getName()).find())
			.map(Dependency::getDescription)).isEmpty();
	}

	@Test
	void onlyTheTestSupportUsesTheModuleOfSeveralGroups() {
		assertThat(SourceTree.LIBRARY)
			.filteredOn((module) -> !module.equals("vr-groups")
					&& usedBy(module).anyMatch((type) -> LibraryClasses.moduleOf(type).equals("vr-groups")))
			.containsExactly("vr-spring-boot-test");
	}

	@Test
	void noModuleUsesTheCommandLine() {
		assertThat(SourceTree.LIBRARY)
			.filteredOn((module) -> usedBy(module).anyMatch((type) -> LibraryClasses.moduleOf(type).equals("vr-cli")))
			.containsExactly("vr-cli");
	}

	@Test
	void engineDeclaresNoSuchDependency() {
		assertThat(SourceTree.ENGINE)
			.allSatisfy((module) -> assertThat(SourceTree.ROOT.resolve(module).resolve("pom.xml")).content()
				.doesNotContainPattern(INTEGRATED)
				.doesNotContain(artifactElements()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr-spring-boot-starter", "vr-spring-boot-starter-core", "vr-spring-boot-bom" })
	void startersAndBomHaveEveryIntegration(String module) {
		assertThat(SourceTree.ROOT.resolve(module).resolve("pom.xml")).content().contains(artifactElements());
	}

	@Test
	void spiIsTheListedOne() {
		assertThat(LibraryClasses.ALL.stream()
			.filter((type) -> type.getName().startsWith(SPI) && type.isTopLevelClass()
					&& type.getModifiers().contains(JavaModifier.PUBLIC))
			.map((type) -> type.getName().substring(SPI.length())))
			.as("The SPI stays short. List a new type in spi.txt, or keep it in the engine")
			.containsExactlyInAnyOrderElementsOf(
					Page.read(Path.of("src/test/resources/dev/viewstamped/spi.txt")).lines().toList());
	}

	@ParameterizedTest
	@FieldSource("dev.viewstamped.SourceTree#INTEGRATIONS")
	void integrationUsesOnlyTheApiAndTheSpi(String module) {
		assertThat(usedBy(module).filter((type) -> !LibraryClasses.moduleOf(type).equals(module))
			.filter((type) -> type.getName().startsWith(INTERNAL) ? !type.getName().startsWith(SPI)
					: LibraryClasses.isInIntegration(type))
			.map(JavaClass::getName)
			.distinct()).as("The types of other modules that %s uses besides the API and the SPI", module).isEmpty();
	}

	/**
	 * Return the library's classes that a module refers to. The imports add the classes
	 * whose constants the compiler has inlined.
	 */
	private static Stream<JavaClass> usedBy(String module) {
		Stream<JavaClass> compiled = LibraryClasses.ALL.stream()
			.filter((type) -> LibraryClasses.moduleOf(type).equals(module))
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.map((dependency) -> dependency.getTargetClass().getBaseComponentType());
		Stream<JavaClass> imported = SourceTree.mainSources(List.of(module))
			.stream()
			.flatMap((file) -> IMPORT.matcher(Page.read(file)).results())
			.map((match) -> LibraryClasses.ALL.get(match.group(1)));
		return Stream.concat(compiled, imported);
	}

	private static String[] artifactElements() {
		return SourceTree.INTEGRATIONS.stream()
			.map((module) -> "<artifactId>" + Path.of(module).getFileName() + "<")
			.toArray(String[]::new);
	}

}
