package dev.viewstamped.internal.protocol.replica.clock;

/**
 * The bounds on how fast another member's monotonic clock runs, as a multiple of the rate
 * of this replica's.
 *
 * @param lowest the lower bound
 * @param highest the upper bound
 */
record Rate(double lowest, double highest) {

	double estimate() {
		return (this.lowest + this.highest) / 2;
	}

	/**
	 * Return whether both bounds are within the given distance of 1.
	 */
	boolean isWithin(double tolerance) {
		return this.lowest >= 1 - tolerance && this.highest <= 1 + tolerance;
	}

}
