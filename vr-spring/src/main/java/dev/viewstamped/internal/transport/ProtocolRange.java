package dev.viewstamped.internal.transport;

import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The range of protocol versions that one end of a connection supports. The two ends
 * negotiate the newest common version as a WebSocket subprotocol (RFC 6455 §1.9).
 */
record ProtocolRange(int oldest, int newest) {

	/** All versions that this build supports. */
	static final ProtocolRange SUPPORTED = new ProtocolRange(Versions.OLDEST_PROTOCOL, Versions.NEWEST_PROTOCOL);

	/** The protocol version of builds that do not negotiate a subprotocol. */
	private static final int WITHOUT_SUBPROTOCOL = 9;

	private static final String PREFIX = "vr.";

	boolean contains(int version) {
		return version >= this.oldest && version <= this.newest;
	}

	/**
	 * Return this range without the versions older than the given one. The newest version
	 * always remains, so that an outdated process learns from its peers that it is too
	 * old.
	 */
	ProtocolRange from(int version) {
		return (version <= this.oldest) ? this : new ProtocolRange(Math.min(version, this.newest), this.newest);
	}

	/**
	 * Return the subprotocol names of these versions, newest first.
	 */
	List<String> subprotocols() {
		return IntStream.rangeClosed(0, this.newest - this.oldest)
			.mapToObj((older) -> PREFIX + (this.newest - older))
			.toList();
	}

	/**
	 * Return the version that the accepting end selected.
	 * @param subprotocol the subprotocol in its response, or {@code null} if it selected
	 * none
	 * @return the version, which may be outside this range if no subprotocol was selected
	 */
	int selected(@Nullable String subprotocol) throws ConnectFailedException {
		if (subprotocol == null) {
			return WITHOUT_SUBPROTOCOL;
		}
		int index = subprotocols().indexOf(subprotocol);
		if (index < 0) {
			throw ConnectFailedException.of("WebSocket upgrade failed: the server selected the subprotocol '"
					+ subprotocol + "', which was not requested");
		}
		return this.newest - index;
	}

	/**
	 * Describe this range for use in a message.
	 * @return for example {@code version 10} or {@code versions 9 to 10}
	 */
	String describe() {
		return (this.oldest == this.newest) ? "version " + this.newest
				: "versions " + this.oldest + " to " + this.newest;
	}

}
