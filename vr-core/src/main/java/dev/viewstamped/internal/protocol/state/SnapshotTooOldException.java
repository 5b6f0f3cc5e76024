package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.ReplicaUnavailableException;

/**
 * Thrown to a read whose snapshot was released to keep the {@link OldPages} within their
 * bound.
 */
@SuppressWarnings("serial")
public final class SnapshotTooOldException extends ReplicaUnavailableException {

	SnapshotTooOldException() {
		super("The read was ended because too much of the state has changed since it began, and the replica has no room "
				+ "for the old values. Try again, run fewer long reads at once, or split the read into shorter ones");
	}

}
