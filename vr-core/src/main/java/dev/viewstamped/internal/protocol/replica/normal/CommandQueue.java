package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.ToIntFunction;

import dev.viewstamped.internal.protocol.message.Refused.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for the primary, which executes one command at a time. Not in
 * the paper.
 * <p>
 * A short queue is served in the order of arrival. In a longer one, each kind of command
 * has a lane, and the lanes get equal shares of the primary's time (Golestani's
 * self-clocked fair queueing). A slow or frequent kind thus delays only itself.
 * <p>
 * A request is shed as soon as it is unlikely to finish before its caller gives up. The
 * queue holds only the latest transmission of a request and refuses the earlier ones, so
 * that the client can tell that a shed command will never be executed.
 */
final class CommandQueue {

	/** For how long a request may wait before others can overtake it. */
	private static final long IN_ORDER_NANOS = 100_000_000;

	/**
	 * By how much all lanes together may exceed their shares before they are overtaken.
	 */
	private static final long TOLERANCE_NANOS = 20_000_000;

	/**
	 * The longest time that is kept for committing a command and delivering its reply.
	 */
	private static final long MAX_REPLY_NANOS = 100_000_000;

	private static final int REPLY_DIVISOR = 8;

	private static final long REVIEW_NANOS = 100_000_000;

	/** The capacity with the reserve for short lanes, as a multiple of the limits. */
	private static final double WITH_RESERVE = 1.25;

	/** The fraction of the limits below which a lane is short. */
	private static final double SHORT_LANE = 1.0 / 16;

	private final int maxRequests;

	private final long maxBytes;

	private final ToIntFunction<String> parked;

	private final Map<String, Lane> lanes = new HashMap<>();

	private final List<Lane> active = new ArrayList<>();

	private final Map<Object, Slot> slots = new HashMap<>();

	private long bytes;

	private long arrivals;

	/** How much time the lane of the latest command had used before it. */
	private long virtualNanos;

	/** When the running command is expected to end. */
	private long busyUntilNanos;

	private long reviewNanos;

	/**
	 * Create an empty queue.
	 * @param parked returns how many commands of a kind have had their turn, but will
	 * return to be executed
	 */
	CommandQueue(int maxRequests, long maxBytes, ToIntFunction<String> parked, long now) {
		this.maxRequests = maxRequests;
		this.maxBytes = maxBytes;
		this.parked = parked;
		this.busyUntilNanos = now;
		this.reviewNanos = now;
	}

	boolean isEmpty() {
		return this.slots.isEmpty();
	}

	int size() {
		return this.slots.size();
	}

	long bytes() {
		return this.bytes;
	}

	boolean contains(Object key) {
		return this.slots.containsKey(key);
	}

	/**
	 * Return how long the oldest request has waited.
	 */
	long delayNanos(long now) {
		long oldestNanos = now;
		for (Lane lane : this.active) {
			Slot waiting = lane.waiting.peek();
			oldestNanos = earlier(oldestNanos, ((waiting != null) ? waiting : lane.head()).sinceNanos);
		}
		return now - oldestNanos;
	}

	/**
	 * Queue a request.
	 * @return the reason for refusing this transmission, or {@code null}
	 */
	@Nullable Reason add(QueuedRequest request, long now) {
		Slot known = this.slots.get(request.key());
		if (known != null) {
			return known.replace(request);
		}
		Lane lane = lane(request.kind());
		lane.cost.expire(now);
		long timeoutNanos = request.timeoutNanos();
		Slot slot = new Slot(request, this.arrivals++, timeoutNanos,
				now + timeoutNanos - Math.min(timeoutNanos / REPLY_DIVISOR, MAX_REPLY_NANOS), now);
		if (isFull(lane, slot)) {
			return Reason.BUSY;
		}
		if (lane.size() == 0 && this.parked.applyAsInt(lane.kind) == 0) {
			lane.endBacklog();
		}
		// A backlog that has overflowed is no burst. Keeping it at half of the timeout
		// leaves time for slow commits and networks, and frees the callers' threads
		int factor = (slot.timeoutNanos <= 2 * lane.shedTimeoutNanos) ? 2 : 1;
		if (slot.isLate(lane.cost, factor * finishesInNanos(lane, lane.waiting.size(), now), now)) {
			lane.shed(slot);
			return Reason.OVERLOADED;
		}
		enter(lane, lane.waiting, slot);
		scheduleReview(lane, slot);
		return null;
	}

