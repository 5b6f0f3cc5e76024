package dev.viewstamped.internal.protocol.message;

/**
 * The primary's leadership check for linearizable reads. It asks the backups to confirm
 * that its view is still current and, optionally, to grant it a lease (§6.3.1).
 *
 * @param header the primary
 * @param round a number that increases with each request
 * @param leaseNanos how long the backups are asked to refrain from a view change, or 0 if
 * no lease is requested
 */
public record ConfirmView(Header header, long round, long leaseNanos) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
