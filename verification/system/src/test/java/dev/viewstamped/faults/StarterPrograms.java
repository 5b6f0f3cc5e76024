package dev.viewstamped.faults;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Program;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Creates programs that have only the dependencies of the starter, and that load their
 * classes from a CDS archive. They start several times faster than with the class path of
 * the tests, and their heaps are those of real applications.
 */
final class StarterPrograms {

	private static final Pattern DEPENDENCY = Pattern
		.compile("vr-(core|runtime|spring|groups|spring-boot-autoconfigure)-\\d.*(?<!-tests\\.jar)"
				+ "|spring-boot-(?!test|session|webflux|http-codec).*"
				+ "|spring-(core|beans|context|aop|expression|web|webmvc|websocket)-.*"
				+ "|micrometer-(core|commons|observation|jakarta9)-.*"
				+ "|(tomcat|jackson|logback|slf4j|log4j|jul|commons-logging|jakarta.annotation|jspecify|HdrHistogram)-.*");

	private static final Path FOLDER = Path.of("target", "starter-programs").toAbsolutePath();

	private static final Path ARCHIVE = FOLDER.resolve("classes.jsa");

	private static @Nullable String classPath;

	private StarterPrograms() {
	}

	/**
	 * Create a program. The first call builds the archive.
	 * @param maxHeap the value of {@code -Xmx}
	 */
	static synchronized Program of(Class<?> application, String maxHeap) throws IOException {
		if (classPath == null) {
			FileSystemUtils.deleteRecursively(FOLDER);
			Files.createDirectories(FOLDER);
			String jars = jars();
			buildArchive(jars);
			// With the output folder of a build, a program is in development
			classPath = jars + File.pathSeparator + Files.createDirectories(FOLDER.resolve("target/classes"));
		}
		return new Program(application, List.of("-Xmx" + maxHeap, "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError",
				"-XX:SharedArchiveFile=" + ARCHIVE), classPath);
	}

	/** Return a program that counts as deployed, and has only the given JVM options. */
	static Program deployed(Class<?> application, List<String> jvmOptions) throws IOException {
		String development = of(application, "256m").classPath();
		return new Program(application, jvmOptions,
				development.substring(0, development.lastIndexOf(File.pathSeparator)));
	}

	/**
	 * Select the dependencies, and pack the directories, which CDS does not support.
	 */
	private static String jars() {
		List<String> jars = new ArrayList<>();
		for (String entry : Program.TEST_CLASS_PATH.split(File.pathSeparator)) {
			if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
				String jar = FOLDER.resolve(jars.size() + ".jar").toString();
				assertThat(ToolProvider.findFirst("jar")
					.orElseThrow()
					.run(System.out, System.err, "cf0", jar, "-C", entry, ".")).as("exit code of jar").isZero();
				jars.add(jar);
			}
			else if (DEPENDENCY.matcher(new File(entry).getName()).matches()) {
				jars.add(entry);
			}
		}
		return String.join(File.pathSeparator, jars);
	}

	private static void buildArchive(String jars) throws IOException {
		Program training = new Program(RegisterApplication.class,
				List.of("-XX:+UseG1GC", "-XX:ArchiveClassesAtExit=" + ARCHIVE, "-Dspring.context.exit=onRefresh"),
				jars);
		ChildProcess process = training.start("127.0.0.1", FOLDER.resolve("training.log"),
				List.of("--management.endpoints.web.exposure.include=health,vr"));
		assertThat(process.awaitExit(Program.EXIT_TIMEOUT)).as("exit code of %s", process).isZero();
	}

}
