package dev.viewstamped.internal.feature.maintenance;

import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.ReleaseOrder;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.jspecify.annotations.Nullable;

/**
 * The rule that stops a rollout: an instance stays unready if it finds unreadable entries
 * and the primary finds none, unless its release is known to be older.
 */
final class ReleaseHold {

	private final Supplier<@Nullable ReplicaReport> replica;

	/** The members whose findings this primary has followed up. */
	private Set<Integer> dissenters = Set.of();

	ReleaseHold(Supplier<@Nullable ReplicaReport> replica) {
		this.replica = replica;
	}

	/** Return whether unreadable entries would keep this instance unready. */
	boolean applies() {
		ReplicaReport report = this.replica.get();
		return report != null && report.peers()
			.stream()
			.filter((peer) -> isOrMayBecomePrimary(peer, report))
			.anyMatch((peer) -> peer.stateCheck().compareTo(StateCheck.PASSED) <= 0
					&& ReleaseOrder.compare(releaseOf(report), peer.build().release()) >= 0);
	}

	/**
	 * Readiness lasts, so it must not be gained during a view change, or in the moment
	 * before this instance hands over to a member that reads more.
	 */
	private static boolean isOrMayBecomePrimary(PeerReport peer, ReplicaReport report) {
		boolean undecided = report.primary() == -1 || report.primary() == report.memberId();
		return undecided ? peer.status() != null && peer.role() != Role.WITNESS : peer.memberId() == report.primary();
	}

	/**
	 * Return whether this is the primary, and a further member of its own release has
	 * found unreadable entries since the last call. They may be missing from the
	 * primary's sample, or be newer than it, and would then hold that member for good.
	 */
	boolean isContradicted() {
		ReplicaReport report = this.replica.get();
		Set<Integer> known = this.dissenters;
		this.dissenters = (report == null || report.primary() != report.memberId()) ? Set.of()
				: report.peers()
					.stream()
					.filter((peer) -> peer.stateCheck() == StateCheck.UNREADABLE
							&& peer.build().release().equals(releaseOf(report)))
					.map(PeerReport::memberId)
					.collect(Collectors.toSet());
		return !known.containsAll(this.dissenters);
	}

	private static String releaseOf(ReplicaReport report) {
		return report.membership().upgrade().build().release();
	}

}
