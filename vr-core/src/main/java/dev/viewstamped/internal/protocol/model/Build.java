package dev.viewstamped.internal.protocol.model;

/**
 * The software that a replica runs, as advertised in its heartbeats: its application
 * release, and the newest protocol and application versions that it supports.
 *
 * @param newest the newest versions that the replica supports
 * @param release the release of the application, such as {@code 1.4.2}; empty if unknown
 */
public record Build(Versions newest, String release) {

	/** The build assumed for a member about which nothing else is known. */
	public static final Build OLDEST = new Build(Versions.FIRST, "");

	/**
	 * Return the build that a witness advertises. A witness is not deployed with the
	 * application, so it reports no release and claims to support every feature level.
	 */
	public Build ofWitness() {
		return new Build(new Versions(this.newest.protocol(), Versions.EVERY_LEVEL), "");
	}

}
