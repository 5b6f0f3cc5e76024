package dev.viewstamped.internal.protocol.model;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.Viewstamp;

/**
 * Compact form of a log's viewstamps: for each view that added entries, the last
 * op-number that it added. A history is sent where the paper sends the log itself (§4.2,
 * §5.3). Comparing two histories yields the op-number up to which the two logs match, and
 * the remaining entries are then fetched by op-number. The name comes from the 1988
 * paper.
 * <p>
 * A history need not reach back to the first entry. Earlier entries are covered by a
 * checkpoint (§5.1), so they are committed and are part of the log of every later view.
 *
 * @param begin the viewstamp of the entry that precedes the history, or
 * {@link Viewstamp#ZERO} if the history covers the whole log
 * @param runs the runs after that entry, ordered by op-number
 */
public record History(Viewstamp begin, List<Run> runs) {

	/**
	 * The history of an empty log.
	 */
	public static final History EMPTY = new History(List.of());

	/**
	 * The entries that one view added.
	 *
	 * @param epoch the epoch
	 * @param view the view
	 * @param lastOpNumber the last op-number that the view added
	 */
	public record Run(long epoch, long view, long lastOpNumber) {

		private boolean sameView(Run other) {
			return this.epoch == other.epoch && this.view == other.view;
		}

		private Viewstamp viewstamp(long opNumber) {
			return new Viewstamp(this.epoch, this.view, opNumber);
		}

	}

	public History {
		runs = List.copyOf(runs);
		for (int i = 0; i < runs.size(); i++) {
			Run run = runs.get(i);
			Viewstamp previous = (i == 0) ? begin : runs.get(i - 1).viewstamp(runs.get(i - 1).lastOpNumber());
			// The first run may continue the view of the entry that precedes the history
			boolean ascends = run.epoch() > previous.epoch() || (run.epoch() == previous.epoch()
					&& (run.view() > previous.view() || (i == 0 && run.view() == previous.view())));
			if (!ascends || run.lastOpNumber() <= previous.opNumber()) {
				throw new IllegalArgumentException(
						"The runs of a history must be in ascending order, but got " + runs + " after " + begin);
			}
		}
	}

	/**
	 * Create the history of a log that starts at its first entry.
	 * @param runs the runs, ordered by op-number; empty for an empty log
	 */
	public History(List<Run> runs) {
		this(Viewstamp.ZERO, runs);
	}

	public long opNumber() {
		return this.runs.isEmpty() ? this.begin.opNumber() : this.runs.getLast().lastOpNumber();
	}

	/**
	 * Return the viewstamp at the given op-number.
	 * @param opNumber an op-number between that of {@link #begin()} and
	 * {@link #opNumber()}, inclusive
	 * @return the viewstamp, which is {@link Viewstamp#ZERO} at op-number 0
	 * @throws IllegalArgumentException if the op-number is outside this history
	 */
	public Viewstamp viewstamp(long opNumber) {
		if (opNumber < this.begin.opNumber() || opNumber > opNumber()) {
			throw new IllegalArgumentException("Op " + opNumber + " is not in " + this);
		}
		return (opNumber == this.begin.opNumber()) ? this.begin : this.runs.get(runOf(opNumber)).viewstamp(opNumber);
	}

	/**
	 * Return whether the entry is known to be in the log that this history describes.
	 * @return {@code true} if the viewstamps match; always {@code false} for entries
	 * before the start of this history
	 */
	public boolean contains(Entry entry) {
		return contains(entry.viewstamp());
	}

	/**
	 * Return whether an entry is known to be in the log that this history describes.
	 * @return {@code true} if the viewstamps match; always {@code false} for entries
	 * before the start of this history
	 */
	public boolean contains(Viewstamp viewstamp) {
		long opNumber = viewstamp.opNumber();
		return opNumber >= this.begin.opNumber() && opNumber <= opNumber() && viewstamp(opNumber).equals(viewstamp);
	}

	/**
	 * Return the op-number up to which two logs are known to match.
	 * @param other the history of the other log
	 * @return the last op-number at which the viewstamps match. This is 0 if there is
	 * none, or if one history does not contain the entry at which the other starts
	 */
	public long commonWith(History other) {
		Viewstamp later = (this.begin.opNumber() > other.begin.opNumber()) ? this.begin : other.begin;
		if (!contains(later) || !other.contains(later)) {
			return 0;
		}
		long common = later.opNumber();
		int i = runOf(common + 1);
		int j = other.runOf(common + 1);
		while (i < this.runs.size() && j < other.runs.size()) {
			Run mine = this.runs.get(i);
			Run theirs = other.runs.get(j);
			if (!mine.sameView(theirs)) {
				break;
			}
			common = Math.min(mine.lastOpNumber(), theirs.lastOpNumber());
			if (mine.lastOpNumber() != theirs.lastOpNumber()) {
				break;
			}
			i++;
			j++;
		}
		return common;
	}

	/**
	 * Return the op-number up to which this log matches another, given that a prefix of
	 * this log is known to be committed.
	 * @param other the history of the other log, which belongs to a later view
	 * @param committed the op-number up to which this log is known to be committed
	 * @return the same as {@link #commonWith(History)}, but at least {@code committed} if
	 * the other history starts after that op-number, since committed entries are in both
	 * logs
	 */
	public long commonWith(History other, long committed) {
		long common = commonWith(other);
		return (committed < other.begin.opNumber()) ? Math.max(common, committed) : common;
	}

	/**
	 * Return this history truncated after the given op-number.
	 * @param opNumber an op-number between that of {@link #begin()} and
	 * {@link #opNumber()}, inclusive
	 */
	public History upTo(long opNumber) {
		if (opNumber == opNumber()) {
			return this;
		}
		Viewstamp last = viewstamp(opNumber);
		if (opNumber == this.begin.opNumber()) {
			return new History(last, List.of());
		}
		List<Run> retained = new ArrayList<>(this.runs.subList(0, runOf(opNumber)));
		retained.add(new Run(last.epoch(), last.view(), opNumber));
		return new History(this.begin, retained);
	}

	/**
	 * Return this history limited to its most recent runs.
	 * @param maxRuns the maximum number of runs
	 */
	public History latest(int maxRuns) {
		int dropped = this.runs.size() - maxRuns;
		if (dropped <= 0) {
			return this;
		}
		Run last = this.runs.get(dropped - 1);
		return new History(last.viewstamp(last.lastOpNumber()), this.runs.subList(dropped, this.runs.size()));
	}

	/**
	 * Return the index of the first run that reaches the op-number, or the number of runs
	 * if none does.
	 */
	private int runOf(long opNumber) {
		int low = 0;
		int high = this.runs.size();
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (this.runs.get(middle).lastOpNumber() < opNumber) {
				low = middle + 1;
			}
			else {
				high = middle;
			}
		}
		return low;
	}

}
