package dev.viewstamped.benchmark.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
		Path target = module.resolve("target");
		List<String> command = new ArrayList<>(List.of(tool("java"), "-cp",
				target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("class-path"))));
		command.addAll(FLAGS);
		return command;
	}

	static String tool(String name) {
		return Path.of(System.getProperty("java.home"), "bin", name).toString();
	}

}
