package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which other members this replica is in contact with, and measures round-trip
 * times. Not in the paper, which relies on the primary's messages alone. Here, every
 * member must know whether it is in contact with a quorum.
 */
public final class FailureDetector {

	private static final long NEVER = Peer.NEVER;

	/**
	 * View-change timeouts of silence after which a member counts as down. One is too
	 * few, because this replica may be paused for that long without noticing.
	 */
	public static final int SILENT_TIMEOUTS = 2;

	/**
	 * For how many view-change timeouts a silent member is presumed to be still
	 * recovering, after it last reported having no state.
	 */
	private static final int RECOVERY_TIMEOUTS = 60;

	/** After this many entries, a ping soon tells the others that they can drop them. */
	private static final int ENTRIES_WORTH_A_PING = 64;

	/** The view-change timeouts of a wait in which an exited member counts as absent. */
	private static final int ABSENCE_TIMEOUTS = 15;

	private final ReplicaState state;

	private Lifecycle ownLifecycle = Lifecycle.ELIGIBLE;

	private StateCheck ownStateCheck = StateCheck.PASSED;

	/** When this replica last sent a ping to the standbys. */
	private long lastStandbyPingNanos = NEVER;

	private Obstacle ownObstacle = Obstacle.NONE;

	private long lastPingNanos = NEVER;

	private long pingedOpNumber;

	private long sharedWaitNanos = NEVER;

	/** When this replica, as the primary, last saw no member wait. */
	private long noWaitNanos = NEVER;

	public FailureDetector(ReplicaState state) {
		this.state = state;
	}

	private Peer peer(int memberId) {
		Peer peer = this.state.peer(memberId);
		peer.monitor(this.state.nowNanos());
		return peer;
	}

	public void recordContact(int memberId) {
		Peer peer = peer(memberId);
		peer.lastContactNanos = this.state.nowNanos();
		peer.aliveNanos = this.state.nowNanos();
		peer.noStateNanos = NEVER;
		peer.statelessNanos = NEVER;
		peer.disconnected = false;
	}

	public void recordNoState(int memberId) {
		Peer peer = peer(memberId);
		peer.aliveNanos = this.state.nowNanos();
		peer.noStateNanos = this.state.nowNanos();
		peer.lastContactNanos = NEVER;
		peer.statelessNanos = this.state.nowNanos();
		peer.pingNanos = NEVER;
		peer.lifecycle = Lifecycle.STARTING;
		peer.disconnected = false;
		peer.obstacle = Obstacle.NONE;
	}

	/**
	 * Record that another member is alive but cannot count as in contact, because it is
	 * about to start or is in an earlier epoch.
	 */
	public void recordAlive(int memberId) {
		peer(memberId).aliveNanos = this.state.nowNanos();
		peer(memberId).disconnected = false;
	}

	/**
	 * Discard all contact information as outdated.
	 */
	public void reset() {
		this.state.peers().stream().filter(Peer::isMonitored).forEach((peer) -> {
			peer.lastContactNanos = NEVER;
			peer.noStateNanos = NEVER;
			peer.aliveNanos = this.state.nowNanos();
		});
	}

	/**
	 * Record the lifecycle stage of this replica's application, and notify the others at
	 * the next tick.
	 */
	public void announce(Lifecycle lifecycle) {
		this.ownLifecycle = lifecycle;
		this.lastStandbyPingNanos = NEVER;
		this.lastPingNanos = NEVER;
	}

	/** Record whether this replica's release can read the state, for the next ping. */
	public void announce(StateCheck check) {
		this.ownStateCheck = check;
	}

	public StateCheck stateCheck(int memberId) {
		return (memberId == this.state.self()) ? this.ownStateCheck : peer(memberId).stateCheck;
	}

	public Lifecycle lifecycle(int memberId) {
		return (memberId == this.state.self()) ? this.ownLifecycle : peer(memberId).lifecycle;
	}

