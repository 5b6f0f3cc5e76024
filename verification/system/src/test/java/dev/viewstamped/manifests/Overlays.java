package dev.viewstamped.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

import dev.viewstamped.SourceTree;

/**
 * The overlays in {@code k8s/}, plus variants with all optional components enabled, such
 * as {@code production-with-all}.
 */
final class Overlays {

	private static final Path ROOT = SourceTree.ROOT.resolve("k8s");

	private static final String WITH_ALL = "-with-all";

	private Overlays() {
	}

	/**
	 * Locate an overlay.
	 * @param name the name of the overlay
	 * @param scratch a directory in which a copy may be created
	 */
	static Path directory(String name, Path scratch) {
		return name.endsWith(WITH_ALL) ? copyOf(name, scratch) : ROOT.resolve("overlays").resolve(name);
	}

	/**
	 * Copy {@code k8s/} to a subdirectory of the same name in the scratch directory.
	 * @param name the name of an overlay
	 * @param scratch the directory to copy into
	 * @return the directory of the overlay in the copy
	 */
	static Path copyOf(String name, Path scratch) {
		copy(ROOT, scratch.resolve("k8s"));
		Path overlay = scratch.resolve("k8s").resolve("overlays").resolve(name.replace(WITH_ALL, ""));
		if (name.endsWith(WITH_ALL)) {
			edit(overlay.resolve("kustomization.yaml"), "# - ../../components/", "- ../../components/");
		}
		return overlay;
	}

	/**
	 * Replace text in a file, failing if the file does not contain it.
	 */
	static void edit(Path file, String before, String after) {
		try {
			String text = Files.readString(file);
			if (!text.contains(before)) {
				throw new IllegalArgumentException("There is no '" + before + "' in " + file);
			}
			Files.writeString(file, text.replace(before, after));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void copy(Path from, Path to) {
		try {
			Files.walkFileTree(from, new SimpleFileVisitor<>() {

				@Override
				public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
						throws IOException {
					if (directory.endsWith("e2e")) {
						return FileVisitResult.SKIP_SUBTREE;
					}
					Files.createDirectories(to.resolve(from.relativize(directory)));
					return FileVisitResult.CONTINUE;
				}

				@Override
				public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
					Files.copy(file, to.resolve(from.relativize(file)));
					return FileVisitResult.CONTINUE;
				}

			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
