package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import dev.viewstamped.faults.ChaosApplication.Firing;

/**
 * What the clients of the {@link ChaosApplication} saw, and the checks of that against
 * the final state. Times are those of {@link System#nanoTime()}.
 *
 * @param writes all writes that were attempted
 * @param reads the reads that succeeded
 */
record LedgerHistory(List<Write> writes, List<Read> reads) {

	/**
	 * Check that the ledger has each acknowledged write once and at the acknowledged
	 * position, no refused write, and that the history is linearizable.
	 * @param ledger the IDs in the final state, in order
	 */
	List<String> violations(List<Long> ledger) {
		List<String> violations = new ArrayList<>();
		Map<Long, Integer> positions = new HashMap<>();
		for (int position = 0; position < ledger.size(); position++) {
			if (positions.put(ledger.get(position), position) != null) {
				violations.add("Applied twice: write " + ledger.get(position));
			}
		}
		List<Step> steps = new ArrayList<>();
		for (Write write : this.writes) {
			Integer position = positions.remove(write.id());
			boolean acknowledged = write.outcome() == Outcome.ACKNOWLEDGED;
			if (position == null) {
				if (acknowledged) {
					violations.add("Lost: " + write);
				}
			}
			else if (acknowledged && position != write.position()) {
				violations.add("Reordered: %s is at position %d".formatted(write, position));
			}
			else if (!acknowledged && write.outcome() != Outcome.UNKNOWN) {
				violations.add("Applied although refused: " + write);
			}
			else {
				steps.add(new Step(2L * position + 1, write.startNanos(),
						acknowledged ? write.endNanos() : Long.MAX_VALUE, write));
			}
		}
		positions.keySet().forEach((id) -> violations.add("Never sent: write " + id));
		for (Read read : this.reads) {
			if (read.length() > ledger.size()) {
				violations.add("Lost after it was read: " + read);
			}
			steps.add(new Step(2 * read.length(), read.startNanos(), read.endNanos(), read));
		}
		checkRealTimeOrder(steps, violations);
		return violations;
	}

	/**
	 * The ledger allows only one order of the operations. It must not put an operation
	 * after one that began when it had already ended.
	 */
	private static void checkRealTimeOrder(List<Step> steps, List<String> violations) {
		// Reads of the same length may be in any order
		steps.sort(Comparator.comparingLong(Step::rank).thenComparingLong(Step::startNanos));
		Step lastToStart = null;
		for (Step step : steps) {
			if (lastToStart == null || step.startNanos() > lastToStart.startNanos()) {
				lastToStart = step;
			}
			else if (step.endNanos() < lastToStart.startNanos()) {
				violations.add("Not linearizable: %s did not see the earlier %s".formatted(lastToStart.operation(),
						step.operation()));
			}
		}
	}

	/**
	 * Check that each timer of a write in the ledger has fired once and not early, and no
	 * other.
	 */
	static List<String> timerViolations(List<Long> ledger, List<Firing> firings) {
		List<String> violations = new ArrayList<>();
		Set<Long> pending = ledger.stream()
			.filter(ChaosApplication::hasTimer)
			.collect(Collectors.toCollection(TreeSet::new));
		for (Firing firing : firings) {
			if (!pending.remove(firing.id())) {
				violations.add("Timer fired twice or without its write: " + firing);
			}
			if (firing.lateMillis() < 0) {
				violations.add("Timer fired early: " + firing);
			}
		}
		pending.forEach((id) -> violations.add("Timer never fired: write " + id));
		return violations;
	}

	/**
	 * What a client knows about its write.
	 */
	enum Outcome {

		ACKNOWLEDGED,

		/** The response said that the write did not happen. */
		REFUSED,

		/** No process was listening. */
		NOT_SENT,

		/** The write may happen, even after its call has ended. */
		UNKNOWN

	}

	/**
	 * A call that appends to the ledger.
	 *
	 * @param slow whether it was part of an overload
	 * @param position the position in the ledger, if the write was acknowledged
	 */
	record Write(long id, int replica, boolean slow, long startNanos, long endNanos, Outcome outcome, long position) {
	}

	record Read(int replica, long startNanos, long endNanos, long length) {
	}

	/**
	 * An operation with its place in the order that the ledger dictates.
	 */
	private record Step(long rank, long startNanos, long endNanos, Object operation) {
	}

}
