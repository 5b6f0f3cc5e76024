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
	 * Return the jar to start from: that of the commit in {@code -Dupgrade.from}, or else
	 * of the current sources.
	 */
	static SampleJar first() throws IOException, InterruptedException {
		String commit = System.getProperty("upgrade.from");
		if (commit == null) {
			return current();
		}
		Path folder = Path.of("target", "upgrade", "earlier-release").toAbsolutePath();
		NextRelease.writeSourcesOf(commit, folder);
		return build("commit " + commit, folder);
	}

	/**
	 * Return the jar built from the current sources.
	 */
	static SampleJar current() {
		return new SampleJar("the current sources", BUILT.toAbsolutePath());
	}

	/**
	 * Build the jar of an invented next release, which is a copy of the working tree with
	 * {@link NextRelease its patch}.
	 */
	static SampleJar next() throws IOException, InterruptedException {
		Path folder = Path.of("target", "upgrade", "next-release").toAbsolutePath();
		NextRelease.writeSources(folder);
		return build("the next release", folder);
	}

	/** The build skips all checks, and installs nothing. */
	private static SampleJar build(String name, Path folder) throws IOException, InterruptedException {
		NextRelease.run(folder, System.getProperty("upgrade.maven"), "--quiet", "--batch-mode", "-Pquick",
				"-Dmaven.test.skip", "--also-make", "--projects=:sample-config-service", "package");
		return new SampleJar(name, folder.resolve("sample-config-service").resolve(BUILT));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
