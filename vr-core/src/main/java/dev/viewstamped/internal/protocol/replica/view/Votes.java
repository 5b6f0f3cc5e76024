package dev.viewstamped.internal.protocol.replica.view;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Tally of STARTVIEWCHANGE votes, which determines when a quorum wants to leave the view.
 * A vote expires after one view-change timeout. A replica acts on the votes of others
 * only if it has also voted.
 */
final class Votes {

	private final ReplicaState state;

	/** When each member last voted, by member ID. */
	private final Map<Integer, Long> votedNanos = new HashMap<>();

	Votes(ReplicaState state) {
		this.state = state;
	}

	void add(int memberId) {
		this.votedNanos.put(memberId, this.state.nowNanos());
	}

	void clear() {
		this.votedNanos.clear();
	}

	/**
	 * Return whether it is time for this replica to vote or to repeat its vote.
	 */
	boolean isOwnDue() {
		Long own = this.votedNanos.get(this.state.self());
		return own == null || this.state.nowNanos() - own >= this.state.timing().heartbeatIntervalNanos();
	}

	/**
	 * Return whether a quorum that includes this replica has voted.
	 */
	boolean hasQuorum() {
		long votes = this.state.configuration()
			.members()
			.stream()
			.filter((member) -> isRecent(member.memberId()))
			.count();
		return isRecent(this.state.self()) && votes >= this.state.quorums().viewChange();
	}

	boolean isAnyRecent() {
		return this.votedNanos.keySet().stream().anyMatch(this::isRecent);
	}

	boolean isRecent(int memberId) {
		Long voted = this.votedNanos.get(memberId);
		return voted != null && this.state.nowNanos() - voted <= this.state.timing().viewChangeTimeoutNanos();
	}

}
