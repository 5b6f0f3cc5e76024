package dev.viewstamped.benchmark.run;

/**
 * A bound on the ratio of a metric after a change to its value before the change.
 */
record Limit(double ratio, boolean least) {

	static final Limit NONE = new Limit(0, true);

	static Limit atMost(double ratio) {
		return new Limit(ratio, false);
	}

	static Limit atLeast(double ratio) {
		return new Limit(ratio, true);
	}

	boolean holds(double found) {
		return this.least ? found >= this.ratio : found <= this.ratio;
	}

	@Override
	public String toString() {
		return (this == NONE) ? "" : (this.least ? "at least " : "at most ") + this.ratio;
	}

}
