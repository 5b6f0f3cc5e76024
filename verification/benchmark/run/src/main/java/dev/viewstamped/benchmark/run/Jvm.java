package dev.viewstamped.benchmark.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command lines of the benchmark's JVMs.
 */
final class Jvm {

	/**
	 * Flags for all JVMs: the same heap size, backed by huge pages. Without huge pages,
	 * memory reads are several times slower on some virtual machines.
	 */
	private static final List<String> FLAGS = List.of("-Xmx1g", "-XX:+UseTransparentHugePages");

	private Jvm() {
	}

	/**
	 * Return a modifiable command line, to which the caller adds flags and the main
	 * class.
	 * @param module the directory of the module whose class path to use
	 */
	static List<String> command(Path module) throws IOException {
		return command(module, Runtime.version().feature());
	}

	/** Variant of {@link #command(Path)} for a given version of Java. */
	static List<String> command(Path module, int jdk) throws IOException {
		Path target = module.resolve("target");
		List<String> command = new ArrayList<>(List.of(javaOf(jdk), "-cp",
				target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path"))));
		command.addAll(FLAGS);
		return command;
	}

	private static String javaOf(int jdk) throws IOException {
		if (jdk == Runtime.version().feature()) {
			return tool("java");
		}
		String home = System.getenv("JAVA_HOME_" + jdk);
		if (home == null) {
			home = Stream.ofNullable(new File("/usr/lib/jvm").listFiles())
				.flatMap(Stream::of)
				.map(File::getPath)
				.filter((path) -> path.contains("-" + jdk + "-"))
				.findFirst()
				.orElseThrow(() -> new IOException("Set JAVA_HOME_%s to the directory of a JDK %1$s".formatted(jdk)));
		}
		return Path.of(home, "bin", "java").toString();
	}

	static String tool(String name) {
		return Path.of(System.getProperty("java.home"), "bin", name).toString();
	}

}