	/**
	 * Return the lifecycle stages of this replica and of those that reported one, by ID.
	 */
	public Map<Integer, Lifecycle> lifecycles() {
		Map<Integer, Lifecycle> reported = new HashMap<>(Map.of(this.state.self(), this.ownLifecycle));
		for (Member other : this.state.knownMembership().others()) {
			Peer peer = this.state.peer(other.memberId());
			if (peer.pingNanos != NEVER && (peer.lifecycle.isStopping()
					|| this.state.nowNanos() - peer.pingNanos < PolicyTiming.STAGE_NANOS)) {
				reported.put(other.memberId(), peer.lifecycle);
			}
		}
		return reported;
	}

	public boolean isEligible(int memberId) {
		return lifecycle(memberId) == Lifecycle.ELIGIBLE;
	}

	/**
	 * Record that the connection to another replica has closed, and that its address
	 * refuses new ones.
	 */
	public void recordRefusal(int memberId) {
		if (this.state.knownMembership().isKnown(memberId)) {
			peer(memberId).disconnected = true;
			peer(memberId).statelessNanos = this.state.nowNanos();
		}
	}

	/**
	 * Record that another replica has closed the connection on which its messages arrive.
	 */
	public void recordClose(int memberId) {
		if (this.state.knownMembership().isKnown(memberId)) {
			peer(memberId).disconnected = true;
			if (isStopping(memberId)) {
				peer(memberId).statelessNanos = this.state.nowNanos();
			}
		}
	}

	/**
	 * Return whether another replica was seen without state, or with its process gone, at
	 * or after the given time. A closed connection counts only if the replica had
	 * announced that it is stopping, because a proxy or a firewall can also close it.
	 */
	public boolean lackedStateSince(int memberId, long nanos) {
		return peer(memberId).statelessNanos != NEVER && peer(memberId).statelessNanos - nanos >= 0;
	}

	/**
	 * Return whether another member has just said that it has no state.
	 */
	public boolean isAskingForState(int memberId) {
		return isRecent(peer(memberId).noStateNanos, 1);
	}

	/**
	 * Return whether the silence of another replica probably means that its process has
	 * ended. This is no proof.
	 */
	public boolean hasProbablyExited(int memberId) {
		return peer(memberId).disconnected || isStopping(memberId);
	}

	public boolean isStopping(int memberId) {
		return lifecycle(memberId).isStopping();
	}

	/**
	 * Return for how long another replica has been about to stop, or -1 if it is not.
	 */
	public long stoppingNanos(int memberId) {
		return isStopping(memberId) ? this.state.nowNanos() - peer(memberId).stoppingNanos : -1;
	}

	/**
	 * Return for how long another replica has been in contact, in normal status and able
	 * to acknowledge entries, or -1 if it is not.
	 */
	public long stableNanos(int memberId) {
		long sinceNanos = peer(memberId).stableNanos;
		return (sinceNanos != NEVER && isBuildKnown(memberId)) ? this.state.nowNanos() - sinceNanos : -1;
	}

	/**
	 * Record why this replica does not acknowledge entries, and report a change at the
	 * next tick.
	 */
	public void obstructedBy(Obstacle obstacle) {
		if (obstacle != this.ownObstacle) {
			this.lastPingNanos = NEVER;
		}
		this.ownObstacle = obstacle;
	}

	/**
	 * Return why this replica, or another that is in contact, does not acknowledge
	 * entries.
	 */
	public Obstacle obstacleOf(int memberId) {
		if (memberId == this.state.self()) {
			return this.ownObstacle;
		}
		Peer peer = peer(memberId);
		if (!isInContact(memberId)) {
			return Obstacle.NONE;
		}
		boolean outsideView = this.state.isNormal() && statusOf(memberId) == Status.VIEW_CHANGE;
		return (peer.obstacle == Obstacle.NONE && outsideView) ? Obstacle.NO_PRIMARY : peer.obstacle;
	}

	/**
	 * Return the time since this replica, as the primary, last saw a
	 * {@linkplain #isWaitShared() shared wait}. Its stalls until then were not its own
	 * fault.
	 */
	public long nanosSinceSharedWait() {
		return (this.sharedWaitNanos != NEVER) ? this.state.nowNanos() - this.sharedWaitNanos : Long.MAX_VALUE;
	}

