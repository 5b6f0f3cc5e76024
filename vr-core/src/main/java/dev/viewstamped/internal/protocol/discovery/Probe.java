package dev.viewstamped.internal.protocol.discovery;

/**
 * Discovery request that asks another instance whether it belongs to a group.
 *
 * @param caller the address to probe in return, or an empty string if the caller has no
 * state
 * @param installation the fully qualified name under which the caller finds its
 * instances, or an empty string if it is not known
 */
public record Probe(String caller, String installation) {

	/**
	 * Return whether two names are known, and belong to different installations of an
	 * application.
	 */
	public static boolean differ(String installation, String other) {
		return !installation.isEmpty() && !other.isEmpty() && !installation.equals(other);
	}

}
