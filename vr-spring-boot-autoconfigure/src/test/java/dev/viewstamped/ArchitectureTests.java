package dev.viewstamped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.thread.GroupThreads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.CustomizableThreadCreator;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the package layering: each package may depend only on lower layers.
 */
class ArchitectureTests {

	private static final String ROOT = "dev.viewstamped";

	private static final String PROTOCOL = ROOT + ".internal.protocol";

	/** The only auto-configuration classes that the Spring support may access. */
	private static final DescribedPredicate<HasName> PROPERTIES = nameMatching(
			ROOT + "\\.autoconfigure\\.Vr(\\w*Properties(\\$.+)?|ConnectionDetails)");

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(new ImportOption.DoNotIncludeTests())
		.importPackages(ROOT);

	@Test
	void eachLayerImportsOnlyLayersBelow() {
		checkOrder(Layers.ALL);
	}

	@Test
	void eachSubProtocolDependsOnlyOnLowerOnes() {
		checkOrder(Layers.REPLICA);
		noClasses().that()
			.resideInAPackage(PROTOCOL + ".replica.*..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(PROTOCOL + ".replica")
			.check(CLASSES);
	}

	@Test
	void onlyTransitionsChangesStatusViewAndEpoch() {
		methods().that()
			.areDeclaredIn(ReplicaState.class)
			.and()
			.haveNameStartingWith("set")
			.should()
			.onlyBeCalled()
			.byClassesThat(belongToAnyOf(Transitions.class))
			.check(CLASSES);
	}

	@Test
	void eachPackageBelongsToALayer() {
		checkLayerAssignment(ROOT + ".*..", Layers.ALL);
		checkLayerAssignment(PROTOCOL + ".replica.*..", Layers.REPLICA);
	}

	private static void checkLayerAssignment(String packages, List<List<String>> layers) {
		classes().that()
			.resideInAPackage(packages)
			.and()
			.resideOutsideOfPackage(ROOT + ".session")
			.and()
			.doNotHaveSimpleName("package-info")
			.should()
			.resideInAnyPackage(layers.stream()
				.flatMap(List::stream)
				.map((name) -> ROOT + "." + name + "..")
				.toArray(String[]::new))
			.check(CLASSES);
	}

	@Test
	void replicaInternalsAreNotUsedFromOutside() {
		noClasses().that()
			.resideOutsideOfPackage(PROTOCOL + ".replica..")
			.should()
			.dependOnClassesThat(
					resideInAPackage(PROTOCOL + ".replica.*..").and(resideOutsideOfPackage(PROTOCOL + ".replica.port")))
			.check(CLASSES);
	}

	private static void checkOrder(List<List<String>> layers) {
		for (int layer = 0; layer < layers.size(); layer++) {
			for (String name : layers.get(layer)) {
				String[] forbidden = layers.subList(layer, layers.size())
					.stream()
					.flatMap(List::stream)
					.filter((other) -> !other.equals(name))
					.map((other) -> ROOT + "." + other + "..")
					.toArray(String[]::new);
				if (forbidden.length > 0) {
					noClasses().that()
						.resideInAPackage(ROOT + "." + name + "..")
						.should()
						.dependOnClassesThat(name.startsWith("internal.spring.")
								? resideInAnyPackage(forbidden).and(not(PROPERTIES)) : resideInAnyPackage(forbidden))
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
			.resideInAnyPackage(ROOT, PROTOCOL + "..")
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "org.jspecify..", ROOT, PROTOCOL + "..")
			.check(CLASSES);
	}

	@Test
	void protocolReadsNoClockAndStartsNoThread() {
		noClasses().that()
			.resideInAnyPackage(PROTOCOL + "..")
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
	void onlyGroupThreadsCreatesThreadsAndExecutors() {
		noClasses().that()
			.resideOutsideOfPackages(GroupThreads.class.getPackageName(), ROOT + ".embedded")
			.should()
			.callConstructorWhere(target(owner(assignableTo(Thread.class).or(assignableTo(ThreadFactory.class))
				.or(assignableTo(ExecutorService.class))
				.or(assignableTo(Timer.class))
				.or(assignableTo(CustomizableThreadCreator.class)))))
			.orShould()
			.dependOnClassesThat()
			.belongToAnyOf(Executors.class)
			.check(CLASSES);
	}

	@Test
	void partsOfAGroupAreGivenTheirThreadFactory() {
		noClasses().that()
			.resideInAnyPackage(ROOT + ".internal.io..", ROOT + ".internal.service..", ROOT + ".internal.feature..")
			.should()
			.callConstructor(GroupThreads.class)
			.check(CLASSES);
	}

	@Test
	void replicaUsesNoConcurrencyPrimitives() {
		noClasses().that()
			.resideInAPackage(PROTOCOL + ".replica..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("java.util.concurrent..")
			.check(CLASSES);
		noFields().that()
			.areDeclaredInClassesThat()
			.resideInAPackage(PROTOCOL + ".replica..")
			.should()
			.haveModifier(JavaModifier.VOLATILE)
			.check(CLASSES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "replica", "client" })
	void protocolAndClientDoNotMentionPropertiesOrUrls(String name) throws IOException {
		try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/viewstamped/internal/protocol", name))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				assertThat(Files.readAllLines(file)).as("%s: leave it to Advice", file)
					.noneMatch(Pattern.compile("\".*(\\bvr\\.[a-z]|/actuator)").asPredicate());
			}
		}
	}

}