	/**
	 * Return whether so many members wait for a disk, memory or state, or have exited,
	 * that no primary could start a view and commit in it. A silent member is assumed to
	 * work, because this replica may be the one that is cut off.
	 */
	private boolean isWaitShared() {
		List<Member> members = this.state.configuration().members();
		if (members.stream().noneMatch((member) -> obstacleOf(member.memberId()).isWait())) {
			this.noWaitNanos = this.state.nowNanos();
			return false;
		}
		List<Integer> working = members.stream()
			.map(Member::memberId)
			.filter((id) -> !obstacleOf(id).isWait() && !isAbsent(id))
			.toList();
		Quorums quorums = this.state.quorums();
		// This replica is of no use to a view whose other members it cannot hear
		boolean hearsAny = working.stream().anyMatch((id) -> id != this.state.self() && isInContact(id));
		long usable = working.stream().filter((id) -> id != this.state.self() || hearsAny).count();
		return working.size() < quorums.size() && usable < Math.max(quorums.replication(), quorums.viewChange());
	}

	/**
	 * Return whether another member is known to have no state. An exit is believed only
	 * for a while, because the member may have returned behind a cut link.
	 */
	private boolean isAbsent(int memberId) {
		return memberId != this.state.self() && (isAskingForState(memberId)
				|| (peer(memberId).statelessNanos != NEVER && isRecent(this.noWaitNanos, ABSENCE_TIMEOUTS)));
	}

	/** Return whether a replica's process or sweeps have often stalled recently. */
	public boolean isStalling(int memberId) {
		long now = this.state.nowNanos();
		return (memberId != this.state.self()) ? peer(memberId).stalling
				: this.state.stalls().isStalling(now) || this.state.memory().sweepWaits().isStalling(now);
	}

	/**
	 * Return whether another member is in contact and recently reported its build. A
	 * restarted member may run a different build than before.
	 */
	public boolean isBuildKnown(int memberId) {
		return isInContact(memberId) && isRecent(peer(memberId).pingNanos, 1);
	}

	/**
	 * Record the build reported in a ping from any epoch. A restarted member may still be
	 * in an earlier epoch.
	 */
	public void recordPing(Ping ping) {
		Peer peer = peer(ping.header().from());
		if (peer.pingNanos == NEVER && this.ownLifecycle.isStopping() && this.state.isNormal()) {
			// A new replica can fetch the state before the next ping is due. It must know
			// of the stop by then, or it cannot tell this process's exit from a partition
			this.state.send(ping.header().from(), ping());
		}
		if (!ping.normal() || ping.obstacle() != Obstacle.NONE) {
			peer.stableNanos = NEVER;
		}
		else if (peer.stableNanos == NEVER || !isRecent(peer.pingNanos, 1)) {
			peer.stableNanos = this.state.nowNanos();
		}
		if (ping.lifecycle().isStopping() && !peer.lifecycle.isStopping()) {
			peer.stoppingNanos = this.state.nowNanos();
		}
		if (ping.lifecycle() != peer.lifecycle || ping.obstacle() != peer.obstacle) {
			this.state.heartbeats().onChange();
		}

		peer.pingNanos = this.state.nowNanos();
		peer.lifecycle = ping.lifecycle();
		peer.stateCheck = ping.stateCheck();
		peer.obstacle = ping.obstacle();
		peer.stalling = ping.stalling();
		peer.normalView = ping.normal() ? ping.header().view() : -1;
		this.state.witnesses().record(ping.header().from(), ping.holdings());
		this.state.reported().record(ping);
	}

	public void on(Ping ping) {
		if (mustRecover()) {
			return;
		}
		if (ping.header().from() == this.state.primary()) {
			this.state.heartbeats().onPingOfPrimary();
		}
		this.state.send(ping.header().from(),
				new Pong(this.state.header(), ping.sentAtNanos(), this.state.time().wallClockNanos(),
						this.state.time().monotonicNanos(), this.state.clocks().followedNanos()));
	}

	public void on(Pong pong) {
		this.state.clocks().on(pong);
		long roundTrip = this.state.time().monotonicNanos() - pong.sentAtNanos();
		if (roundTrip >= 0) {
			peer(pong.header().from()).roundTripNanos = roundTrip;
		}
	}

