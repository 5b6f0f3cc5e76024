package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.KnownMembership;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Decides when a replica stops connecting to the members that the last reconfiguration
 * replaced. Once the epoch is checked, the group no longer needs their state. One that
 * still runs needs the group, to learn of the epoch and to forward requests. So the
 * attempts end when it has been silent for long, and resume if it connects.
 */
final class ReplacedMembers {

	private static final long SILENT_TIMEOUTS = 60;

	/** The limit for a member that may know no current one, and so cannot connect. */
	private static final long STRANDED_TIMEOUTS = 3600;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	/** When each replaced member was last needed or in contact. */
	private final Map<Integer, Long> neededNanos = new HashMap<>();

	ReplacedMembers(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	void onConnection(int memberId) {
		this.neededNanos.remove(memberId);
	}

	void tick() {
		KnownMembership knownMembership = this.state.knownMembership();
		Set<Integer> replaced = knownMembership.membership().replaced();
		this.neededNanos.keySet().retainAll(replaced);
		long now = this.state.nowNanos();
		boolean settled = knownMembership.isChecked() && this.state.status().hasLog();
		Set<Integer> gone = new HashSet<>();
		for (int id : replaced) {
			if (!settled || this.failureDetector.isInContact(id)) {
				this.neededNanos.remove(id);
			}
			long silentNanos = now - this.neededNanos.computeIfAbsent(id, (_) -> now);
			long timeouts = knowsCurrentMember(id) ? SILENT_TIMEOUTS : STRANDED_TIMEOUTS;
			if (silentNanos > timeouts * this.state.timing().viewChangeTimeoutNanos()) {
				gone.add(id);
			}
		}
		knownMembership.stopConnectingTo(gone);
	}

	private boolean knowsCurrentMember(int memberId) {
		Configuration old = this.state.knownMembership().membership().oldConfiguration();
		return this.state.peer(memberId).epoch() >= this.state.epoch()
				|| (old != null && old.members().stream().anyMatch((it) -> this.state.isMember(it.memberId())));
	}

}
