package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An executable jar of the sample.
 *
 * @param name a description of its sources
 * @param path the location of the jar
 */
record SampleJar(String name, Path path) {

	private static final Path BUILT = Path.of("target", "sample-config-service.jar");

	/**
	 * Return the jar built from the current sources.
	 */
	static SampleJar current() {
		return new SampleJar("the current sources", BUILT.toAbsolutePath());
	}

	/**
	 * Return the jar of a commit. The build runs in its own directory, installs nothing,
	 * and is cached for later runs.
	 * @param commit any Git reference to the commit
	 */
	static SampleJar of(String commit) throws IOException, InterruptedException {
		String hash = run(Path.of(""), "git", "rev-parse", "--short=12", "--verify", commit + "^{commit}").strip();
		Path folder = Path.of("target", "upgrade", hash).toAbsolutePath();
		Path jar = folder.resolve("sample-config-service").resolve(BUILT);
		if (!Files.exists(jar)) {
			System.out.println("Building " + hash);
			Files.createDirectories(folder);
			Path archive = folder.resolve("sources.zip");
			run(Path.of(".."), "git", "archive", "--output=" + archive, hash);
			run(folder, Path.of(System.getProperty("java.home"), "bin", "jar").toString(), "-xf", archive.toString());
			run(folder, System.getProperty("upgrade.maven"), "--quiet", "--batch-mode", "-DskipTests", "--also-make",
					"--projects=:sample-config-service", "package");
		}
		return new SampleJar(hash, jar);
	}

	private static String run(Path folder, String... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(List.of(command)).directory(folder.toAbsolutePath().toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes());
		if (process.waitFor() != 0) {
			throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
		}
		return output;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
