package dev.viewstamped.internal.protocol.model;

/**
 * A protocol version and an application feature level, as negotiated in rolling upgrades.
 * A process has the newest that it is able to do; the group has those that it has agreed
 * on, which only rise.
 *
 * @param protocol the version of the protocol, which covers log entries, checkpoints and
 * files too
 * @param level the level of the application; 0 unless it declares one
 */
public record Versions(int protocol, int level) {

	/** The oldest version of the protocol that is still spoken. */
	public static final int OLDEST_PROTOCOL = 9;

	/** The newest version of the protocol that this build speaks. */
	public static final int NEWEST_PROTOCOL = 12;

	/** The versions of an empty log. */
	public static final Versions FIRST = new Versions(OLDEST_PROTOCOL, 0);

	@Override
	public String toString() {
		return "protocol " + this.protocol + ((this.level > 0) ? " and application level " + this.level : "");
	}

	/**
	 * Whether a process that can do these can do others too.
	 * @param others what is asked for
	 * @return {@code true} if none of them is newer
	 */
	public boolean cover(Versions others) {
		return this.protocol >= others.protocol && this.level >= others.level;
	}

	/**
	 * What two can do together.
	 * @param others what the other one can do
	 * @return the older one of each
	 */
	public Versions common(Versions others) {
		return new Versions(Math.min(this.protocol, others.protocol), Math.min(this.level, others.level));
	}

	/**
	 * The newer one of each.
	 * @param others other versions
	 * @return versions that cover both
	 */
	public Versions union(Versions others) {
		return new Versions(Math.max(this.protocol, others.protocol), Math.max(this.level, others.level));
	}

}
