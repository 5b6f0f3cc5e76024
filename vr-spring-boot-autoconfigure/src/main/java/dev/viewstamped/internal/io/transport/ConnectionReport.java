package dev.viewstamped.internal.io.transport;

import org.jspecify.annotations.Nullable;

/**
 * Report on the link to another member: whether there is one, and if not, why.
 *
 * @param memberId the member; for a client the one that was at the address last,
 * {@link TransportSettings#NO_MEMBER} while it does not know
 * @param address the address dialled last
 * @param connected whether messages can be sent to it
 * @param failure the latest failure, if any
 * @param silentSeconds the time for which the member has not responded, or 0 if it
 * responds
 */
public record ConnectionReport(int memberId, String address, boolean connected, @Nullable String failure,
		long silentSeconds) {

	public ConnectionReport(int memberId, String address, boolean connected, @Nullable String failure) {
		this(memberId, address, connected, failure, 0);
	}

	/**
	 * Describe the failure or the silence for operators.
	 * @return the description, or {@code null} if the connection is healthy
	 */
	public @Nullable String problem() {
		return (this.silentSeconds > 0) ? "no answer for " + this.silentSeconds + " s" : this.failure;
	}

}
