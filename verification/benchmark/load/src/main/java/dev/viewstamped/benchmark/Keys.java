package dev.viewstamped.benchmark;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The keys that one lane owns, and the number of puts of each.
 */
interface Keys {

	/**
	 * Choose the key of the next operation.
	 */
	Operation next();

	/**
	 * Return the number of puts of every key, by {@link Operation#index()}. The lane
	 * updates it.
	 */
	long[] puts();

	/**
	 * A few keys that are used in rotation.
	 */
	final class Few implements Keys {

		static final int COUNT = 16;

		private final Operation[] operations;

		private final long[] puts = new long[COUNT];

		private int index;

		/** Each round over the keys writes the next of the values. */
		Few(String run, int lane, List<String> values) {
			this.operations = new Operation[COUNT * values.size()];
			Arrays.setAll(this.operations, (i) -> Operation.of(run, lane, i % COUNT, values.get(i / COUNT)));
		}

		@Override
		public Operation next() {
			this.index = (this.index + 1) % this.operations.length;
			return this.operations[this.index];
		}

		@Override
		public long[] puts() {
			return this.puts;
		}

	}

	/**
	 * A lane's share of many keys, which are chosen uniformly at random. The lane owns
	 * the keys whose index, modulo the number of lanes, is its number.
	 */
	final class Share implements Keys {

		private final String run;

		private final Operation template;

		private final int lanes;

		private final long[] puts;

		Share(String run, int lane, int lanes, String value, long[] puts) {
			this.run = run;
			this.template = Operation.of(run, lane, 0, value);
			this.lanes = lanes;
			this.puts = puts;
		}

		@Override
		public Operation next() {
			int lane = this.template.lane();
			int owned = (this.puts.length - lane + this.lanes - 1) / this.lanes;
			return at(lane + this.lanes * ThreadLocalRandom.current().nextInt(owned));
		}

		Operation at(int index) {
			return this.template.withKey(index, this.run + HexFormat.of().toHexDigits(index));
		}

		@Override
		public long[] puts() {
			return this.puts;
		}

	}

}
