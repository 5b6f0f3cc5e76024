package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A history of lock holds that can be checked for safety and liveness.
 *
 * @param holds all holds
 * @param faults the faults that were injected during the run
 */
record HoldHistory(List<Hold> holds, List<Fault> faults) {

	/**
	 * Find safety violations: two concurrent holders of a lock, or a later holder with a
	 * lower fencing token.
	 */
	List<String> violations() {
		List<String> violations = new ArrayList<>();
		byLock().forEach((lock, ordered) -> {
			Hold last = ordered.get(0);
			for (Hold next : ordered.subList(1, ordered.size())) {
				if (next.from() < last.until()) {
					violations.add("Two holders for %d us:%n  %s%n  %s"
						.formatted(TimeUnit.NANOSECONDS.toMicros(last.until() - next.from()), last, next));
				}
				if (next.number() < last.number()) {
					violations.add("The later holder has the lower fencing token:%n  %s%n  %s".formatted(last, next));
				}
				last = (next.until() > last.until()) ? next : last;
			}
		});
		return violations;
	}

	/**
	 * Return the longest time that a thread waited for a lock that had no holder. The
	 * time is measured from the most recent fault, because the faulty process may have
	 * held the lock.
	 * @param startNanos the time by which all processes had started; earlier requests are
	 * ignored
	 */
	Idle longestIdle(long startNanos) {
		return byLock().values()
			.stream()
			.flatMap((ordered) -> IntStream.range(1, ordered.size())
				.mapToObj((i) -> idle(ordered.get(i - 1), ordered.get(i))))
			.filter((idle) -> idle.next().asked() >= startNanos)
			.max(Comparator.comparingLong(Idle::nanos))
			.orElseThrow();
	}

	private Idle idle(Hold last, Hold next) {
		long since = Math.max(last.until(), next.asked());
		for (Fault fault : this.faults) {
			long time = (fault.process() == next.process()) ? fault.until() : fault.from();
			since = (fault.from() <= next.from()) ? Math.max(since, Math.min(time, next.from())) : since;
		}
		return new Idle(next.from() - since, last, next);
	}

	private Map<String, List<Hold>> byLock() {
		return this.holds.stream()
			.sorted(Comparator.comparingLong(Hold::from))
			.collect(Collectors.groupingBy(Hold::lock));
	}

	/**
	 * A fault that was injected into a process.
	 *
	 * @param what the kind of fault
	 * @param process the index of the process
	 * @param from the time at which the fault started
	 * @param until the time at which the fault ended
	 */
	record Fault(String what, int process, long from, long until) {

	}

	/**
	 * An interval during which a lock had a waiter but no holder.
	 */
	record Idle(long nanos, Hold last, Hold next) {

		@Override
		public String toString() {
			return "%d ms between%n  %s%n  %s".formatted(TimeUnit.NANOSECONDS.toMillis(this.nanos), this.last,
					this.next);
		}

	}

}
