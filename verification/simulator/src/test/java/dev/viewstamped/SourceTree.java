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

	/** The modules of the engine, from the bottom up. */
	public static final List<String> ENGINE = List.of("vr-core", "vr-runtime", "vr-spring",
			"vr-spring-boot-autoconfigure", "vr-groups");

	/** The modules in the folder {@code integrations}. */
	public static final List<String> INTEGRATIONS = integrations();

	/** The modules that have production code, from the bottom up. */
	public static final List<String> LIBRARY = Stream.of(ENGINE, INTEGRATIONS, List.of("vr-spring-boot-test", "vr-cli"))
		.flatMap(List::stream)
		.toList();

	private SourceTree() {
	}

	private static List<String> integrations() {
		try (Stream<Path> modules = Files.list(ROOT.resolve("integrations"))) {
			return modules.filter((module) -> Files.isDirectory(module.resolve("src")))
				.map((module) -> "integrations/" + module.getFileName())
				.sorted()
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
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