	/**
	 * Put a request that was parked at the front of its lane. It is not shed, because
	 * others may wait for its locks.
	 * @param lateNanos when it must give up, which orders it among the other such
	 * requests
	 */
	void resume(QueuedRequest request, long lateNanos, long now) {
		Lane lane = lane(request.kind());
		enter(lane, lane.resumed, new Slot(request, Long.MIN_VALUE + this.arrivals++, 0, lateNanos, now));
	}

	private Lane lane(String kind) {
		return this.lanes.computeIfAbsent(kind, Lane::new);
	}

	private boolean isFull(Lane lane, Slot slot) {
		double used = fraction(size() + 1, this.bytes + slot.request.bytes());
		boolean mayUseReserve = !slot.isSheddable()
				|| fraction(lane.size(), lane.bytes + slot.request.bytes()) < SHORT_LANE;
		return used > (mayUseReserve ? WITH_RESERVE : 1);
	}

	private double fraction(int requests, long requestBytes) {
		return Math.max((double) requests / this.maxRequests, (double) requestBytes / this.maxBytes);
	}

	/**
	 * Estimate when a request will have finished. Each other lane takes as much time as
	 * its own, unless it runs out of requests.
	 * @param position the number of requests that wait before it in its lane
	 * @return the time, or 0 until the backlog itself has shown what its commands cost
	 */
	private long finishesInNanos(Lane own, int position, long now) {
		if (own.executions <= CommandCost.RENEWING_SAMPLES) {
			return 0;
		}
		long ownNanos = own.workNanos(position + 1 + this.parked.applyAsInt(own.kind));
		long nanos = Math.max(0, this.busyUntilNanos - now) + ownNanos;
		for (Lane other : this.active) {
			if (other != own) {
				nanos += Math.min(other.workNanos(other.waiting.size()), ownNanos);
			}
		}
		return nanos;
	}

	private void enter(Lane lane, Queue<Slot> part, Slot slot) {
		if (lane.size() == 0) {
			lane.usedNanos = Math.max(lane.usedNanos, this.virtualNanos);
			this.active.add(lane);
		}
		part.add(slot);
		this.slots.put(slot.request.key(), slot);
		lane.bytes += slot.request.bytes();
		this.bytes += slot.request.bytes();
	}

	private void left(Lane lane, Slot slot) {
		this.slots.remove(slot.request.key());
		lane.bytes -= slot.request.bytes();
		this.bytes -= slot.request.bytes();
		if (lane.size() == 0) {
			this.active.remove(lane);
		}
	}

	/**
	 * Process or shed the request whose turn it is. The queue must not be empty.
	 */
	void processNext(long now) {
		Lane lane = next(now);
		Slot slot = (lane.resumed.isEmpty() ? lane.waiting : lane.resumed).remove();
		left(lane, slot);
		if (slot.isLate(lane.cost, 0, now)) {
			lane.shed(slot);
			slot.request.refuse().accept(Reason.OVERLOADED);
		}
		else {
			slot.request.retry().run();
		}
	}

	/**
	 * Choose the lane with the oldest request among those that are within their share.
	 */
	private Lane next(long now) {
		long leastNanos = Long.MAX_VALUE;
		for (Lane lane : this.active) {
			leastNanos = Math.min(leastNanos, lane.finishNanos());
		}
		boolean fair = delayNanos(now) > IN_ORDER_NANOS;
		Lane next = null;
		for (Lane lane : this.active) {
			boolean overtaken = fair && lane.finishNanos() - leastNanos > TOLERANCE_NANOS / this.active.size();
			if (!overtaken && (next == null || lane.head().arrival < next.head().arrival)) {
				next = lane;
			}
		}
		return Objects.requireNonNull(next);
	}

	/**
	 * Record that a command has started on another thread.
	 */
	void started(String kind, long now) {
		this.busyUntilNanos = now + lane(kind).cost.typicalNanos();
	}

	/**
	 * Charge the time of a command to its lane. The first execution of a kind is free,
	 * because it mostly loads classes.
	 */
	void executed(String kind, long nanos, long now) {
		Lane lane = lane(kind);
		this.virtualNanos = Math.max(this.virtualNanos, lane.usedNanos);
		lane.usedNanos = Math.max(lane.usedNanos, (lane.size() == 0) ? this.virtualNanos : 0)
				+ (lane.cost.hasSamples() ? nanos : 0);
		lane.cost.record(nanos, now);
		lane.executions++;
		for (Lane other : this.active) {
			// A lane that got less while the queue was served in order has no claim later
			other.usedNanos = Math.max(other.usedNanos,
					this.virtualNanos - other.cost.typicalNanos() - TOLERANCE_NANOS);
		}
		this.busyUntilNanos = now;
	}

