package dev.viewstamped.internal.protocol.replica.transfer;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.History;

/**
 * A checkpoint that another replica offered during state transfer, with a check that it
 * matches the log being fetched. A checkpoint covers only committed entries.
 *
 * @param id the ID of the checkpoint
 * @param view the view whose log the offering member has
 */
record CheckpointOffer(CheckpointId id, long view) {

	/** The value of {@link #view} if the offering member is in another epoch. */
	static final long OTHER_EPOCH = -1;

	long opNumber() {
		return this.id.opNumber();
	}

	/**
	 * Return whether the checkpoint is consistent with the log that this replica is
	 * fetching. It is if it covers a prefix of that log. A checkpoint beyond the end of
	 * that log must come from a member in the same view.
	 */
	boolean matches(LogTarget target) {
		History history = target.history();
		if (opNumber() > history.opNumber()) {
			return this.view == target.view();
		}
		return opNumber() < history.begin().opNumber() || history.contains(this.id.viewstamp());
	}

}
