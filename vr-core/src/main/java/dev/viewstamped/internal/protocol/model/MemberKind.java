package dev.viewstamped.internal.protocol.model;

/**
 * What a replica keeps, and whether it can be the primary (§6.1). The kind is a local
 * setting that each replica reports in its pings. It is not part of the
 * {@link Configuration}, so members that disagree about kinds cannot disagree about the
 * primary of a view.
 */
public enum MemberKind {

	/** Runs the application, and can be the primary. */
	FULL,

	/** A witness that keeps the log and the state, but runs no application code. */
	STATE_WITNESS,

	/** A witness that stores no state, only entries that too few full members have. */
	LOG_WITNESS;

	/**
	 * Return whether a replica of this kind never serves as the primary.
	 * @return {@code true} for both kinds of witness
	 */
	public boolean isWitness() {
		return this != FULL;
	}

	/**
	 * Return whether a replica of this kind applies commands and has checkpoints.
	 * @return {@code false} if it keeps only the log
	 */
	public boolean keepsState() {
		return this != LOG_WITNESS;
	}

}
