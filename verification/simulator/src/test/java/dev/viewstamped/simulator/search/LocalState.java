package dev.viewstamped.simulator.search;

import java.util.List;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * A state of one replica, and one path that reaches it.
 *
 * @param number the number of the state
 * @param memberId the member ID of the replica
 * @param incarnation the sequence number of its process, starting at 1
 * @param before the state before the last step, or {@code null} for a newly started
 * process
 * @param step the last step, or {@code null} if there is no previous state
 * @param report the replica's report
 * @param applied the commands that it has applied
 * @param identities the number of random IDs that it has used
 * @param transitions the transitions from this state that have been computed so far
 */
record LocalState(int number, int memberId, int incarnation, @Nullable LocalState before, @Nullable Step step,
		ReplicaReport report, List<String> applied, int identities, Transitions transitions) {

	LocalState(int number, int memberId, int incarnation, @Nullable LocalState before, @Nullable Step step,
			ReplicaRun run) {
		this(number, memberId, incarnation, before, step, run.report(), run.applied(), run.identities(),
				new Transitions());
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other;
	}

	@Override
	public int hashCode() {
		return this.number;
	}

	@Override
	public String toString() {
		return "member " + this.memberId + " incarnation " + this.incarnation + ": " + this.report;
	}

}
