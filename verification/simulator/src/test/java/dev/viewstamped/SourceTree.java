package dev.viewstamped;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of this repository, as seen from a module in {@code verification}.
 */
public final class SourceTree {

	public static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

	/** The modules that have production code, from the bottom up. */
	public static final List<String> LIBRARY = List.of("vr-core", "vr-spring", "vr-spring-boot-autoconfigure",
			"vr-spring-boot-test");

	private SourceTree() {
	}

	/**
	 * Return the production sources of the given modules.
	 */
	public static List<Path> mainSources(List<String> modules) {
		return modules.stream()
			.flatMap((module) -> files(ROOT.resolve(module).resolve("src/main/java"), ".java").stream())
			.toList();
	}

	public static List<Path> files(Path directory, String suffix) {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.filter((file) -> file.toString().endsWith(suffix)).sorted().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
