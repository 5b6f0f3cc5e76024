package dev.viewstamped.internal.transport.websocket;

/**
 * Decides when to shrink a reusable buffer, based on its recent peak usage. A buffer that
 * has been far too large for a while shrinks in steps, because usage varies from one use
 * to the next. A very large buffer shrinks sooner.
 */
public final class BufferSize {

	private static final int LARGE_BYTES = 1 << 18;

	private static final int USES_PER_CHECK = 64;

	private static final int LARGE_BUFFER_USES_PER_CHECK = 4;

	private final int minBytes;

	/** The most bytes used at once since the last check of whether to shrink. */
	private int peakBytes;

	private int uses;

	public BufferSize(int minBytes) {
		this.minBytes = minBytes;
	}

	/**
	 * Record one use of the buffer, and return the size that it should have from now on.
	 */
	public int nextSize(int usedBytes, int bytes) {
		this.peakBytes = Math.max(this.peakBytes, usedBytes);
		if (++this.uses < ((bytes > LARGE_BYTES) ? LARGE_BUFFER_USES_PER_CHECK : USES_PER_CHECK)) {
			return bytes;
		}
		boolean tooLarge = this.peakBytes < bytes / 4;
		this.uses = 0;
		this.peakBytes = 0;
		return tooLarge ? Math.max(this.minBytes, bytes / 2) : bytes;
	}

}
