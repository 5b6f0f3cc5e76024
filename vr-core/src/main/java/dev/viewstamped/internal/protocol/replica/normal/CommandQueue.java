package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiPredicate;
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

	/** The queueing delay above which fair queueing replaces the order of arrival. */
	private static final long IN_ORDER_NANOS = 100_000_000;

	/**
	 * The slack of fair queueing, divided among the kinds of command that are queued. A
	 * kind is passed over only once its execution time exceeds that of the least served
	 * kind by more than its part of this slack.
	 */
	private static final long TOLERANCE_NANOS = 20_000_000;

	/**
	 * The maximum part of a caller's timeout that is reserved for the commit and reply.
	 */
	private static final long MAX_REPLY_NANOS = 100_000_000;

	private static final int REPLY_DIVISOR = 8;

	/**
	 * A command that is held is shed once its timeout divided by this number remains,
	 * because commits are slow under backpressure.
	 */
	private static final int HELD_REPLY_DIVISOR = 10;

	private static final long REVIEW_NANOS = 100_000_000;

	/** The factor by which rare or essential commands may exceed the queue's limits. */
	private static final double WITH_RESERVE = 1.25;

	/**
	 * A full queue still admits a kind of command that takes up less than this fraction
	 * of its capacity.
	 */
	private static final double SHORT_LANE = 1.0 / 16;

	private final int maxRequests;

	private final long maxBytes;

	private final long commandTimeoutNanos;

	private final ToIntFunction<String> parked;

	private final BiPredicate<String, Boolean> held;

	private final Map<String, Lane> lanes = new HashMap<>();

	private final List<Lane> active = new ArrayList<>();

	private final Map<Object, Slot> slots = new HashMap<>();

	private long bytes;

	private long arrivals;

	/**
	 * The virtual time of fair queueing: the execution time charged to the kind of
	 * command that was served last. A kind that enters the queue starts from this value.
	 */
	private long virtualNanos;

	/** When the running command is expected to end. */
	private long busyUntilNanos;

	private long reviewNanos;

	/**
	 * Create an empty queue.
	 * @param parked returns how many commands of a kind are parked outside the queue, and
	 * will re-enter it
	 * @param held whether a kind of command must not run now, given whether its next
	 * request may hold locks
	 */
	CommandQueue(int maxRequests, long maxBytes, long commandTimeoutNanos, ToIntFunction<String> parked,
			BiPredicate<String, Boolean> held, long now) {
		this.maxRequests = maxRequests;
		this.maxBytes = maxBytes;
		this.commandTimeoutNanos = commandTimeoutNanos;
		this.parked = parked;
		this.held = held;
		this.busyUntilNanos = now;
		this.reviewNanos = now;
	}

	boolean isEmpty() {
		return this.slots.isEmpty();
	}

	int size() {
		return this.slots.size();
	}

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
		Lane lane = lane(request.commandName());
		lane.cost.expire(now);
		long timeoutNanos = request.timeoutNanos();
		Slot slot = new Slot(request, this.arrivals++, timeoutNanos,
				now + timeoutNanos - Math.min(timeoutNanos / REPLY_DIVISOR, MAX_REPLY_NANOS), now);
		if (isFull(lane, slot)) {
			return Reason.BUSY;
		}
		if (lane.size() == 0 && this.parked.applyAsInt(lane.commandName) == 0) {
			lane.endBacklog();
		}
		// Once requests of this kind have been shed, accept another only if it should
		// finish in half its timeout. The margin covers a slow commit or network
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
	 * Put a command that has been waiting, for example for a lock, at the front of the
	 * queue for its kind. It is never shed, because it may already hold locks that other
	 * requests wait for.
	 * @param lateNanos its deadline, by which such commands are ordered
	 */
	void resume(QueuedRequest request, long lateNanos, long now) {
		Lane lane = lane(request.commandName());
		enter(lane, lane.resumed, new Slot(request, Long.MIN_VALUE + this.arrivals++, 0, lateNanos, now));
	}

	private Lane lane(String commandName) {
		return this.lanes.computeIfAbsent(commandName, Lane::new);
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
	 * Estimate how long it takes until a queued request has finished, given that all
	 * queued kinds of command share the execution time equally.
	 * @param own the queue for the request's kind of command
	 * @param position the number of requests ahead of it in that queue
	 * @return the time, or 0 until enough executions of that kind have been measured
	 */
	private long finishesInNanos(Lane own, int position, long now) {
		if (own.executions <= CommandCost.RENEWING_SAMPLES) {
			return 0;
		}
		long ownNanos = own.workNanos(position + 1 + this.parked.applyAsInt(own.commandName));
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

	/** Return whether a queued request is not held. */
	boolean hasNext() {
		for (Lane lane : this.active) {
			if (!isHeld(lane)) {
				return true;
			}
		}
		return false;
	}

	private boolean isHeld(Lane lane) {
		return this.held.test(lane.commandName, !lane.resumed.isEmpty());
	}

	/**
	 * Process the next request that is not held, or refuse it if it would finish too
	 * late.
	 */
	void processNext(long now) {
		Lane lane = next(now);
		if (lane == null) {
			return;
		}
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
	 * Choose the lane (kind of command) to serve next: among those that have not exceeded
	 * their fair share of time, the one with the oldest request.
	 */
	private @Nullable Lane next(long now) {
		long leastNanos = Long.MAX_VALUE;
		for (Lane lane : this.active) {
			leastNanos = isHeld(lane) ? leastNanos : Math.min(leastNanos, lane.finishNanos());
		}
		boolean fair = delayNanos(now) > IN_ORDER_NANOS;
		Lane next = null;
		for (Lane lane : this.active) {
			boolean overtaken = fair && lane.finishNanos() - leastNanos > TOLERANCE_NANOS / this.active.size();
			if (!overtaken && !isHeld(lane) && (next == null || lane.head().arrival < next.head().arrival)) {
				next = lane;
			}
		}
		return next;
	}

	void started(String commandName, long now) {
		this.busyUntilNanos = now + lane(commandName).cost.typicalNanos();
	}

	/**
	 * Add a command's execution time to the time that its kind has used. The first
	 * execution of a kind is not charged, because it mostly loads classes.
	 * @param weight the kind's share of the time, as a multiple of the usual share
	 */
	void executed(String commandName, long nanos, int weight, long now) {
		Lane lane = lane(commandName);
		this.virtualNanos = Math.max(this.virtualNanos, lane.usedNanos);
		lane.usedNanos = Math.max(lane.usedNanos, (lane.size() == 0) ? this.virtualNanos : 0)
				+ (lane.cost.hasSamples() ? nanos / weight : 0);
		lane.cost.record(nanos, now);
		lane.executions++;
		for (Lane other : this.active) {
			// Limit how far a kind of command may fall behind its fair share of time, so
			// that it cannot block the other kinds for long while it catches up
			other.usedNanos = Math.max(other.usedNanos,
					this.virtualNanos - other.cost.typicalNanos() - TOLERANCE_NANOS);
		}
		this.busyUntilNanos = now;
	}

	/**
	 * Refuse the queued requests that can no longer finish before their deadline.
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
				long marginNanos = isHeld(lane) ? slot.timeoutNanos / HELD_REPLY_DIVISOR : 0;
				if (slot.isLate(lane.cost, finishesInNanos(lane, position, now) + marginNanos, now)) {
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
	 * The queued requests of one kind of command.
	 */
	private final class Lane {

		private final String commandName;

		private final CommandCost cost = new CommandCost(CommandQueue.this.commandTimeoutNanos);

		private final Queue<Slot> resumed = new PriorityQueue<>(Slot::compareUrgency);

		private final Queue<Slot> waiting = new ArrayDeque<>();

		private long bytes;

		/** The execution time charged to this kind of command, for fair queueing. */
		private long usedNanos;

		/** How many commands of this kind have run since none of them was waiting. */
		private long executions;

		/**
		 * The longest timeout of a command of this kind that was shed. It is reset once
		 * none of them is waiting.
		 */
		private long shedTimeoutNanos;

		private Lane(String commandName) {
			this.commandName = commandName;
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

		private long workNanos(int others) {
			return (this.resumed.size() + others) * this.cost.sustainedNanos();
		}

	}

	/**
	 * A queued request, with its order of arrival and its deadline.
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
		 * Keep the later of two transmissions of a request, and refuse the earlier one.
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
