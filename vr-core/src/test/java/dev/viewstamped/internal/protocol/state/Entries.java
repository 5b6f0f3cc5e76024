package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.Viewstamp;

/**
 * Test utilities that populate maps.
 */
final class Entries {

	private Entries() {
	}

	static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	static byte[] key(int number) {
		return bytes("%06d".formatted(number));
	}

	/**
	 * Create a state with one map whose entries are a little over 100 bytes each.
	 */
	static StateMaps maps(int entries) {
		StateMaps maps = new StateMaps();
		for (int i = 0; i < entries; i++) {
			maps.map("m").put(key(i), bytes("value " + i + "x".repeat(100)));
		}
		return maps;
	}

	static Checkpoint checkpoint(StateMaps maps) {
		return Checkpoint.take(new Viewstamp(1, 2, 3), maps.snapshot());
	}

}
