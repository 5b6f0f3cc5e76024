package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.Status;

/**
 * Failure detector: tells which other members this one hears, and measures round-trip
 * times. Not in the paper, which leaves it to the primary's messages; but every member
 * must know whether it is in contact with a quorum.
 */
public final class FailureDetector {

	private static final long NEVER = Peer.NEVER;

	/**
	 * This replica may stand still for one without noticing.
	 */
	private static final int SILENT_TIMEOUTS = 2;

	/** For how long a member that is recovering may be busy with another member. */
	private static final int RECOVERY_TIMEOUTS = 60;

	private final ReplicaState state;

	private boolean selfStopping;

	private boolean othersRunAnother;

	private long lastPingNanos = NEVER;

	public FailureDetector(ReplicaState state) {
		this.state = state;
	}

	private Peer peer(int memberId) {
		Peer peer = this.state.peer(memberId);
		peer.monitor(this.state.nowNanos());
		return peer;
	}

	public void heard(int memberId) {
		Peer peer = peer(memberId);
		peer.heardNanos = this.state.nowNanos();
		peer.aliveNanos = this.state.nowNanos();
		peer.blankNanos = NEVER;
	}

	public void heardBlank(int memberId) {
		Peer peer = peer(memberId);
		peer.aliveNanos = this.state.nowNanos();
		peer.blankNanos = this.state.nowNanos();
		peer.heardNanos = NEVER;
		peer.pingNanos = NEVER;
		peer.stopping = false;
	}

	/**
	 * Another member lives, although it cannot be in contact: it is about to begin, or in
	 * an earlier epoch.
	 */
	public void heardAlive(int memberId) {
		peer(memberId).aliveNanos = this.state.nowNanos();
	}

	/**
	 * Whatever was heard is outdated.
	 */
	public void forget() {
		this.state.peers().stream().filter(Peer::isMonitored).forEach((peer) -> {
			peer.heardNanos = NEVER;
			peer.blankNanos = NEVER;
			peer.aliveNanos = this.state.nowNanos();
		});
	}

	/**
	 * The application of this replica is about to stop: let the others know at once.
	 */
	public void stopping() {
		this.selfStopping = true;
		this.lastPingNanos = NEVER;
	}

	/**
	 * Whether another member said last that it is about to stop.
	 */
	public boolean isStopping(int memberId) {
		return peer(memberId).stopping;
	}

	/**
	 * What another member runs, as it said last.
	 */
	public Build build(int memberId) {
		return peer(memberId).build;
	}

	/**
	 * Whether another member is in contact and has said of late what it runs. One that
	 * was started anew may run something else than before.
	 */
	public boolean isBuildKnown(int memberId) {
		return isInContact(memberId) && isRecent(peer(memberId).pingNanos, 1);
	}

	/**
	 * Whether any other member runs another release of the application, as far as known.
	 */
	boolean othersRunAnotherRelease() {
		return this.othersRunAnother;
	}

	/**
	 * Another member says what it runs, in whatever epoch it is: one that was started
	 * anew may be behind.
	 */
	public void learnBuild(Ping ping) {
		Peer peer = peer(ping.header().from());
		peer.pingNanos = this.state.nowNanos();
		peer.stopping = ping.stopping();
		peer.stateQuotaBytes = ping.stateQuotaBytes();
		if (!peer.build.equals(ping.build())) {
			peer.build = ping.build();
			String own = this.state.options().upgrades().build().release();
			this.othersRunAnother = this.state.peers()
				.stream()
				.anyMatch((other) -> other.isMonitored() && !other.build.release().equals(own));
		}
	}

	/**
	 * Return the state quota of the group: the smallest one among its members. A member
	 * that is down counts with its latest heartbeat, because it has to recover the state.
	 */
	public long stateQuotaBytes() {
		long smallest = this.state.limits().stateQuotaBytes();
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self()) {
				Peer peer = this.state.peer(member.memberId());
				smallest = Math.min(smallest, peer.stateQuotaBytes);
			}
		}
		return smallest;
	}

	public void on(Ping ping) {
		this.state.send(ping.header().from(),
				new Pong(this.state.header(), ping.sentAtNanos(), this.state.time().wallClockNanos()));
	}

	public void on(Pong pong) {
		this.state.clocks().on(pong);
		long roundTrip = this.state.time().monotonicNanos() - pong.sentAtNanos();
		if (roundTrip >= 0) {
			peer(pong.header().from()).roundTripNanos = roundTrip;
		}
	}

	public void tick() {
		boolean hasState = this.state.status() != Status.RECOVERING;
		if (hasState && (this.lastPingNanos == NEVER
				|| this.state.nowNanos() - this.lastPingNanos >= this.state.timing().heartbeatIntervalNanos())) {
			this.lastPingNanos = this.state.nowNanos();
			this.state.participants()
				.broadcastToFollowers(new Ping(this.state.header(), this.state.isNormal(), this.selfStopping,
						this.state.options().upgrades().build(), this.state.limits().stateQuotaBytes(),
						this.state.nowNanos()));
		}
	}

	/**
	 * Whether another member takes part and was heard within the view-change timeout.
	 */
	public boolean isInContact(int memberId) {
		return isRecent(peer(memberId).heardNanos, 1);
	}

	/**
	 * Whether another member is presumably recovering. It sends nothing to this replica
	 * while it fetches the state from another one.
	 */
	public boolean isRecovering(int memberId) {
		return isRecent(peer(memberId).blankNanos, RECOVERY_TIMEOUTS);
	}

	/**
	 * For how long another member has said nothing while this replica listened. Not being
	 * in contact is no sign of that: the member may have come, or this replica may have
	 * stood still, a moment ago.
	 */
	public long silentNanos(int memberId) {
		return this.state.nowNanos() - peer(memberId).aliveNanos;
	}

	/**
	 * Whether another member has said nothing for so long that it must be gone.
	 */
	public boolean isSilent(int memberId) {
		return silentNanos(memberId) > SILENT_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Members that take part and were heard within the view-change timeout, this one
	 * included if it is a member.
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
	 * Other members that said of late that they have no state.
	 */
	public List<Integer> blank() {
		List<Integer> blank = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self() && isRecent(peer(member.memberId()).blankNanos, 3)) {
				blank.add(member.memberId());
			}
		}
		return blank;
	}

	public PeerReport report(int memberId, long lag) {
		Peer peer = peer(memberId);
		long heard = Math.max(peer.heardNanos, peer.blankNanos);
		return new PeerReport(memberId, lag, peer.roundTripNanos, (heard != NEVER) ? this.state.nowNanos() - heard : -1,
				peer.stopping, this.state.clocks().aheadNanos(memberId), peer.build);
	}

	private boolean isRecent(long sinceNanos, int timeouts) {
		return sinceNanos != NEVER
				&& this.state.nowNanos() - sinceNanos <= timeouts * this.state.timing().viewChangeTimeoutNanos();
	}

}
