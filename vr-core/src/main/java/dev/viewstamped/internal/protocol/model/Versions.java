package dev.viewstamped.internal.protocol.model;

/**
 * A protocol version and an application feature level, as negotiated in rolling upgrades.
 * For a process, these are the newest versions that it supports. For the group, they are
 * the agreed versions, which only ever increase.
 *
 * @param protocol the protocol version, which also covers log entries, checkpoints and
 * files
 * @param level the application's feature level, which is 0 unless the application
 * declares one
 */
public record Versions(int protocol, int level) {

	/** The oldest protocol version that this build supports. */
	public static final int OLDEST_PROTOCOL = 1;

	/** The newest protocol version that this build supports. */
	public static final int NEWEST_PROTOCOL = 2;

	/** The feature level that a witness reports, so that it never blocks an upgrade. */
	public static final int EVERY_LEVEL = Integer.MAX_VALUE;

	/** The versions of an empty log. */
	public static final Versions FIRST = new Versions(OLDEST_PROTOCOL, 0);

	@Override
	public String toString() {
		boolean hasLevel = this.level > 0 && this.level != EVERY_LEVEL;
		return "protocol " + this.protocol + (hasLevel ? " and application level " + this.level : "");
	}

	/**
	 * Return whether a process that supports these versions also supports the given ones.
	 * @param others the required versions
	 * @return {@code true} if neither required version is newer than its counterpart here
	 */
	public boolean cover(Versions others) {
		return this.protocol >= others.protocol && this.level >= others.level;
	}

	/**
	 * Return the newest versions that two processes both support.
	 * @param others the versions that the other process supports
	 * @return the component-wise minimum
	 */
	public Versions common(Versions others) {
		return new Versions(Math.min(this.protocol, others.protocol), Math.min(this.level, others.level));
	}

	/**
	 * Return the component-wise maximum of these versions and the given ones.
	 * @return the oldest versions that cover both
	 */
	public Versions union(Versions others) {
		return new Versions(Math.max(this.protocol, others.protocol), Math.max(this.level, others.level));
	}

}
