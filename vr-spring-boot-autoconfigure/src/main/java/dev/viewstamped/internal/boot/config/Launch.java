package dev.viewstamped.internal.boot.config;

import java.net.URL;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Tells a deployed application, whose data matters, from one in development.
 */
public enum Launch {

	DEVELOPMENT(false, "'vr.development' is true, which a test or the first embedded replica may have passed on"),

	TRAINING_RUN(false, "it is a training run"),

	TEST(false, "a test has started it"),

	OUTPUT_FOLDER(false, "it runs from the output folder of a build tool or an IDE"),

	DEPLOYED(true, "'vr.development' is false"),

	/**
	 * A platform runs any number of instances, and each has its own embedded replicas.
	 */
	CLOUD_PLATFORM(true, "it runs on a cloud platform"),

	/** Anything else, including the unpacked classes of Jib and of buildpacks. */
	PACKAGED(true, "it runs neither in a test nor from the output folder of a build tool or an IDE");

	public static final String PROPERTY = "vr.development";

	/** The output folders of Maven, Gradle, IntelliJ IDEA and Eclipse. */
	private static final Pattern FOLDER = Pattern.compile(
			"file:.*/(target/(test-)?classes|build/classes/\\w+/\\w+|out/(production|test)/[^/]+|bin/(main|test|default))/");

	/** The classes that run tests. A mere dependency on them shows nothing. */
	private static final Pattern TEST_RUNNER = Pattern
		.compile("org\\.(junit|testng|springframework\\.(boot\\.)?test)\\..*");

	private final boolean deployed;

	private final String reason;

	Launch(boolean deployed, String reason) {
		this.deployed = deployed;
		this.reason = reason;
	}

	/** Judge the application that the calling thread is starting. */
	public static Launch of(Environment environment, @Nullable ClassLoader loader) {
		if (TrainingRunPostProcessor.isTrainingRun()) {
			return TRAINING_RUN;
		}
		CloudPlatform platform = CloudPlatform.getActive(environment);
		boolean cloud = platform != null && platform != CloudPlatform.NONE;
		Boolean development = Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(null);
		if (development != null) {
			return development ? DEVELOPMENT : (cloud ? CLOUD_PLATFORM : DEPLOYED);
		}
		if (StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.anyMatch(TEST_RUNNER.asMatchPredicate()))) {
			return TEST;
		}
		if (cloud) {
			return CLOUD_PLATFORM;
		}
		boolean built = loader != null && loader.resources("").map(URL::toString).anyMatch(FOLDER.asMatchPredicate());
		return built ? OUTPUT_FOLDER : PACKAGED;
	}

	public boolean isDeployed() {
		return this.deployed;
	}

	/** Return the verdict and its reason, for the log. */
	public String describe() {
		return "This application counts as %s, because %s".formatted(
				this.deployed ? "deployed" : "in development, where a replica needs no peers or storage", this.reason);
	}

}
