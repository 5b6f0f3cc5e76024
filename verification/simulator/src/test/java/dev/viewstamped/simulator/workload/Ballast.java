package dev.viewstamped.simulator.workload;

import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/**
 * Filler data that each command writes in addition to the client's write, so that even a
 * short run has many pages, including large ones. Queries do not see this data, but
 * digests cover it.
 *
 * @param keys the number of keys
 * @param perCommand the maximum number of keys that a command writes
 * @param maxCharacters the maximum length of a value
 */
public record Ballast(int keys, int perCommand, int maxCharacters) {

	public static final Ballast NONE = new Ballast(0, 0, 0);

	private static final int LONG_VALUES = 50;

	/**
	 * Return the approximate total size of all entries in bytes.
	 */
	public long bytes() {
		return this.keys * (30L + this.maxCharacters / 40);
	}

	/**
	 * Generate the filler writes of a command.
	 * @param opNumber the op-number of the command's entry
	 * @param timestampNanos the replicated time of the entry
	 * @param target receives the keys and values
	 */
	public void write(long opNumber, long timestampNanos, BiConsumer<String, String> target) {
		if (this.keys == 0) {
			return;
		}
		SplittableRandom random = new SplittableRandom(opNumber * 31 + timestampNanos);
		int count = random.nextInt(this.perCommand + 1);
		for (int i = 0; i < count; i++) {
			int maxLength = (random.nextInt(LONG_VALUES) == 0) ? this.maxCharacters : this.maxCharacters / 20;
			String text = Long.toHexString(random.nextLong());
			target.accept("b" + random.nextInt(this.keys), text + "x".repeat(random.nextInt(maxLength + 1)));
		}
	}

}
