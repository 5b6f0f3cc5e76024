package dev.viewstamped.sample.config.store;

import org.jspecify.annotations.Nullable;

/**
 * Result of {@link DeleteEntry}.
 *
 * @param outcome the outcome
 * @param currentRevision the revision of the entry if it still exists
 */
public record DeleteResult(Outcome outcome, @Nullable Long currentRevision) {

	/**
	 * The possible outcomes of a delete.
	 */
	public enum Outcome {

		/** The entry was deleted. */
		DELETED,

		/** The entry did not exist. */
		NOT_FOUND,

		/** The precondition failed, and nothing was changed. */
		PRECONDITION_FAILED

	}

}
