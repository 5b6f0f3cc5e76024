package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.springframework.util.FileSystemUtils;

/**
 * The sources of an invented next release. Its patch raises the protocol version and the
 * disk format, and adds a message, a field of a message and a field of the journal.
 */
final class NextRelease {

	private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

	private static final Path PATCH = Path.of("src", "test", "resources", "next-release.patch").toAbsolutePath();

	private NextRelease() {
	}

	/**
	 * Check that the patch applies to the working tree, without changing it.
	 */
	static void checkPatch() throws IOException, InterruptedException {
		run(ROOT, "git", "apply", "--check", PATCH.toString());
	}

	/**
	 * Replace a folder with a patched copy of the working tree.
	 */
	static void writeSources(Path folder) throws IOException, InterruptedException {
		FileSystemUtils.deleteRecursively(folder);
		for (String name : run(ROOT, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
			.split("\0")) {
			if (Files.exists(ROOT.resolve(name))) {
				Files.createDirectories(folder.resolve(name).getParent());
				Files.copy(ROOT.resolve(name), folder.resolve(name));
			}
		}
		run(ROOT, "git", "apply", "--directory=" + ROOT.relativize(folder), PATCH.toString());
	}

	/**
	 * Replace a folder with the sources of a commit.
	 */
	static void writeSourcesOf(String commit, Path folder) throws IOException, InterruptedException {
		FileSystemUtils.deleteRecursively(folder);
		Path archive = Files.createDirectories(folder).resolve("sources.tar");
		run(ROOT, "git", "archive", "--output=" + archive, commit);
		run(folder, "tar", "--extract", "--file=" + archive);
	}

	/**
	 * Run a command that must succeed, and return its output.
	 */
	static String run(Path folder, String... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes());
		if (process.waitFor() != 0) {
			throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
		}
		return output;
	}

}
