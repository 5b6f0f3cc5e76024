package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.List;
import java.util.Set;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.jspecify.annotations.Nullable;

/**
 * Sends STARTEPOCH and EPOCHSTARTED after a reconfiguration (§7.1, §7.2), repeating the
 * news to replicas that are still in an earlier epoch.
 */
final class EpochAnnouncements {

	private final ReplicaState state;

	/**
	 * The log up to the begin of the epoch in force; {@code null} in the first one, and
	 * in a life that came into the epoch later.
	 */
	private @Nullable History begin;

	private long repeatedNanos;

	EpochAnnouncements(ReplicaState state) {
		this.state = state;
		this.repeatedNanos = state.nowNanos();
	}

	/**
	 * The replica is in another epoch.
	 * @param history the log up to its begin
	 */
	void entered(History history) {
		this.begin = history;
		this.state.peers().forEach((peer) -> peer.announcedAt(Peer.NEVER));
		this.repeatedNanos = this.state.nowNanos();
	}

	/**
	 * Tell all who are not known to be in the epoch.
	 */
	void announce() {
		for (Member other : this.state.participants().others()) {
			if (!isKnownIn(other.memberId())) {
				tell(other.memberId());
			}
		}
	}

	/**
	 * Tell a replica that turned out to be in an earlier epoch, unless it was told just
	 * now.
	 */
	void tell(int memberId) {
		History history = begin();
		Peer peer = this.state.peer(memberId);
		long pauseNanos = this.state.timing().heartbeatIntervalNanos() / 2;
		if (history != null && memberId != this.state.self() && this.state.status() != Status.RECOVERING
				&& (peer.announcedNanos() == Peer.NEVER
						|| this.state.nowNanos() - peer.announcedNanos() >= pauseNanos)) {
			peer.announcedAt(this.state.nowNanos());
			this.state.send(memberId,
					new StartEpoch(this.state.header(), this.state.participants().membership(), history));
		}
	}

	/**
	 * Any life in the epoch may be the only one that a member from before it finds.
	 */
	private @Nullable History begin() {
		if (this.begin != null || this.state.epoch() == 0) {
			return this.begin;
		}
		Viewstamp start = this.state.participants().membership().epochStart();
		History known = this.state.log().history();
		return known.contains(start) ? known.upTo(start.opNumber()).latest(LogBase.MAX_RUNS)
				: new History(start, List.of());
	}

	/**
	 * Tell those again who have to know and may not.
	 * @param waits whether this replica waits for members to begin the epoch
	 * @param started members that are known to have begun it
	 * @param checked whether the epoch is checked
	 */
	void repeat(boolean waits, Set<Integer> started, boolean checked) {
		if (this.state.nowNanos() - this.repeatedNanos < 2 * this.state.timing().heartbeatIntervalNanos()) {
			return;
		}
		this.repeatedNanos = this.state.nowNanos();
		for (Member other : this.state.participants().others()) {
			int id = other.memberId();
			boolean answers = waits && this.state.status() == Status.TRANSITIONING && this.state.isMember(id)
					&& (!started.contains(id) || !checked);
			boolean lags = !waits && !isKnownIn(id) && (!checked || !this.state.participants().isReplaced(id));
			if (answers || lags) {
				tell(id);
			}
		}
	}

	/**
	 * Tell those who were replaced that this member has begun the epoch.
	 */
	void sayStartedToReplaced(boolean checked) {
		Configuration old = this.state.participants().membership().oldConfiguration();
		if (old != null) {
			for (Member member : old.members()) {
				if (!this.state.isMember(member.memberId())) {
					this.state.send(member.memberId(), new EpochStarted(this.state.header(), checked));
				}
			}
		}
	}

	private boolean isKnownIn(int memberId) {
		return this.state.peer(memberId).epoch() >= this.state.epoch();
	}

}
