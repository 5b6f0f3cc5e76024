package dev.viewstamped.internal.io.transport;

import java.nio.ByteBuffer;

/**
 * Masking of the frames that a WebSocket client sends (RFC 6455 §5.3).
 */
final class WebSocketMask {

	private WebSocketMask() {
	}

	/**
	 * Mask bytes where they are, or take the mask away.
	 * @param key the key, which its first byte begins with
	 */
	static void apply(ByteBuffer content, int key) {
		long wide = (long) key << Integer.SIZE | key & 0xffffffffL;
		int at = content.position();
		int end = content.limit();
		for (; at + Long.BYTES <= end; at += Long.BYTES) {
			content.putLong(at, content.getLong(at) ^ wide);
		}
		for (int shift = Integer.SIZE - Byte.SIZE; at < end; at++, shift = (shift - Byte.SIZE) & 31) {
			content.put(at, (byte) (content.get(at) ^ key >>> shift));
		}
	}

}
