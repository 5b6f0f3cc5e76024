package dev.viewstamped.internal.protocol.replica.core;

import java.util.Objects;

import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;

/**
 * The settings that replicas report to each other in their pings: their release, quota,
 * location and number of voters. They differ during a rollout. Not in the paper.
 */
public final class ReportedSettings {

	private final ReplicaState state;

	private boolean mixedReleases;

	ReportedSettings(ReplicaState state) {
		this.state = state;
	}

	void record(Ping ping) {
		Peer peer = this.state.peer(ping.header().from());
		peer.location = ping.location();
		peer.voters = ping.voters();
		peer.stateQuotaBytes = ping.stateQuotaBytes();
		peer.quotaReason = ping.quotaReason();
		if (!peer.build.equals(ping.build())) {
			peer.build = ping.build();
			String own = this.state.options().upgrades().build().release();
			this.mixedReleases = this.state.peers()
				.stream()
				.anyMatch((other) -> other.isMonitored() && !other.build.release().equals(own)
						&& other.build.newest().level() != Versions.EVERY_LEVEL);
		}
	}

	/**
	 * Return the failure domains, such as the zone, that a replica last reported.
	 */
	public String location(int memberId) {
		if (memberId != this.state.self()) {
			return this.state.peer(memberId).location;
		}
		AutopilotOptions autopilot = this.state.options().autopilot();
		return (autopilot != null) ? autopilot.location() : "";
	}

	/**
	 * Return the largest number of voters that any running replica is configured for. The
	 * replicas disagree while a rollout changes that setting. A replica that has not
	 * reported its setting counts as asking for the current size.
	 */
	public int maxVoters() {
		return this.state.knownMembership()
			.others()
			.stream()
			.map((other) -> this.state.peer(other.memberId()))
			.filter(this::mayBeRunning)
			.mapToInt((peer) -> peer.voters)
			.map((voters) -> (voters > 0) ? voters : this.state.configuration().size())
			.reduce(ownVoters(), Math::max);
	}

	/**
	 * A replica that has announced no stop counts as running until the group would
	 * replace it, so that a pause does not shrink the group.
	 */
	private boolean mayBeRunning(Peer peer) {
		peer.monitor(this.state.nowNanos());
		long silentNanos = this.state.nowNanos() - peer.aliveNanos;
		long patienceNanos = peer.lifecycle.isStopping() ? 0
				: Objects.requireNonNull(this.state.options().autopilot()).replaceAfterNanos();
		return silentNanos <= Math.max(patienceNanos,
				FailureDetector.SILENT_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos());
	}

	int ownVoters() {
		AutopilotOptions autopilot = this.state.options().autopilot();
		return (autopilot != null) ? autopilot.voters() : 0;
	}

	public Build build(int memberId) {
		return this.state.peer(memberId).build;
	}

	/**
	 * Return whether any other member is known to run a different application release.
	 */
	boolean othersRunAnotherRelease() {
		return this.mixedReleases;
	}

	/**
	 * Return the state quota of the group, which is the smallest among its members and
	 * the serving standbys that are eligible. A member that is down still counts, with
	 * the quota from its latest heartbeat, because it will have to recover the state.
	 */
	public long stateQuotaBytes() {
		return quotaBytes(memberWithSmallestQuota());
	}

	/**
	 * Return who sets the {@linkplain #stateQuotaBytes() quota of the group}, and why.
	 */
	public QuotaSource quotaSource() {
		int memberId = memberWithSmallestQuota();
		return new QuotaSource(memberId,
				(memberId == this.state.self()) ? ownQuotaReason() : this.state.peer(memberId).quotaReason);
	}

	private int memberWithSmallestQuota() {
		int smallest = this.state.self();
		for (Member member : this.state.configuration().members()) {
			if (quotaBytes(member.memberId()) < quotaBytes(smallest)) {
				smallest = member.memberId();
			}
		}
		for (Standby standby : this.state.knownMembership().servingStandbys()) {
			if (this.state.peer(standby.memberId()).lifecycle == Lifecycle.ELIGIBLE
					&& quotaBytes(standby.memberId()) < quotaBytes(smallest)) {
				smallest = standby.memberId();
			}
		}
		return smallest;
	}

	private long quotaBytes(int memberId) {
		return (memberId == this.state.self()) ? ownQuotaBytes() : this.state.peer(memberId).stateQuotaBytes;
	}

	QuotaSource.Reason ownQuotaReason() {
		return (ownQuotaBytes() < this.state.limits().stateQuotaBytes()) ? QuotaSource.Reason.VOLUME
				: this.state.limits().quotaReason();
	}

	long ownQuotaBytes() {
		return this.state.durability().limitQuota(this.state.limits().stateQuotaBytes());
	}

}
