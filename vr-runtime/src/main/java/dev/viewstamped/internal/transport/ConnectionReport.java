package dev.viewstamped.internal.transport;

import org.jspecify.annotations.Nullable;

/**
 * The status of the connection to another member, including the reason if it is down.
 *
 * @param memberId the member ID. For a client, this is the member last seen at the
 * address, or {@link TransportSettings#NO_MEMBER} if it is unknown
 * @param address the address of the latest connection attempt
 * @param connected whether messages can be sent to the member
 * @param failure the latest failure, if any
 * @param silentSeconds how long the member has been unresponsive, or 0 if it is
 * responding
 * @param open whether an unresponsive member still has an open connection, so that its
 * process may be running
 */
public record ConnectionReport(int memberId, String address, boolean connected, @Nullable String failure,
		long silentSeconds, boolean open) {

	public ConnectionReport(int memberId, String address, boolean connected, @Nullable String failure) {
		this(memberId, address, connected, failure, 0, false);
	}

	public boolean responds() {
		return this.connected && this.silentSeconds == 0;
	}

	/**
	 * Describe the failure or the silence for operators.
	 * @return the description, or {@code null} if the connection is healthy
	 */
	public @Nullable String problem() {
		if (this.silentSeconds == 0) {
			return this.failure;
		}
		return "no answer for " + this.silentSeconds + " s" + ((this.failure != null) ? "; " + this.failure : "");
	}

}
