package dev.viewstamped.internal.feature.maintenance;

import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.ReleaseOrder;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * The rule that stops a rollout: an instance stays unready if it finds unreadable entries
 * and the primary finds none, unless its release is known to be older.
 */
final class ReleaseHold {

	private final Supplier<@Nullable ReplicaReport> replica;

	/** The latest primary, whose verdict stands during a view change. */
	private volatile int primary = -1;

	/** The members whose findings this primary has followed up. */
	private Set<Integer> dissenters = Set.of();

	ReleaseHold(Supplier<@Nullable ReplicaReport> replica) {
		this.replica = replica;
	}

	/** Return whether unreadable entries would keep this instance unready. */
	boolean applies() {
		ReplicaReport report = report();
		return report != null && report.peers()
			.stream()
			.anyMatch((peer) -> peer.memberId() == this.primary && peer.stateCheck().compareTo(StateCheck.PASSED) <= 0
					&& ReleaseOrder.compare(report.membership().upgrade().build().release(),
							peer.build().release()) >= 0);
	}

	/**
	 * Return whether this is the primary, and a further member has found unreadable
	 * entries since the last call. They may be missing from the primary's sample, or be
	 * newer than it, and would then hold an instance of its own release.
	 */
	boolean isContradicted() {
		ReplicaReport report = report();
		Set<Integer> known = this.dissenters;
		this.dissenters = (report == null || report.primary() != report.memberId()) ? Set.of()
				: report.peers()
					.stream()
					.filter((peer) -> peer.stateCheck() == StateCheck.UNREADABLE)
					.map(PeerReport::memberId)
					.collect(Collectors.toSet());
		return !known.containsAll(this.dissenters);
	}

	private @Nullable ReplicaReport report() {
		ReplicaReport report = this.replica.get();
		if (report != null && report.primary() != -1) {
			this.primary = report.primary();
		}
		return report;
	}

}
