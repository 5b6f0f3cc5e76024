package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Sends the primary's log entries to the standbys (§7.5). No commit depends on a standby,
 * so entries are collected into large batches, which keeps the cost per command low even
 * with many standbys. An entry is sent as soon as it is committed only if the service
 * marks its command as urgent, or if a caller at that standby waits for it.
 */
final class StandbyFeed {

	private static final int BATCHES_PER_HEARTBEAT = 5;

	private static final long NONE = Long.MAX_VALUE;

	private final ReplicaState state;

	private final CommitAnnouncements announcements;

	/** The entries that have been sent to the backups, but not yet to all standbys. */
	private final List<Entry> batch = new ArrayList<>();

	/** The standbys that wait for an entry, or have been sent a part of the batch. */
	private final Map<Integer, Waiter> waiters = new TreeMap<>();

	/** The entry before the batch. */
	private Viewstamp parent = Viewstamp.ZERO;

	private long batchBytes;

	private long sentCommitNumber;

	private long sentNanos;

	StandbyFeed(ReplicaState state, CommitAnnouncements announcements) {
		this.state = state;
		this.announcements = announcements;
	}

	void clear() {
		this.batch.clear();
		this.batchBytes = 0;
		this.waiters.clear();
		this.sentNanos = this.state.nowNanos();
	}

	/**
	 * Add the entries that are about to be sent to the backups.
	 */
	void add(Viewstamp before, List<Entry> entries) {
		if (isUnused()) {
			return;
		}
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += entry.payload().length;
		}
		if (!this.batch.isEmpty() && (this.batch.size() + entries.size() > this.state.limits().maxBatch()
				|| this.batchBytes + bytes > this.state.limits().maxBatchBytes())) {
			sendToAll();
		}
		if (this.batch.isEmpty()) {
			this.parent = before;
		}
		this.batch.addAll(entries);
		this.batchBytes += bytes;
	}

	/**
	 * Record that a standby is waiting to apply an op.
	 */
	void recordWaiting(int standby, long opNumber) {
		Waiter waiter = this.waiters.computeIfAbsent(standby, (_) -> new Waiter());
		waiter.first = Math.min(waiter.first, opNumber);
		waiter.last = Math.max(waiter.last, opNumber);
	}

	/**
	 * Send the batch to all standbys if it is due, and earlier to those that are waiting.
	 */
	void flush() {
		if (isUnused()) {
			return;
		}
		if (idleNanos() <= 0) {
			sendToAll();
		}
		this.waiters.forEach((standby, waiter) -> {
			if (waiter.first <= this.announcements.acknowledgedNumber()) {
				sendTo(standby, waiter);
			}
		});
	}

	/**
	 * Return the time until the next batch or heartbeat is due.
	 */
	long idleNanos() {
		if (isUnused()) {
			return Long.MAX_VALUE;
		}
		if (!this.batch.isEmpty() && this.batch.getLast().operation() == Operation.RECONFIGURE) {
			// Send a reconfiguration at once, as standbys need it to enter the next epoch
			return 0;
		}
		boolean hasNews = !this.batch.isEmpty() || this.announcements.acknowledgedNumber() > this.sentCommitNumber;
		return hasNews
				? this.sentNanos + this.state.timing().heartbeatIntervalNanos() / BATCHES_PER_HEARTBEAT
						- this.state.nowNanos()
				: this.state.heartbeats()
					.nanosUntilDue(this.sentNanos, this.state.knownMembership()
						.membership()
						.standbys()
						.stream()
						.anyMatch((it) -> this.state.peer(it.memberId()).mayLack(this.announcements.preparedNumber())));
	}

	private boolean isUnused() {
		return this.batch.isEmpty() && this.state.knownMembership().membership().standbys().isEmpty();
	}

	private void sendToAll() {
		PeerMessage whole = messageFrom(0);
		for (Standby standby : this.state.knownMembership().membership().standbys()) {
			if (this.batch.isEmpty() && this.announcements.acknowledgedNumber() > this.sentCommitNumber) {
				this.state.peer(standby.memberId()).setCommitUnanswered(true);
			}
			Waiter waiter = this.waiters.get(standby.memberId());
			if (waiter != null) {
				sendTo(standby.memberId(), waiter);
			}
			else {
				this.state.send(standby.memberId(), whole);
			}
		}
		this.waiters.values().removeIf((waiter) -> waiter.first == NONE);
		this.waiters.values().forEach((waiter) -> waiter.sentEntries = 0);
		this.batch.clear();
		this.batchBytes = 0;
		this.sentCommitNumber = this.announcements.acknowledgedNumber();
		this.sentNanos = this.state.nowNanos();
	}

	private void sendTo(int standby, Waiter waiter) {
		this.state.send(standby, messageFrom(waiter.sentEntries));
		long committed = this.announcements.acknowledgedNumber();
		waiter.sentEntries = this.batch.size();
		waiter.first = (waiter.last > committed) ? Math.max(waiter.first, committed + 1) : NONE;
	}

	private PeerMessage messageFrom(int index) {
		long commitNumber = this.announcements.acknowledgedNumber();
		if (index == this.batch.size()) {
			return new Commit(this.state.header(), this.state.viewStart(), false, CrashVector.of(),
					this.announcements.preparedNumber(), commitNumber);
		}
		return new Prepare(this.state.header(), this.state.viewStart(), false, CrashVector.of(),
				(index > 0) ? this.batch.get(index - 1).viewstamp() : this.parent, commitNumber,
				List.copyOf(this.batch.subList(index, this.batch.size())));
	}

	/**
	 * The range of op-numbers that a standby waits for, and how much of the batch it has.
	 */
	private static final class Waiter {

		private long first = NONE;

		private long last;

		private int sentEntries;

	}

}