	public void tick() {
		if (this.state.isPrimary() && isWaitShared()) {
			this.sharedWaitNanos = this.state.nowNanos();
		}
		this.state.heartbeats().tick(isHealthy());
		boolean hasState = this.state.status() != Status.RECOVERING;
		if (hasState && !mustRecover() && (this.lastPingNanos == NEVER || nanosUntilPing() <= 0)) {
			this.lastPingNanos = this.state.nowNanos();
			this.pingedOpNumber = this.state.log().opNumber();
			send(ping());
		}
	}

	private Ping ping() {
		ReportedSettings settings = this.state.reported();
		long quotaBytes = this.state.kind().keepsState() ? settings.ownQuotaBytes() : Long.MAX_VALUE;
		return new Ping(this.state.header(), this.state.isNormal(), this.ownLifecycle, this.ownStateCheck,
				settings.location(this.state.self()), settings.ownVoters(), this.ownObstacle,
				isStalling(this.state.self()), this.state.options().upgrades().build(), quotaBytes,
				settings.ownQuotaReason(), this.state.nowNanos(), this.state.witnesses().own(), null);
	}

	private long nanosUntilPing() {
		return this.state.heartbeats()
			.nanosUntilDue(this.lastPingNanos,
					this.state.log().opNumber() - this.pingedOpNumber >= ENTRIES_WORTH_A_PING);
	}

	/**
	 * Return whether the group has been healthy and unchanged for a view-change timeout.
	 */
	public boolean isSteady() {
		return this.state.heartbeats().isSteady() && isHealthy();
	}

	private boolean isHealthy() {
		if (!this.state.isNormal() || this.ownObstacle != Obstacle.NONE || this.ownLifecycle.isStopping()) {
			return false;
		}
		for (Member member : this.state.configuration().members()) {
			int id = member.memberId();
			if (id != this.state.self() && !followsView(id)) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Return whether this replica is a member whose incarnation the epoch does not list.
	 * It then sends no pings, because the others would count it for their quorum.
	 */
	private boolean mustRecover() {
		return this.state.isOutsideEpoch() && this.state.isMember();
	}

	/**
	 * Send a ping. Standbys can be many and do not depend on each other, so they exchange
	 * only enough pings to stay in contact.
	 */
	private void send(Ping ping) {
		if (this.state.isStandby() && this.lastStandbyPingNanos != NEVER && this.state.nowNanos()
				- this.lastStandbyPingNanos < this.state.timing().viewChangeTimeoutNanos() / 2) {
			this.state.knownMembership().broadcast(ping);
		}
		else {
			this.lastStandbyPingNanos = this.state.nowNanos();
			this.state.knownMembership().broadcastToFollowers(ping);
		}
	}

	/**
	 * Return the time until the next ping is due, or a member goes out of contact.
	 */
	public long idleNanos() {
		if (this.lastPingNanos == NEVER || reachable() < this.state.quorums().majority()) {
			return 0;
		}
		long dueNanos = nanosUntilPing();
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self() && isInContact(member.memberId())) {
				dueNanos = Math.min(dueNanos, peer(member.memberId()).lastContactNanos
						+ this.state.timing().viewChangeTimeoutNanos() - this.state.nowNanos());
			}
		}
		return dueNanos;
	}

	/**
	 * Return whether another member is participating and has sent a message within the
	 * view-change timeout.
	 */
	public boolean isInContact(int memberId) {
		return isRecent(peer(memberId).lastContactNanos, 1);
	}

	/**
	 * Return whether another member is presumably recovering. A recovering member sends
	 * nothing to this replica while it fetches the state from another one.
	 */
	public boolean isRecovering(int memberId) {
		return isRecent(peer(memberId).noStateNanos, RECOVERY_TIMEOUTS);
	}

	/**
	 * Return how long another member has been silent while this replica was listening. A
	 * lack of contact does not imply silence, because the member may have just joined or
	 * this replica may have just been paused.
	 */
	public long silentNanos(int memberId) {
		return this.state.nowNanos() - peer(memberId).aliveNanos;
	}

