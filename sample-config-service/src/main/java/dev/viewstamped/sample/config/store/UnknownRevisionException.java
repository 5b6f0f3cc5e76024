package dev.viewstamped.sample.config.store;

/**
 * Thrown when the history or the audit log does not have a revision.
 */
@SuppressWarnings("serial")
public class UnknownRevisionException extends RuntimeException {

	UnknownRevisionException(String message) {
		super(message);
	}

	public static UnknownRevisionException ofEntry(EntryId id, long revision) {
		return new UnknownRevisionException("The history of '" + id.path() + "' has no revision " + revision);
	}

}
