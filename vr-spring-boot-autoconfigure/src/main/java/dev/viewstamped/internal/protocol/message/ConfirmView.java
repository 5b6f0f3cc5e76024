package dev.viewstamped.internal.protocol.message;

/**
 * The primary's leadership check for linearizable reads: asks backups to confirm that its
 * view is still current and, optionally, to grant it a lease (§6.3.1).
 *
 * @param header the primary
 * @param round grows with each question
 * @param leaseNanos for how long the primary asks them to let the view stand; 0 if it
 * asks for no lease
 */
public record ConfirmView(Header header, long round, long leaseNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
