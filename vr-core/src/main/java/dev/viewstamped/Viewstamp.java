package dev.viewstamped;

/**
 * The identity of a log entry: its op-number, together with the epoch and view in which
 * it was created. Within a group, two entries with the same viewstamp are the same entry.
 *
 * @param epoch the number of the configuration, starting at 0
 * @param view the view in which the primary created the entry
 * @param opNumber the log position, starting at 1; 0 denotes the position before the
 * first entry
 */
public record Viewstamp(long epoch, long view, long opNumber) implements Comparable<Viewstamp> {

	/**
	 * The viewstamp that precedes the first entry.
	 */
	public static final Viewstamp ZERO = new Viewstamp(0, 0, 0);

	@Override
	public int compareTo(Viewstamp other) {
		int result = Long.compare(this.epoch, other.epoch);
		result = (result != 0) ? result : Long.compare(this.view, other.view);
		return (result != 0) ? result : Long.compare(this.opNumber, other.opNumber);
	}

	@Override
	public String toString() {
		return this.epoch + "." + this.view + "." + this.opNumber;
	}

}
