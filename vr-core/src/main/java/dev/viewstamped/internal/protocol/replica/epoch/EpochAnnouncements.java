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
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Sends STARTEPOCH and EPOCHSTARTED after a reconfiguration (§7.1, §7.2), and repeats the
 * announcement to replicas that are still in an earlier epoch.
 */
final class EpochAnnouncements {

	private final ReplicaState state;

	/**
	 * The history of the log up to the start of the current epoch. This is {@code null}
	 * in the first epoch, and in an incarnation that joined the epoch after it started.
	 */
	private @Nullable History startHistory;

	private long repeatedNanos;

	EpochAnnouncements(ReplicaState state) {
		this.state = state;
		this.repeatedNanos = state.nowNanos();
	}

	/**
	 * Record that this replica has entered a new epoch.
	 * @param history the history of the log up to the start of the epoch
	 */
	void entered(History history) {
		this.startHistory = history;
		this.state.peers().forEach((peer) -> peer.announcedAt(Peer.NEVER));
		this.repeatedNanos = this.state.nowNanos();
	}

	/**
	 * Notify all replicas that are not known to be in the current epoch.
	 */
	void announce() {
		for (Member other : this.state.knownMembership().others()) {
			if (!isKnownIn(other.memberId())) {
				announceTo(other.memberId());
			}
		}
	}

	/**
	 * Notify a replica that is in an earlier epoch, unless it was notified very recently.
	 */
	void announceTo(int memberId) {
		History history = startHistory();
		Peer peer = this.state.peer(memberId);
		long pauseNanos = this.state.timing().heartbeatIntervalNanos() / 2;
		if (history != null && !isUnconfirmedSuccessor() && memberId != this.state.self()
				&& this.state.status() != Status.RECOVERING && (peer.announcedNanos() == Peer.NEVER
						|| this.state.nowNanos() - peer.announcedNanos() >= pauseNanos)) {
			peer.announcedAt(this.state.nowNanos());
			this.state.send(memberId,
					new StartEpoch(this.state.header(), this.state.knownMembership().membership(), history));
		}
	}

	/**
	 * Return whether this group came from a forced recovery that is not durable yet. Its
	 * epoch must not be announced until then: that stops the old group's replicas,
	 * although a crash could still undo the recovery.
	 */
	private boolean isUnconfirmedSuccessor() {
		return this.state.epoch() > 0 && this.state.knownMembership().membership().oldConfiguration() == null
				&& !this.state.knownMembership().membership().ancestry().groupIds().isEmpty()
				&& !this.state.knownMembership().isChecked();
	}

	/**
	 * Return the log's history up to the start of the epoch, as STARTEPOCH needs it.
	 * After a restart it is derived from the log, because this may be the only replica
	 * that can tell a lagging member about the epoch.
	 */
	private @Nullable History startHistory() {
		if (this.startHistory != null || this.state.epoch() == 0) {
			return this.startHistory;
		}
		Viewstamp start = this.state.knownMembership().membership().epochStart();
		History known = this.state.log().history();
		return known.contains(start) ? known.upTo(start.opNumber()).latest(LogBase.MAX_RUNS)
				: new History(start, List.of());
	}

	/**
	 * Repeat the announcement to replicas that need it and may have missed it.
	 * @param waits whether this replica is waiting for members to start the epoch
	 * @param started the members that are known to have started the epoch
	 * @param checked whether CHECKEPOCH has been applied
	 */
	void repeat(boolean waits, Set<Integer> started, boolean checked) {
		if (this.state.nowNanos() - this.repeatedNanos < 2 * this.state.timing().heartbeatIntervalNanos()) {
			return;
		}
		this.repeatedNanos = this.state.nowNanos();
		for (Member other : this.state.knownMembership().others()) {
			int id = other.memberId();
			boolean awaitsResponse = waits && this.state.status() == Status.TRANSITIONING && this.state.isMember(id)
					&& (!started.contains(id) || !checked);
			boolean lags = !waits && !isKnownIn(id) && (!checked || !this.state.knownMembership().isReplaced(id));
			if (awaitsResponse || lags) {
				announceTo(id);
			}
		}
	}

	/**
	 * Notify the replaced replicas that this member has started the epoch.
	 */
	void notifyReplaced(boolean checked) {
		Configuration old = this.state.knownMembership().membership().oldConfiguration();
		if (old != null) {
			for (Member member : old.members()) {
				if (!this.state.isMember(member.memberId())) {
					confirmTo(member.memberId(), checked);
				}
			}
		}
	}

	/**
	 * Send EPOCHSTARTED to a replica. A log-only witness does not send it to a removed
	 * replica. That replica would take it as proof that the witness has the state, and
	 * could shut down while it holds entries that the new members still lack.
	 */
	void confirmTo(int memberId, boolean checked) {
		if (this.state.kind().keepsState() || this.state.isMember(memberId)) {
			this.state.send(memberId, new EpochStarted(this.state.header(), checked));
		}
	}

	private boolean isKnownIn(int memberId) {
		return this.state.peer(memberId).epoch() >= this.state.epoch();
	}

}
