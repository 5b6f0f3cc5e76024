package dev.viewstamped.internal.handler.execution;

import java.util.UUID;

import dev.viewstamped.internal.protocol.state.Invocation;

/**
 * Derives the IDs that handlers see from the log, so that they need no randomness.
 */
public final class CallIds {

	private static final long VERSION_8 = 0x8000L;

	private static final long VERSION_MASK = 0xf000L;

	private static final long IETF_VARIANT = 1L << 63;

	private static final long MASK_62 = (1L << 62) - 1;

	/** A multiplier for mixing bits. It is odd, so distinct inputs stay distinct. */
	private static final long SPREAD = 0x9e3779b97f4a7c15L;

	private CallIds() {
	}

	/**
	 * Return the ID of a request. The upper half comes from the client's random ID. The
	 * lower half mixes in the session and the request number.
	 */
	static UUID ofRequest(Invocation invocation) {
		UUID client = invocation.request().client();
		return uuid(client.getMostSignificantBits(), client.getLeastSignificantBits()
				+ invocation.request().session() * SPREAD * SPREAD + invocation.request().number() * SPREAD);
	}

	/**
	 * Create a version 8 UUID from the given bits, overwriting the version and variant
	 * bits.
	 */
	public static UUID uuid(long upper, long lower) {
		return new UUID((upper & ~VERSION_MASK) | VERSION_8, IETF_VARIANT | (lower & MASK_62));
	}

	/**
	 * Derive a further ID from the ID of a call, with a different result for each index.
	 * @param id the ID of the call
	 * @param index the index of the item within the call
	 */
	public static UUID derive(UUID id, int index) {
		// Multiply by SPREAD cubed, because the IDs of other calls already differ from
		// this one by multiples of 1, SPREAD or SPREAD squared
		long lower = id.getLeastSignificantBits() + index * SPREAD * SPREAD * SPREAD;
		return new UUID(id.getMostSignificantBits(), IETF_VARIANT | (lower & MASK_62));
	}

}
