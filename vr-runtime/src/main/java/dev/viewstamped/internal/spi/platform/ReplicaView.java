package dev.viewstamped.internal.spi.platform;

import java.util.List;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.GroupStatus.Member;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import org.jspecify.annotations.Nullable;

/**
 * What a platform may know of a replica: its group, the members, and how well they keep
 * up. Only the primary's view of the other members is complete.
 */
public final class ReplicaView {

	private final ReplicaReport report;

	private final boolean primary;

	/**
	 * Create a view of a replica's report.
	 * @param primary whether the replica is the primary and serves calls
	 */
	public ReplicaView(ReplicaReport report, boolean primary) {
		this.report = report;
		this.primary = primary;
	}

	public boolean isPrimary() {
		return this.primary;
	}

	/**
	 * Return the ID of the group as operators see it, or {@code null} if the replica has
	 * no group.
	 */
	public @Nullable String groupId() {
		return this.report.groupId().equals(Header.NO_GROUP) ? null : Header.format(this.report.groupId());
	}

	/**
	 * Return whether this process has taken part in bootstrapping its group.
	 */
	public boolean formedGroup() {
		return this.report.membership().formedGroup();
	}

	/**
	 * Return whether forced recoveries have led from the given group to this replica's.
	 */
	public boolean succeeds(String groupId) {
		return this.report.membership()
			.recovery()
			.ancestry()
			.predecessors()
			.stream()
			.map(Header::format)
			.anyMatch(groupId::equals);
	}

	/**
	 * Return whether no member has state, and the replica may not bootstrap a new group.
	 */
	public boolean hasLostState() {
		Condition condition = this.report.condition();
		return condition != null && condition.code() == Code.STATE_LOST;
	}

	public long epoch() {
		return this.report.configuration().epoch();
	}

	public List<Member> members() {
		return this.report.configuration()
			.members()
			.stream()
			.map((it) -> new Member(it.memberId(), it.address()))
			.toList();
	}

	public List<String> addresses() {
		return members().stream().map(Member::address).toList();
	}

	/**
	 * Return the size of a view-change quorum after the group is resized, given that the
	 * maximum size of the replication quorum stays the same.
	 */
	public int viewChangeQuorum(int size) {
		return Configuration.viewChangeQuorum(size, this.report.configuration().replicationQuorumMax());
	}

	public boolean isWitness(Member member) {
		return this.report.membership().witness().isWitness(member.memberId());
	}

	/**
	 * Return whether a witness has dropped log entries that too few full members have.
	 */
	public boolean isUnderReplicated() {
		return this.report.membership().witness().underReplicated();
	}

	/**
	 * Return whether another member's last known protocol status is {@code NORMAL}.
	 */
	public boolean isNormal(Member member) {
		return this.report.peers()
			.stream()
			.anyMatch((peer) -> peer.memberId() == member.memberId() && peer.status() == Status.NORMAL);
	}

	public int self() {
		return this.report.memberId();
	}

	public boolean isChanging() {
		Phase phase = this.report.membership().change().phase();
		return phase != Phase.NONE && phase != Phase.COMPLETE;
	}

	public String change() {
		String waitingFor = this.report.membership().change().waitingFor();
		return "A reconfiguration is in progress (epoch " + this.report.membership().change().epoch() + ")"
				+ ((waitingFor != null) ? ": " + waitingFor : "");
	}

	public @Nullable String upgradeWaitsFor() {
		return upgrade().waitingFor();
	}

	private UpgradeReport upgrade() {
		return this.report.membership().upgrade();
	}

	/**
	 * Return whether a member or standby supports only older versions than this replica,
	 * which blocks the group's upgrade.
	 */
	public boolean isUpgradeBlocked() {
		return !upgrade().possible().cover(upgrade().build().newest());
	}

	public boolean hasStandby(String address) {
		return this.report.membership().standbys().stream().anyMatch((standby) -> standby.address().equals(address));
	}

	/**
	 * Return whether a member is responsive and caught up, as seen by the primary.
	 */
	public boolean isCaughtUp(Member member) {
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
	public int absent() {
		return members().size() - this.report.acknowledging();
	}

}
