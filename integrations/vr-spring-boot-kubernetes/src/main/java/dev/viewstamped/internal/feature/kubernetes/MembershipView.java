package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.port.MemberHealth;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.port.WitnessReport;
import org.jspecify.annotations.Nullable;

/**
 * The primary's view of the group's members and how well they keep up.
 *
 * @param report the primary's report
 */
record MembershipView(ReplicaReport report) {

	static @Nullable MembershipView of(@Nullable ReplicaReport report) {
		return (report != null) ? new MembershipView(report) : null;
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

	/**
	 * Return the size of a view-change quorum after the group is resized, given that the
	 * maximum size of the replication quorum stays the same.
	 */
	int viewChangeQuorum(int size) {
		return Configuration.viewChangeQuorum(size, this.report.configuration().replicationQuorumMax());
	}

	WitnessReport witness() {
		return this.report.membership().witness();
	}

	/**
	 * Return whether another member's last known protocol status is {@code NORMAL}.
	 */
	boolean isNormal(Member member) {
		return this.report.peers()
			.stream()
			.anyMatch((peer) -> peer.memberId() == member.memberId() && peer.status() == Status.NORMAL);
	}

	int self() {
		return this.report.memberId();
	}

	boolean isChanging() {
		Phase phase = this.report.membership().change().phase();
		return phase != Phase.NONE && phase != Phase.COMPLETE;
	}

	String change() {
		String waitingFor = this.report.membership().change().waitingFor();
		return "A reconfiguration is in progress (epoch " + this.report.membership().change().epoch() + ")"
				+ ((waitingFor != null) ? ": " + waitingFor : "");
	}

	UpgradeReport upgrade() {
		return this.report.membership().upgrade();
	}

	/**
	 * Return whether a member or standby supports only older versions than this replica,
	 * which blocks the group's upgrade.
	 */
	boolean isUpgradeBlocked() {
		return !upgrade().possible().cover(upgrade().build().newest());
	}

	boolean hasStandby(String address) {
		return this.report.membership().standbys().stream().anyMatch((standby) -> standby.address().equals(address));
	}

	/**
	 * Return whether a member is responsive and caught up, as seen by the primary.
	 */
	boolean isCaughtUp(Member member) {
		if (member.memberId() == self()) {
			return this.report.quorum().obstacle() == Obstacle.NONE;
		}
		for (PeerReport peer : this.report.peers()) {
			if (peer.memberId() == member.memberId()) {
				return !peer.stopping() && peer.health() == MemberHealth.HEALTHY;
			}
		}
		return false;
	}

	/**
	 * Return the number of members that are out of contact, or do not acknowledge.
	 */
	int absent() {
		return members().size() - this.report.acknowledging();
	}

}
