package dev.viewstamped.internal.boot.config;

import java.net.URL;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Tells a deployed application, whose data matters, from one in development.
 */
public enum Launch {

	/** A test, a training run, or a run from a build tool or an IDE. */
	DEVELOPMENT,

	/** Anything else, including the unpacked classes of Jib and of buildpacks. */
	DEPLOYED;

	/** The output folders of Maven, Gradle, IntelliJ IDEA and Eclipse. */
	private static final Pattern OUTPUT_FOLDER = Pattern.compile(
			"file:.*/(target/(test-)?classes|build/classes/\\w+/\\w+|out/(production|test)/[^/]+|bin/(main|test|default))/");

	/** The classes that run tests. A mere dependency on them shows nothing. */
	private static final Pattern TEST_RUNNER = Pattern
		.compile("org\\.(junit|testng|springframework\\.(boot\\.)?test)\\..*");

	/** Judge the application that the calling thread is starting. */
	public static Launch of(@Nullable ClassLoader loader) {
		boolean built = loader != null
				&& loader.resources("").map(URL::toString).anyMatch(OUTPUT_FOLDER.asMatchPredicate());
		boolean tested = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.anyMatch(TEST_RUNNER.asMatchPredicate()));
		return (built || tested || TrainingRunPostProcessor.isTrainingRun()) ? DEVELOPMENT : DEPLOYED;
	}

}
