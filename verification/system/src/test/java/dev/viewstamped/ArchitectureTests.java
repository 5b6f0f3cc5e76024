package dev.viewstamped;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Pattern;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.library.GeneralCodingRules;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.spi.log.LogQueue;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.log.LogAccessor;
import org.springframework.util.CustomizableThreadCreator;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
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

	private static final String CODEC = ROOT + ".internal.spi.codec";

	/** The only auto-configuration classes that lower layers may access. */
	private static final Pattern PROPERTIES = Pattern
		.compile(ROOT + "\\.autoconfigure\\.Vr(\\w*Properties(\\$.+)?|ConnectionDetails|Discovery)");

	private static final JavaClasses CLASSES = LibraryClasses.ALL;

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
	@Tag("thorough")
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
	@Tag("thorough")
	void callsOfLocksAndHttpSessionsGoToGroupZero() {
		classes().that()
			.resideInAnyPackage("..feature.lock", "..feature.session")
			.and(assignableTo(Command.class).or(assignableTo(Query.class)))
			.should()
			.beAnnotatedWith(UsesGlobalState.class)
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
	void featuresAreGivenThePartsOfTheGroupThatTheyNeed() {
		noClasses().that()
			.resideInAPackage("..internal.feature..")
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(ReplicaGroup.class)
			.check(CLASSES);
	}

	@Test
	void eachPackageBelongsToALayer() {
		assertThat(CLASSES.stream()
			.filter((type) -> !LibraryClasses.isInIntegration(type))
			.filter((type) -> !type.getSimpleName().equals("package-info"))
			.map(JavaClass::getPackageName)
			.distinct()).filteredOn((name) -> !name.equals(ROOT))
			.allMatch((name) -> packageIn(name.startsWith(PROTOCOL + ".replica.") ? Layers.REPLICA : Layers.ALL,
					name) != null);
	}

	@Test
	void noPackageIsInTwoModules() {
		assertThat(SourceTree.LIBRARY.stream()
			.flatMap((module) -> SourceTree.mainSources(List.of(module))
				.stream()
				.map((file) -> SourceTree.ROOT.resolve(module).relativize(file.getParent()))
				.distinct()))
			.doesNotHaveDuplicates();
	}

	@Test
	@Tag("thorough")
	void onlyTheTestModuleUsesTestLibraries() {
		noClasses().that()
			.resideOutsideOfPackage(ROOT + ".test")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.junit..", "org.springframework..test..")
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
	void replicaInternalsAreNotUsedFromOutside() {
		noClasses().that()
			.resideOutsideOfPackage(PROTOCOL + ".replica..")
			.should()
			.dependOnClassesThat(resideInAPackage(PROTOCOL + ".replica.*..").and(resideOutsideOfPackages(
					PROTOCOL + ".replica.port", PROTOCOL + ".replica.options", PROTOCOL + ".replica.report")))
			.check(CLASSES);
	}

	private static void checkOrder(List<List<String>> layers) {
		assertThat(CLASSES.stream()
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.filter((dependency) -> !isAllowed(dependency, layers))
			.map(Dependency::getDescription)).isEmpty();
	}

	private static boolean isAllowed(Dependency dependency, List<List<String>> layers) {
		String origin = packageIn(layers, dependency.getOriginClass().getPackageName());
		String target = packageIn(layers, dependency.getTargetClass().getPackageName());
		return origin == null || target == null || origin.equals(target)
				|| layerOf(target, layers) < layerOf(origin, layers)
				|| PROPERTIES.matcher(dependency.getTargetClass().getName()).matches();
	}

	/**
	 * Return the innermost listed package that is or contains the given one, if any.
	 */
	private static @Nullable String packageIn(List<List<String>> layers, String name) {
		return layers.stream()
			.flatMap(List::stream)
			.filter((listed) -> (name + ".").startsWith(ROOT + "." + listed + "."))
			.max(Comparator.comparingInt(String::length))
			.orElse(null);
	}

	private static int layerOf(String listed, List<List<String>> layers) {
		return (int) layers.stream().takeWhile((layer) -> !layer.contains(listed)).count();
	}

	@Test
	@Tag("thorough")
	void rootPackageImportsNothingAbove() {
		noClasses().that()
			.resideInAPackage(ROOT)
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".*..")
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
	void protocolAndClientImportOnlyTheJdk() {
		classes().that()
			.resideInAnyPackage(ROOT, PROTOCOL + "..", CODEC)
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage("java..", "org.jspecify..", ROOT, PROTOCOL + "..", CODEC)
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
	void protocolReadsNoClockAndStartsNoThread() {
		noClasses().that()
			.resideInAnyPackage(PROTOCOL + "..", ROOT + ".internal.node")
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
	@Tag("thorough")
	void onlyGroupThreadsCreatesThreadsAndExecutors() {
		noClasses().that()
			.resideOutsideOfPackages(GroupThreads.class.getPackageName(), LogQueue.class.getPackageName(),
					ROOT + ".internal.embedded", ROOT + ".test")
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

	/**
	 * The exceptions are the classes that configure and launch an application. They run
	 * before a group exists that could flush their lines if the start fails.
	 */
	@Test
	@Tag("thorough")
	void libraryLogsOnlyWithoutBlocking() {
		noClasses().that(not(belongToAnyOf(NonBlockingLog.class, LogQueue.class)))
			.and()
			.resideOutsideOfPackages(ROOT + "..autoconfigure", ROOT + ".internal.boot.config",
					ROOT + ".internal.embedded", ROOT + ".internal.cli", ROOT + ".test")
			.should()
			.dependOnClassesThat(
					belongToAnyOf(LogFactory.class, LogAccessor.class, System.Logger.class).or(resideInAnyPackage(
							"org.slf4j..", "java.util.logging..", "org.apache.logging..", "org.apache.juli..")))
			.orShould()
			.accessFieldWhere(describe("it is an inherited log",
					(access) -> access.getTarget().getRawType().isEquivalentTo(Log.class) && access.getTarget()
						.resolveMember()
						.filter((field) -> field.getOwner().getName().startsWith(ROOT))
						.isEmpty()))
			.orShould(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
			.because("an appender can block. Use NonBlockingLog.of")
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
	void partsOfAGroupAreGivenTheirThreadFactory() {
		noClasses().that()
			.resideOutsideOfPackages(GroupThreads.class.getPackageName(), ROOT + ".internal.group",
					ROOT + ".internal.boot..", ROOT + ".internal.embedded", ROOT + ".autoconfigure")
			.should()
			.callConstructor(GroupThreads.class)
			.check(CLASSES);
	}

	@Test
	@Tag("thorough")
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
	@Tag("thorough")
	@ValueSource(strings = { "replica", "client" })
	void protocolAndClientDoNotMentionPropertiesOrUrls(String name) throws IOException {
		for (Path file : SourceTree.files(
				SourceTree.ROOT.resolve("vr-core/src/main/java/dev/viewstamped/internal/protocol").resolve(name),
				".java")) {
			assertThat(Files.readAllLines(file)).as("%s: leave it to Advice", file)
				.noneMatch(Pattern.compile("\".*(\\bvr\\.[a-z]|/actuator)").asPredicate());
		}
	}

}
