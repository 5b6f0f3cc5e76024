package dev.viewstamped.internal.feature.maintenance;

import org.jspecify.annotations.Nullable;

/**
 * Why an operator's request to find or correct entries was refused.
 *
 * @param kind the kind of problem
 * @param message the problem and its remedy
 * @param slot the slot of the requested partition, if another group has it
 */
public record EntryRefusal(Kind kind, String message, @Nullable Integer slot) {

	/**
	 * The kinds of problems.
	 */
	public enum Kind {

		/** The request is malformed. */
		INVALID,

		/** There is no such map, index or entry. */
		NOT_FOUND,

		/** This group cannot serve the request, or not at the moment. */
		CONFLICT,

		/** The entry no longer has the value that the operator saw. */
		CHANGED,

		/** The value cannot be stored as it was sent. */
		UNSTORABLE;

		Raised because(String message) {
			return new Raised(new EntryRefusal(this, message, null));
		}

	}

	/**
	 * Carries a refusal to the handler method, which returns it.
	 */
	@SuppressWarnings("serial")
	static final class Raised extends RuntimeException {

		private final EntryRefusal refusal;

		Raised(EntryRefusal refusal) {
			super(refusal.message());
			this.refusal = refusal;
		}

		EntryRefusal refusal() {
			return this.refusal;
		}

	}

}
