package dev.viewstamped.sample.config.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Result of {@link PutEntry}. It omits the value, because replicas cache each result for
 * as long as the client may retry the command.
 *
 * @param outcome the outcome
 * @param current the position of the current entry, or {@code null} if there is none
 */
public record PutResult(Outcome outcome, @Nullable Position current) {

	static PutResult preconditionFailed(@Nullable ConfigEntry current) {
		return new PutResult(Outcome.PRECONDITION_FAILED, (current != null) ? Position.of(current) : null);
	}

	/**
	 * The possible outcomes of a write.
	 */
	public enum Outcome {

		/** A new entry was created. */
		CREATED,

		/** An existing entry was updated. */
		CHANGED,

		/** The precondition failed, and nothing was changed. */
		PRECONDITION_FAILED

	}

	/**
	 * Identifies the latest write to an entry.
	 *
	 * @param version the number of writes to the key
	 * @param revision the op-number of the write
	 * @param updatedAt the replicated time of the write
	 */
	public record Position(long version, long revision, Instant updatedAt) {

		static Position of(ConfigEntry entry) {
			return new Position(entry.version(), entry.revision(), entry.updatedAt());
		}

	}

}
