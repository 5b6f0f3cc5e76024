package dev.viewstamped.internal.io.websocket;

/**
 * Decides when to shrink a reusable buffer, based on its recent peak usage. One that has
 * been much too large for a while is given back step by step, since what it holds differs
 * in size from one time to the next; a very large one sooner.
 */
public final class BufferSize {

	private static final int LARGE_BYTES = 1 << 18;

	private static final int USES = 64;

	private static final int USES_OF_A_LARGE_BUFFER = 4;

	private final int minBytes;

	/** The most that was in use lately, and how often anything was. */
	private int largest;

	private int uses;

	public BufferSize(int minBytes) {
		this.minBytes = minBytes;
	}

	/**
	 * The size that a buffer should have after some of it was used.
	 */
	public int after(int usedBytes, int bytes) {
		this.largest = Math.max(this.largest, usedBytes);
		if (++this.uses < ((bytes > LARGE_BYTES) ? USES_OF_A_LARGE_BUFFER : USES)) {
			return bytes;
		}
		boolean tooLarge = this.largest < bytes / 4;
		this.uses = 0;
		this.largest = 0;
		return tooLarge ? Math.max(this.minBytes, bytes / 2) : bytes;
	}

}
