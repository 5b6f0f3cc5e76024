package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;

import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.UpgradeReport;
import org.jspecify.annotations.Nullable;

/**
 * The members of the group, and how well they keep up, as the primary sees them.
 *
 * @param report its report
 * @param tolerance what passes for normal
 */
record MembershipView(ReplicaReport report, HealthThresholds tolerance) {

	/**
	 * The view of a replica.
	 * @return the view; {@code null} if the replica is not a primary in contact with a
	 * quorum
	 */
	static @Nullable MembershipView of(@Nullable ReplicaReport report, HealthThresholds tolerance) {
		return (report != null) ? new MembershipView(report, tolerance) : null;
	}

	long epoch() {
		return this.report.configuration().epoch();
	}

	List<Member> members() {
		return this.report.configuration().members();
	}

	List<String> addresses() {
		return members().stream().map(Member::address).toList();
	}

	int self() {
		return this.report.memberId();
	}

	boolean isChanging() {
		Phase phase = this.report.membership().change().phase();
		return phase != Phase.NONE && phase != Phase.COMPLETE;
	}

	/**
	 * What the change under way waits for.
	 */
	String change() {
		String waitingFor = this.report.membership().change().waitingFor();
		return "A reconfiguration is in progress (epoch " + this.report.membership().change().epoch() + ")"
				+ ((waitingFor != null) ? ": " + waitingFor : "");
	}

	UpgradeReport upgrade() {
		return this.report.membership().upgrade();
	}

	/**
	 * Whether a member or standby can do less than this replica, so that the group cannot
	 * go on to newer versions.
	 */
	boolean isHeldUp() {
		return !upgrade().possible().cover(upgrade().build().newest());
	}

	boolean hasStandby(String address) {
		return this.report.membership().standbys().stream().anyMatch((standby) -> standby.address().equals(address));
	}

	/**
	 * Whether a member follows closely, as far as the primary hears. A member that
	 * recovers is heard as well, so this alone does not tell that it has its state.
	 */
	boolean follows(Member member) {
		if (member.memberId() == self()) {
			return true;
		}
		for (PeerReport peer : this.report.peers()) {
			if (peer.memberId() == member.memberId()) {
				return !peer.stopping() && peer.silentNanos() >= 0
						&& peer.silentNanos() <= this.tolerance.silenceNanos() && peer.lag() >= 0
						&& peer.lag() <= this.tolerance.lag();
			}
		}
		return false;
	}

	/**
	 * How many members take no part in the group.
	 */
	int absent() {
		return members().size() - this.report.quorum().reachable();
	}

}
