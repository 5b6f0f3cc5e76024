package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Network;

/**
 * Queue of unfinished disk flushes and the outgoing messages that wait for them, with a
 * watchdog that stops the replica if the disk hangs. Messages to a member keep their
 * order.
 * <p>
 * A disk that fails says so; one that hangs says nothing, and what waits for it would
 * become more and more: then the replica stops. A whole state that is written in place of
 * another one may take as long as it takes.
 */
final class PendingFlushes {

	static final long MAX_WAITING_BYTES = 256L << 20;

	private static final long MIN_LIMIT_NANOS = 30_000_000_000L;

	private static final int LIMIT_TIMEOUTS = 10;

	private static final int ENTRY_BYTES = 128;

	private final ReplicaState state;

	private final Network network;

	private final long limitNanos;

	private final Deque<Flush> flushes = new ArrayDeque<>();

	/** The flush that is yet to be made. */
	private Flush next = new Flush();

	/** Messages that wait until the view is durable. */
	private final List<Held> waitingForView = new ArrayList<>();

	/** When the disk was done with something last, or was given something to do. */
	private long progressNanos;

	PendingFlushes(ReplicaState state, Network network) {
		this.state = state;
		this.network = network;
		this.limitNanos = Math.max(MIN_LIMIT_NANOS, LIMIT_TIMEOUTS * state.timing().viewChangeTimeoutNanos());
	}

	void appended(Entry entry) {
		this.next.bytes += ENTRY_BYTES + entry.payload().length;
	}

	/**
	 * The log was replaced: what was flushed of the one before says nothing of this one.
	 */
	void replaced(boolean wholeState) {
		this.flushes.forEach((flush) -> flush.opNumber = 0);
		this.next.wholeState |= wholeState;
	}

	/**
	 * Hold a message until all that was handed over is stored.
	 * @param unflushed whether some of that is not flushed yet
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

	/**
	 * Hold a message until the view is durable.
	 */
	void untilViewStored(int memberId, PeerMessage message) {
		hold(this.waitingForView, memberId, message);
	}

	private static void hold(List<Held> messages, int memberId, PeerMessage message) {
		Held added = new Held(memberId, message);
		if (!(message instanceof Prepare)) {
			messages.removeIf((held) -> held.isSuperseded(added));
		}
		messages.add(added);
	}

	/**
	 * A flush is made.
	 * @param sequence its number
	 * @param opNumber the log's end
	 */
	void flushed(long sequence, long opNumber) {
		if (this.flushes.isEmpty()) {
			this.progressNanos = this.state.nowNanos();
		}
		this.next.sequence = sequence;
		this.next.opNumber = opNumber;
		this.flushes.add(this.next);
		this.next = new Flush();
	}

	/**
	 * Flushes are stored: send what waits for no more.
	 * @param sequence the number of the last one
	 * @return op-number up to which the log is known to be stored by them
	 */
	long stored(long sequence) {
		long opNumber = 0;
		List<Held> due = new ArrayList<>();
		while (!this.flushes.isEmpty() && this.flushes.getFirst().sequence <= sequence) {
			Flush flush = this.flushes.remove();
			opNumber = Math.max(opNumber, flush.opNumber);
			due.addAll(flush.messages);
			this.progressNanos = this.state.nowNanos();
		}
		for (int i = 0; i < due.size(); i++) {
			if (!isUseless(due.get(i), due.subList(i + 1, due.size()))) {
				due.get(i).send(this.network);
			}
		}
		return opNumber;
	}

	/**
	 * Of acknowledgements that become due together the last one says it all, and nobody
	 * waits for those of a view that was left.
	 */
	private boolean isUseless(Held held, List<Held> after) {
		return held.message() instanceof PrepareOk prepareOk
				&& (prepareOk.header().view() != this.state.view() || prepareOk.header().epoch() != this.state.epoch()
						|| (!after.isEmpty() && held.isSuperseded(after.get(0))));
	}

	void viewStored() {
		this.waitingForView.forEach((held) -> held.send(this.network));
		this.waitingForView.clear();
	}

	/**
	 * Count the time from now on as if the disk had just done something: the replica did
	 * not run, and has not heard of it.
	 */
	void restart() {
		this.progressNanos = this.state.nowNanos();
	}

	/**
	 * How long the disk has had something to do and has done nothing.
	 */
	long stalledNanos() {
		boolean isWaitedFor = !this.flushes.isEmpty() && this.flushes.stream().noneMatch((flush) -> flush.wholeState);
		return isWaitedFor ? this.state.nowNanos() - this.progressNanos : 0;
	}

	/**
	 * Stop the replica if it cannot go on waiting.
	 */
	void tick() {
		long stalledNanos = stalledNanos();
		long waitingBytes = this.flushes.stream().mapToLong((flush) -> flush.bytes).sum();
		if (stalledNanos > this.limitNanos || waitingBytes > MAX_WAITING_BYTES) {
			this.state.stop(new Condition.DiskTooSlow(stalledNanos, waitingBytes));
		}
	}

	/**
	 * What is flushed at once.
	 */
	private static final class Flush {

		private long sequence;

		/** The log's end; 0 if another log has taken its place. */
		private long opNumber;

		private long bytes;

		private boolean wholeState;

		private final List<Held> messages = new ArrayList<>();

	}

	/**
	 * A message that waits.
	 */
	private record Held(int memberId, PeerMessage message) {

		boolean isSuperseded(Held other) {
			return this.memberId == other.memberId && this.message.getClass() == other.message.getClass()
					&& this.message.header().view() == other.message.header().view()
					&& this.message.header().epoch() == other.message.header().epoch();
		}

		void send(Network network) {
			network.send(this.memberId, this.message);
		}

	}

}
