package dev.viewstamped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the order of the packages: each imports only those below it.
 */
class ArchitectureTests {

	private static final String ROOT = "dev.viewstamped";

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(new ImportOption.DoNotIncludeTests())
		.importPackages(ROOT);

	@Test
	void eachFloorImportsOnlyFloorsBelow() {
		checkOrder(Floors.ALL);
	}

	@Test
	void eachSubProtocolKnowsOnlyThoseBelow() {
		checkOrder(Floors.PROTOCOL);
		noClasses().that()
			.resideInAPackage(ROOT + ".replica.*..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".replica")
			.check(CLASSES);
	}

	@Test
	void eachPackageHasItsPlace() {
		checkPlaces(ROOT + ".*..", Floors.ALL);
		checkPlaces(ROOT + ".replica.*..", Floors.PROTOCOL);
	}

	private static void checkPlaces(String packages, List<List<String>> floors) {
		classes().that()
			.resideInAPackage(packages)
			.should()
			.resideInAnyPackage(floors.stream()
				.flatMap(List::stream)
				.map((name) -> ROOT + "." + name + "..")
				.toArray(String[]::new))
			.check(CLASSES);
	}

	@Test
	void onlyTheProtocolKnowsItsInside() {
		noClasses().that()
			.resideOutsideOfPackage(ROOT + ".replica..")
			.should()
			.dependOnClassesThat(
					resideInAPackage(ROOT + ".replica.*..").and(resideOutsideOfPackage(ROOT + ".replica.port")))
			.check(CLASSES);
	}

	private static void checkOrder(List<List<String>> floors) {
		for (int floor = 0; floor < floors.size(); floor++) {
			for (String name : floors.get(floor)) {
				String[] forbidden = floors.subList(floor, floors.size())
					.stream()
					.flatMap(List::stream)
					.filter((other) -> !other.equals(name))
					.map((other) -> ROOT + "." + other + "..")
					.toArray(String[]::new);
				if (forbidden.length > 0) {
					noClasses().that()
						.resideInAPackage(ROOT + "." + name + "..")
						.should()
						.dependOnClassesThat()
						.resideInAnyPackage(forbidden)
						.allowEmptyShould(true)
						.check(CLASSES);
				}
			}
		}
	}

	@Test
	void rootPackageImportsNothingAbove() {
		noClasses().that()
			.resideInAPackage(ROOT)
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".*..")
			.check(CLASSES);
	}

	@Test
	void protocolAndClientImportOnlyTheJdk() {
		classes().that()
			.resideInAnyPackage(ROOT, ROOT + ".message..", ROOT + ".state..", ROOT + ".replica..", ROOT + ".client..")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "org.jspecify..", ROOT, ROOT + ".message..", ROOT + ".state..",
					ROOT + ".replica..", ROOT + ".client..")
			.check(CLASSES);
	}

	@Test
	void protocolReadsNoClockAndStartsNoThread() {
		noClasses().that()
			.resideInAnyPackage(ROOT + ".message..", ROOT + ".state..", ROOT + ".replica..", ROOT + ".client..")
			.should()
			.callMethod(System.class, "nanoTime")
			.orShould()
			.callMethod(System.class, "currentTimeMillis")
			.orShould()
			.dependOnClassesThat()
			.haveFullyQualifiedName("java.time.Clock")
			.orShould()
			.dependOnClassesThat()
			.haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
			.orShould()
			.dependOnClassesThat()
			.haveFullyQualifiedName("java.security.SecureRandom")
			.orShould()
			.callMethod(Thread.class, "start")
			.orShould()
			.callMethod(Instant.class, "now")
			.orShould()
			.callMethod(UUID.class, "randomUUID")
			.orShould()
			.callConstructor(Random.class)
			.check(CLASSES);
	}

	@Test
	void protocolKnowsNoThread() {
		noClasses().that()
			.resideInAPackage(ROOT + ".replica..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("java.util.concurrent..")
			.check(CLASSES);
		noFields().that()
			.areDeclaredInClassesThat()
			.resideInAPackage(ROOT + ".replica..")
			.should()
			.haveModifier(JavaModifier.VOLATILE)
			.check(CLASSES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "replica", "client" })
	void protocolAndClientNameNoPropertyAndNoUrl(String name) throws IOException {
		try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/viewstamped", name))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				assertThat(Files.readAllLines(file)).as("%s: leave it to Advice", file)
					.noneMatch(Pattern.compile("\".*(\\bvr\\.[a-z]|/actuator)").asPredicate());
			}
		}
	}

}
