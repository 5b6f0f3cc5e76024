package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Ledger.Contents;

/**
 * Checks that no call sees a note that an earlier one has seen as expired. It uses only
 * what the callers see, and no clock of a group.
 */
final class ExpiryHistory {

	static final String NAME = "S20-EXPIRY";

	private final Map<String, List<Sighting>> sightings = new TreeMap<>();

	/**
	 * Record what a call has read of one partition.
	 * @param appends whether the call has then appended to that partition's list
	 */
	void add(String call, long beginNanos, long endNanos, Contents contents, boolean appends) {
		List<Integer> expired = contents.tokens()
			.stream()
			.filter((token) -> Ledger.leavesBriefNote(token) && !contents.briefNotes().contains(token))
			.toList();
		this.sightings.computeIfAbsent(contents.key(), (key) -> new ArrayList<>())
			.add(new Sighting(call, beginNanos, endNanos, 2 * contents.tokens().size() + (appends ? 1 : 0),
					contents.briefNotes(), expired));
	}

	void check() {
		this.sightings.forEach((key,
				all) -> all.forEach((earlier) -> all.forEach((later) -> InvariantViolation.check(
						!earlier.precedes(later) || Collections.disjoint(earlier.expired(), later.live()), NAME,
						"in %s, %s saw the notes %s as expired, but then %s saw %s", key, earlier.call(),
						earlier.expired(), later.call(), later.live()))));
	}

	/**
	 * The brief notes that a call has found in a partition.
	 *
	 * @param rank the call's place in the serial order, as far as the list shows it. The
	 * call that appends to a list follows all others that have read the same list
	 */
	private record Sighting(String call, long beginNanos, long endNanos, int rank, List<Integer> live,
			List<Integer> expired) {

		boolean precedes(Sighting other) {
			return this.endNanos < other.beginNanos || this.rank < other.rank;
		}

	}

}
