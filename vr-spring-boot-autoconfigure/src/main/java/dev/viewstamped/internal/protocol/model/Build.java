package dev.viewstamped.internal.protocol.model;

/**
 * The software that a replica runs, as advertised in its heartbeats: its application
 * release, and the newest protocol and application versions that it supports.
 *
 * @param newest the newest versions that it is able to do
 * @param release the release of its application, such as {@code 1.4.2}; empty if unknown
 */
public record Build(Versions newest, String release) {

	/** A process of which nothing is known but that it is a member. */
	public static final Build OLDEST = new Build(Versions.FIRST, "");

}
