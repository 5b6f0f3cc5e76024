package dev.viewstamped.internal.io.transport;

import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the protocol that one end of a link speaks. Both ends agree on the
 * newest that they share, as a WebSocket's subprotocol (RFC 6455 §1.9).
 */
record ProtocolRange(int oldest, int newest) {

	/** All that this build speaks. */
	static final ProtocolRange SPOKEN = new ProtocolRange(Versions.OLDEST_PROTOCOL, Versions.NEWEST_PROTOCOL);

	/** Builds of this version know of no subprotocol. */
	private static final int WITHOUT_SUBPROTOCOL = 9;

	private static final String PREFIX = "vr.";

	boolean contains(int version) {
		return version >= this.oldest && version <= this.newest;
	}

	/**
	 * These versions without those before another one, and the newest in any case: an end
	 * that is too old itself learns so from the others.
	 */
	ProtocolRange from(int version) {
		return (version <= this.oldest) ? this : new ProtocolRange(Math.min(version, this.newest), this.newest);
	}

	/**
	 * The subprotocols that stand for these versions, the newest one first.
	 */
	List<String> subprotocols() {
		return IntStream.rangeClosed(0, this.newest - this.oldest)
			.mapToObj((older) -> PREFIX + (this.newest - older))
			.toList();
	}

	/**
	 * The version that the accepting end has selected.
	 * @param subprotocol its answer; {@code null} if it has selected none
	 * @return the version; perhaps none of these if none was selected
	 */
	int selected(@Nullable String subprotocol) throws ConnectFailedException {
		if (subprotocol == null) {
			return WITHOUT_SUBPROTOCOL;
		}
		int place = subprotocols().indexOf(subprotocol);
		if (place < 0) {
			throw ConnectFailedException.of("WebSocket upgrade failed: the server selected the subprotocol '"
					+ subprotocol + "', which was not requested");
		}
		return this.newest - place;
	}

	/**
	 * These versions in a sentence.
	 * @return for example {@code version 10} or {@code versions 9 to 10}
	 */
	String describe() {
		return (this.oldest == this.newest) ? "version " + this.newest
				: "versions " + this.oldest + " to " + this.newest;
	}

}
