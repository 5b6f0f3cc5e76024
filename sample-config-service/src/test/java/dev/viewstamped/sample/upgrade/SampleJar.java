package dev.viewstamped.sample.upgrade;

import java.io.IOException;
import java.nio.file.Path;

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
	 * Build the jar of an invented next release, which is a copy of the working tree with
	 * {@link NextRelease its patch}. The build skips all checks, and installs nothing.
	 */
	static SampleJar next() throws IOException, InterruptedException {
		Path folder = Path.of("target", "upgrade", "next-release").toAbsolutePath();
		NextRelease.writeSources(folder);
		NextRelease.run(folder, System.getProperty("upgrade.maven"), "--quiet", "--batch-mode", "--offline", "-Pquick",
				"-Dmaven.test.skip", "--also-make", "--projects=:sample-config-service", "package");
		return new SampleJar("the next release", folder.resolve("sample-config-service").resolve(BUILT));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
