package dev.viewstamped.simulator.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.history.LinearizabilitySearch.Call;
import dev.viewstamped.simulator.history.LinearizabilitySearch.Verdict;
import dev.viewstamped.simulator.workload.SimulatedHandler;
import org.jspecify.annotations.Nullable;

/**
 * The first calls on each key, as observed by the clients. They are searched for a
 * linearization without using the log.
 */
public final class HistorySample {

	private static final int MAX_CALLS_PER_KEY = 100;

	private static final int MAX_STATES = 20_000;

	private final Map<String, List<Invocation>> invocations = new TreeMap<>();

	private final Map<Invocation, Times> times = new HashMap<>();

	private @Nullable UUID groupId;

	private boolean abandoned;

	private List<Applied> inherited = List.of();

	private long now;

	/**
	 * Record that a client made a call.
	 */
	void invoked(Invocation invocation) {
		Consistency consistency = invocation.consistency();
		if (consistency != null && consistency != Consistency.LINEARIZABLE) {
			return;
		}
		List<Invocation> calls = this.invocations.computeIfAbsent(KeyModel.keyOf(invocation.text()),
				(key) -> new ArrayList<>());
		if (calls.size() < MAX_CALLS_PER_KEY) {
			calls.add(invocation);
			this.times.put(invocation, new Times(++this.now));
		}
	}

	/**
	 * Record the result of a call. Once the sample for a key is full, further results
	 * count as unknown, because they may depend on calls outside the sample.
	 */
	void completed(Invocation invocation, UUID respondingGroup, String result) {
		// A group that lost its state is succeeded by one that starts empty
		this.abandoned |= this.groupId != null && !this.groupId.equals(respondingGroup);
		this.groupId = respondingGroup;
		Times known = this.times.get(invocation);
		List<Invocation> calls = this.invocations.get(KeyModel.keyOf(invocation.text()));
		if (SimulatedHandler.isUnchanged(result)) {
			// The command was executed but changed nothing
			this.times.remove(invocation);
		}
		else if (known != null && calls != null && calls.size() < MAX_CALLS_PER_KEY) {
			known.returned = ++this.now;
			known.result = result;
		}
	}

	/**
	 * Search the calls of every key for a linearization.
	 * @return the number of keys for which the search was aborted
	 */
	public int check() {
		int undecided = 0;
		for (Map.Entry<String, List<Invocation>> ofKey : this.invocations.entrySet()) {
			List<Invocation> sample = ofKey.getValue();
			List<Call> calls = inheritedCalls(ofKey.getKey());
			for (Invocation invocation : sample) {
				Times known = this.times.get(invocation);
				if (known != null && invocation.outcome() != Invocation.Outcome.DID_NOT_HAPPEN) {
					calls.add(new Call(invocation.text(), known.result, known.invoked, known.returned));
				}
			}
			Verdict verdict = this.abandoned ? Verdict.UNDECIDED : new LinearizabilitySearch(MAX_STATES).search(calls);
			InvariantViolation.check(verdict != Verdict.NOT_LINEARIZABLE, "S13-LINEARIZABLE",
					"no order of these calls explains their results: %s", calls);
			undecided += (verdict == Verdict.UNDECIDED) ? 1 : 0;
		}
		return undecided;
	}

	/**
	 * Treat the commands in a backup as calls that completed before the run.
	 */
	public void inherit(List<Applied> commands) {
		this.inherited = commands;
	}

	private List<Call> inheritedCalls(String key) {
		List<Call> calls = new ArrayList<>();
		long time = -2L * this.inherited.size();
		for (Applied applied : this.inherited) {
			if (KeyModel.keyOf(applied.command()).equals(key)) {
				calls.add(
						Call.known(applied.command(), SimulatedHandler.withoutToken(applied.result()), time++, time++));
			}
		}
		return calls;
	}

	private static final class Times {

		private final long invoked;

		private long returned = Long.MAX_VALUE;

		private @Nullable String result;

		private Times(long invoked) {
			this.invoked = invoked;
		}

	}

}
