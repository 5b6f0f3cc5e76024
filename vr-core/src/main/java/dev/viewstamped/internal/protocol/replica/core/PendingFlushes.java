package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.Network;

/**
 * Queue of pending disk flushes and the outgoing messages that wait for them. Messages to
 * the same member stay in order. The queue is bounded however long the disk hangs:
 * flushes are merged, and messages of later views replace those of earlier ones.
 */
final class PendingFlushes {

	static final int MAX_FLUSHES = 1024;

	private static final int ENTRY_BYTES = 128;

	private final ReplicaState state;

	private final Network network;

	private final Deque<Flush> flushes = new ArrayDeque<>();

	/** The next flush, which has not been requested yet. */
	private Flush next = new Flush();

	/** Messages that wait until the view is durable. */
	private final List<Held> waitingForView = new ArrayList<>();

	/** When the disk last completed a flush, or went from idle to busy. */
	private long progressNanos;

	/** The size of the entries that are not on disk yet. */
	private long waitingBytes;

	PendingFlushes(ReplicaState state, Network network) {
		this.state = state;
		this.network = network;
	}

	void appended(Entry entry) {
		long bytes = (long) ENTRY_BYTES + entry.payload().length;
		this.next.bytes += bytes;
		this.waitingBytes += bytes;
	}

	/**
	 * Return whether a pending flush replaces the whole state with a checkpoint.
	 */
	boolean hasWholeState() {
		for (Flush flush : this.flushes) {
			if (flush.wholeState) {
				return true;
			}
		}
		return false;
	}

	long waitingBytes() {
		return this.waitingBytes;
	}

	/**
	 * Record that the log was replaced. Pending flushes of the old log do not make the
	 * new log durable.
	 */
	void replaced(boolean wholeState) {
		this.flushes.forEach((flush) -> flush.opNumber = 0);
		this.next.wholeState |= wholeState;
	}

	/**
	 * Hold a message until all submitted writes are durable.
	 * @param unflushed whether any write was submitted since the last flush
	 */
	void hold(int memberId, PeerMessage message, boolean unflushed) {
		Flush last = unflushed ? this.next : this.flushes.peekLast();
		if (last != null) {
			hold(last.messages, memberId, message);
		}
		else {
			this.network.send(memberId, message);
		}
	}

	void untilViewStored(int memberId, PeerMessage message) {
		hold(this.waitingForView, memberId, message);
	}

	private static void hold(List<Held> messages, int memberId, PeerMessage message) {
		Held added = new Held(memberId, message);
		if (!(message instanceof Prepare)) {
			messages.removeIf((held) -> held.isSuperseded(added) || held.isOfViewBefore(added));
		}
		messages.add(added);
	}

	/**
	 * Record that a flush was requested.
	 * @param sequence the sequence number of the flush
	 * @param opNumber the last op-number in the log
	 */
	void flushed(long sequence, long opNumber) {
		if (this.flushes.isEmpty()) {
			this.progressNanos = this.state.nowNanos();
		}
		this.next.requestedNanos = this.state.nowNanos();
		if (this.flushes.size() == MAX_FLUSHES) {
			this.next = this.flushes.removeLast().including(this.next);
		}
		this.next.sequence = sequence;
		this.next.opNumber = opNumber;
		this.flushes.add(this.next);
		this.next = new Flush();
	}

	/**
	 * Complete flushes and send the messages that were waiting for them.
	 * @param sequence the sequence number of the last completed flush
	 * @return the op-number up to which these flushes made the log durable
	 */
	long stored(long sequence) {
		long opNumber = 0;
		List<Held> due = new ArrayList<>();
		while (!this.flushes.isEmpty() && this.flushes.getFirst().sequence <= sequence) {
			Flush flush = this.flushes.remove();
			this.waitingBytes -= flush.bytes;
			opNumber = Math.max(opNumber, flush.opNumber);
			due.addAll(flush.messages);
			this.progressNanos = this.state.nowNanos();
		}
		for (int i = 0; i < due.size(); i++) {
			if (!isObsolete(due.get(i), due.subList(i + 1, due.size()))) {
				due.get(i).send(this.network);
			}
		}
		return opNumber;
	}

	/**
	 * Return whether an acknowledgement can be dropped, because the next one that is due
	 * supersedes it or because the replica has left its view.
	 */
	private boolean isObsolete(Held held, List<Held> after) {
		return held.message() instanceof PrepareOk prepareOk
				&& (prepareOk.header().view() != this.state.view() || prepareOk.header().epoch() != this.state.epoch()
						|| (!after.isEmpty() && held.isSuperseded(after.getFirst())));
	}

	void viewStored() {
		this.waitingForView.forEach((held) -> held.send(this.network));
		this.waitingForView.clear();
	}

	/**
	 * Restart the stall timer. The replica was paused, so it may not have received the
	 * disk's latest notifications yet.
	 */
	void restart() {
		this.progressNanos = this.state.nowNanos();
	}

	long stalledNanos() {
		boolean monitored = !this.flushes.isEmpty() && !hasWholeState();
		return monitored ? this.state.nowNanos() - this.progressNanos : 0;
	}

	/**
	 * Return how long the oldest pending flush has been waiting.
	 */
	long waitedNanos() {
		return this.flushes.isEmpty() ? 0 : this.state.nowNanos() - this.flushes.getFirst().requestedNanos;
	}

	private static final class Flush {

		private long sequence;

		private long requestedNanos;

		/** The last op-number in the log, or 0 if the log has since been replaced. */
		private long opNumber;

		private long bytes;

		private boolean wholeState;

		private final List<Held> messages = new ArrayList<>();

		Flush including(Flush later) {
			this.bytes += later.bytes;
			this.wholeState |= later.wholeState;
			later.messages.forEach((held) -> hold(this.messages, held.memberId(), held.message()));
			return this;
		}

	}

	private record Held(int memberId, PeerMessage message) {

		boolean isSuperseded(Held other) {
			return this.memberId == other.memberId && this.message.getClass() == other.message.getClass()
					&& this.message.header().view() == other.message.header().view()
					&& this.message.header().epoch() == other.message.header().epoch();
		}

		boolean isOfViewBefore(Held other) {
			Header own = this.message.header();
			Header later = other.message.header();
			return this.memberId == other.memberId && own.epoch() == later.epoch() && own.view() < later.view();
		}

		void send(Network network) {
			network.send(this.memberId, this.message);
		}

	}

}
