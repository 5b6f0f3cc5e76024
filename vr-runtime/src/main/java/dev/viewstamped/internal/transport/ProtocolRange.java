package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.model.Versions;

/**
 * The range of protocol versions that one end of a connection supports. The two ends
 * negotiate the newest common version in their {@linkplain HandshakeFrames handshake}.
 */
record ProtocolRange(int oldest, int newest) {

	/** All versions that this build supports. */
	static final ProtocolRange SUPPORTED = new ProtocolRange(Versions.OLDEST_PROTOCOL, Versions.NEWEST_PROTOCOL);

	boolean contains(int version) {
		return version >= this.oldest && version <= this.newest;
	}

	/**
	 * Return this range without the versions older than the given one. The result always
	 * keeps the newest version, even if that is too old, so that an outdated process can
	 * still start a handshake and be told why it is refused.
	 */
	ProtocolRange from(int version) {
		return (version <= this.oldest) ? this : new ProtocolRange(Math.min(version, this.newest), this.newest);
	}

	/**
	 * Describe this range for use in a message.
	 * @return for example {@code version 2} or {@code versions 1 to 2}
	 */
	String describe() {
		return (this.oldest == this.newest) ? "version " + this.newest
				: "versions " + this.oldest + " to " + this.newest;
	}

}
