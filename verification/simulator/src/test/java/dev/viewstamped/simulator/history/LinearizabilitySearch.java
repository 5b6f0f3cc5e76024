package dev.viewstamped.simulator.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the calls on one key that respects real time and produces
 * every result. This is the algorithm of Wing and Gong with Lowe's memoization, so the
 * same set of calls and resulting state is never explored twice. The search does not use
 * the log, so it finds errors that a checker with the log as its witness would miss. A
 * call with an unknown outcome may take effect at any time after its invocation, or
 * never.
 */
final class LinearizabilitySearch {

	private final int maxStates;

	/**
	 * Create a search.
	 * @param maxStates the number of states to visit before aborting
	 */
	LinearizabilitySearch(int maxStates) {
		this.maxStates = maxStates;
	}

	/**
	 * Search for a linearization.
	 * @param calls the calls on one key
	 * @return whether a linearization exists
	 */
	Verdict search(List<Call> calls) {
		Stream<Call> effective = calls.stream()
			.filter((call) -> call.isKnown() || !call.operation().startsWith("get "));
		// Try calls with an unknown outcome last, since most of them are not needed
		List<Call> sorted = effective
			.sorted(Comparator.comparing((Call call) -> !call.isKnown()).thenComparing(Call::returned))
			.toList();
		return new Run(sorted).verdict();
	}

	/**
	 * The outcome of a search.
	 */
	enum Verdict {

		LINEARIZABLE, NOT_LINEARIZABLE, UNDECIDED

	}

	/**
	 * A call.
	 *
	 * @param operation the command or query
	 * @param result the result, or {@code null} if the outcome is unknown
	 * @param invoked the time of the invocation
	 * @param returned the time of the response, or {@link Long#MAX_VALUE} if there was
	 * none
	 */
	record Call(String operation, @Nullable String result, long invoked, long returned) {

		static Call known(String operation, String result, long invoked, long returned) {
			return new Call(operation, result, invoked, returned);
		}

		static Call unknown(String operation, long invoked) {
			return new Call(operation, null, invoked, Long.MAX_VALUE);
		}

		boolean isKnown() {
			return this.result != null;
		}

	}

	private final class Run {

		private final List<Call> calls;

		private final BitSet done = new BitSet();

		private final Set<Visited> visited = new HashSet<>();

		/** The state in which each call with a known result took effect. */
		private final List<String> before = new ArrayList<>();

		private final List<Long> versions = new ArrayList<>();

		private Run(List<Call> calls) {
			this.calls = calls;
			for (Call call : calls) {
				if (call.result() != null) {
					this.before.add(KeyModel.before(call.result()));
					this.versions.add(KeyModel.version(KeyModel.before(call.result())));
				}
			}
		}

		Verdict verdict() {
			long known = this.calls.stream().filter(Call::isKnown).count();
			if (canFinish(KeyModel.INITIAL, known)) {
				return Verdict.LINEARIZABLE;
			}
			return (this.visited.size() >= LinearizabilitySearch.this.maxStates) ? Verdict.UNDECIDED
					: Verdict.NOT_LINEARIZABLE;
		}

		private boolean canFinish(String state, long knownLeft) {
			if (knownLeft == 0) {
				return true;
			}
			if (isTooLate(state)) {
				return false;
			}
			if (this.visited.size() >= LinearizabilitySearch.this.maxStates
					|| !this.visited.add(new Visited((BitSet) this.done.clone(), state))) {
				return false;
			}
			long firstReturn = firstReturn();
			for (int i = this.done.nextClearBit(0); i < this.calls.size(); i = this.done.nextClearBit(i + 1)) {
				Call call = this.calls.get(i);
				if (call.invoked() < firstReturn && canBeNext(i, call, state, knownLeft)) {
					return true;
				}
			}
			return false;
		}

		private boolean canBeNext(int index, Call call, String state, long knownLeft) {
			KeyModel.Step step = KeyModel.apply(state, call.operation());
			boolean fits = call.isKnown() ? step.result().equals(call.result()) : !step.state().equals(state);
			if (!fits) {
				return false;
			}
			this.done.set(index);
			boolean finishes = canFinish(step.state(), call.isKnown() ? knownLeft - 1 : knownLeft);
			this.done.clear(index);
			return finishes;
		}

		/**
		 * Return whether a remaining call can no longer be ordered. Versions only
		 * increase, so this is the case if the call took effect in an earlier version, or
		 * in a different state with the same version.
		 */
		private boolean isTooLate(String state) {
			long version = KeyModel.version(state);
			for (int i = this.done.nextClearBit(0); i < this.before.size(); i = this.done.nextClearBit(i + 1)) {
				long needed = this.versions.get(i);
				if (needed < version || (needed == version && !this.before.get(i).equals(state))) {
					return true;
				}
			}
			return false;
		}

		/**
		 * Return the earliest response time of the remaining calls, which are sorted by
		 * that time.
		 */
		private long firstReturn() {
			return this.calls.get(this.done.nextClearBit(0)).returned();
		}

	}

	private record Visited(BitSet done, String state) {

	}

}
