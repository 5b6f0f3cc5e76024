package dev.viewstamped.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks who held which lock when.
 *
 * @param holds all holds
 * @param faults what happened to the processes meanwhile
 */
record HoldHistory(List<Hold> holds, List<Fault> faults) {

	/**
	 * Find what locks must never do: have two holders at a time, or give a later holder a
	 * lower number.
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
	 * The longest time that somebody waited for a lock that nobody held. It is counted
	 * from the latest fault, since a lock may have belonged to its victim.
	 * @param begin when processes had started; who asked before does not count
	 */
	Idle longestIdle(long begin) {
		return byLock().values()
			.stream()
			.flatMap((ordered) -> IntStream.range(1, ordered.size())
				.mapToObj((i) -> idle(ordered.get(i - 1), ordered.get(i))))
			.filter((idle) -> idle.next().asked() >= begin)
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
	 * What was done to a process.
	 *
	 * @param what a name
	 * @param process the process
	 * @param from when it began
	 * @param until when it was over
	 */
	record Fault(String what, int process, long from, long until) {

	}

	/**
	 * Time for which a lock that somebody waited for had no holder.
	 */
	record Idle(long nanos, Hold last, Hold next) {

		@Override
		public String toString() {
			return "%d ms between%n  %s%n  %s".formatted(TimeUnit.NANOSECONDS.toMillis(this.nanos), this.last,
					this.next);
		}

	}

}