	/**
	 * Shed the requests that have become late since they arrived.
	 */
	void tick(long now) {
		if (isEmpty() || now - this.reviewNanos < 0) {
			return;
		}
		this.reviewNanos = now + REVIEW_NANOS;
		for (Lane lane : List.copyOf(this.active)) {
			int position = 0;
			for (int left = lane.waiting.size(); left > 0; left--) {
				Slot slot = lane.waiting.remove();
				if (slot.isLate(lane.cost, finishesInNanos(lane, position, now), now)) {
					lane.shed(slot);
					left(lane, slot);
					slot.request.refuse().accept(Reason.OVERLOADED);
				}
				else {
					lane.waiting.add(slot);
					scheduleReview(lane, slot);
					position++;
				}
			}
		}
	}

	private void scheduleReview(Lane lane, Slot slot) {
		if (slot.isSheddable()) {
			this.reviewNanos = earlier(this.reviewNanos, slot.deadlineNanos - lane.cost.pessimisticNanos());
		}
	}

	private static long earlier(long nanos, long otherNanos) {
		return (nanos - otherNanos < 0) ? nanos : otherNanos;
	}

	/**
	 * The requests of one kind.
	 */
	private static final class Lane {

		private final String kind;

		private final CommandCost cost = new CommandCost();

		private final Queue<Slot> resumed = new PriorityQueue<>(Slot::compareUrgency);

		private final Queue<Slot> waiting = new ArrayDeque<>();

		private long bytes;

		/** The time that the lane has used. It saves none up while it is empty. */
		private long usedNanos;

		/** How many commands have been executed during the current backlog. */
		private long executions;

		/** The longest timeout of a request that was shed during the current backlog. */
		private long shedTimeoutNanos;

		private Lane(String kind) {
			this.kind = kind;
		}

		private void endBacklog() {
			this.executions = 0;
			this.shedTimeoutNanos = 0;
		}

		private void shed(Slot slot) {
			this.shedTimeoutNanos = Math.max(this.shedTimeoutNanos, slot.timeoutNanos);
		}

		private int size() {
			return this.resumed.size() + this.waiting.size();
		}

		private Slot head() {
			return (this.resumed.isEmpty() ? this.waiting : this.resumed).element();
		}

		private long finishNanos() {
			return this.usedNanos + this.cost.typicalNanos();
		}

		/**
		 * Return the time that the resumed requests and some others need.
		 */
		private long workNanos(int others) {
			return (this.resumed.size() + others) * this.cost.typicalNanos();
		}

	}

	/**
	 * The place of a request in its lane.
	 */
	private static final class Slot {

		private final long arrival;

		private final long sinceNanos;

		private final long timeoutNanos;

		/** When the execution must have ended for the reply to arrive in time. */
		private final long deadlineNanos;

		private QueuedRequest request;

		private Slot(QueuedRequest request, long arrival, long timeoutNanos, long deadlineNanos, long now) {
			this.request = request;
			this.arrival = arrival;
			this.sinceNanos = now;

			this.timeoutNanos = timeoutNanos;
			this.deadlineNanos = deadlineNanos;
		}

		private int compareUrgency(Slot other) {
			return (this.deadlineNanos != other.deadlineNanos) ? Long.signum(this.deadlineNanos - other.deadlineNanos)
					: Long.compare(this.arrival, other.arrival);
		}

		private boolean isSheddable() {
			return this.timeoutNanos > 0;
		}

		private boolean isLate(CommandCost cost, long finishesInNanos, long now) {
			return isSheddable() && Math.max(finishesInNanos, cost.pessimisticNanos()) > this.deadlineNanos - now;
		}

		/**
		 * Keep the later of two transmissions, and refuse the other.
		 * @return the reason for refusing the given one, or {@code null}
		 */
		private @Nullable Reason replace(QueuedRequest other) {
			QueuedRequest known = this.request;
			if (other.attempt() > known.attempt()) {
				this.request = other;
				known.refuse().accept(Reason.BUSY);
			}
			return (other.attempt() < known.attempt()) ? Reason.BUSY : null;
		}

	}

}