	/**
	 * Return whether another member has been silent for long enough to be considered
	 * down.
	 */
	public boolean isSilent(int memberId) {
		return silentNanos(memberId) > SILENT_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Return the number of participating members that sent a message within the
	 * view-change timeout, including this replica if it is a member.
	 */
	public int reachable() {
		int reachable = this.state.isMember() ? 1 : 0;
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self() && isInContact(member.memberId())) {
				reachable++;
			}
		}
		return reachable;
	}

	/**
	 * Return whether the other members could start a view and commit without this
	 * replica. Only members that follow the current view count, because a former primary
	 * still appears to be in contact for a while after its loop has blocked.
	 */
	public boolean canFailOver() {
		int following = 0;
		boolean hasSuccessor = false;
		for (Member member : this.state.configuration().members()) {
			int id = member.memberId();
			if (id != this.state.self() && followsView(id) && peer(id).obstacle == Obstacle.NONE) {
				following++;
				hasSuccessor = hasSuccessor || !this.state.witnesses().kindOf(id).isWitness();
			}
		}
		return hasSuccessor && following >= this.state.quorums().viewChange();
	}

	private boolean followsView(int memberId) {
		return isInContact(memberId) && peer(memberId).normalView == this.state.view() && !hasProbablyExited(memberId);
	}

	/**
	 * Return how the members in contact compare with the quorums.
	 */
	public QuorumReport quorum() {
		boolean primaryInContact = this.state.isNormal()
				&& (this.state.isPrimary() || isInContact(this.state.primary()));
		return new QuorumReport(this.state.quorums().replication(), this.state.quorums().viewChange(), reachable(),
				primaryInContact, this.ownObstacle);
	}

	/**
	 * Return the replicas that have recently sent a ping, and whose admission to the
	 * group is not in this replica's log.
	 */
	public List<Integer> admittedLater() {
		int firstUnknown = this.state.knownMembership().membership().nextMemberId();
		return this.state.peerIds()
			.stream()
			.filter((id) -> id >= firstUnknown && !this.state.knownMembership().isKnown(id)
					&& isRecent(this.state.peer(id).pingNanos, SILENT_TIMEOUTS))
			.sorted()
			.toList();
	}

	/**
	 * Return the other members that recently reported having no state.
	 */
	public List<Integer> blank() {
		List<Integer> blank = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self() && isRecent(peer(member.memberId()).noStateNanos, 3)) {
				blank.add(member.memberId());
			}
		}
		return blank;
	}

	public PeerReport report(int memberId, long lag) {
		Peer peer = peer(memberId);
		long lastMessageNanos = Math.max(peer.lastContactNanos, peer.noStateNanos);
		Status status = statusOf(memberId);

		return new PeerReport(memberId, lag, peer.roundTripNanos,
				(lastMessageNanos != NEVER) ? this.state.nowNanos() - lastMessageNanos : -1,
				peer.lifecycle.isStopping(), peer.build, status,
				(status == Status.NORMAL) ? roleOf(memberId) : Role.NONE, obstacleOf(memberId), health(memberId),
				peer.stateCheck);
	}

	public MemberHealth health(int memberId) {
		// Even an up-to-date backup may be maxRequestsInFlight entries behind
		boolean lagging = this.state.isPrimary() && this.state.log().opNumber()
				- peer(memberId).acknowledged() > this.state.limits().maxRequestsInFlight();
		return MemberHealth.of(statusOf(memberId), obstacleOf(memberId), lagging);
	}

	private Role roleOf(int memberId) {
		if (this.state.witnesses().kindOf(memberId).isWitness()) {
			return Role.WITNESS;
		}
		return (this.state.configuration().primary(peer(memberId).normalView) == memberId) ? Role.PRIMARY : Role.BACKUP;
	}

	private @Nullable Status statusOf(int memberId) {
		Peer peer = peer(memberId);
		if (!isInContact(memberId)) {
			return isRecovering(memberId) ? Status.RECOVERING : null;
		}
		// A member that has never pinged is still recovering, because members start to
		// ping as soon as they have state
		if (peer.pingNanos == NEVER) {
			return Status.RECOVERING;
		}
		if (peer.normalView >= 0) {
			return Status.NORMAL;
		}
		return (this.state.status() == Status.TRANSITIONING) ? Status.TRANSITIONING : Status.VIEW_CHANGE;
	}

	private boolean isRecent(long sinceNanos, int timeouts) {
		return sinceNanos != NEVER
				&& this.state.nowNanos() - sinceNanos <= timeouts * this.state.timing().viewChangeTimeoutNanos();
	}

}
