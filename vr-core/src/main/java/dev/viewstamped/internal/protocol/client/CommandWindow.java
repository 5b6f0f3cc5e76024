package dev.viewstamped.internal.protocol.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Client-side sliding window of commands. It numbers, sends and completes the commands in
 * flight, and queues the rest until the window has a free slot. With a window of one,
 * this is the client of VR Revisited §4.1.
 */
final class CommandWindow {

	/**
	 * The number of busy refusals after which a command is rejected, provided that all of
	 * its transmissions were refused. High enough to ride out a burst, and low enough for
	 * an overloaded group to apply backpressure quickly.
	 */
	static final int MAX_BUSY_REFUSALS = 3;

	private static final byte[] NO_PAYLOAD = {};

	/**
	 * How long the oldest command in flight may hold up the sliding window before other
	 * types of commands are sent through another client session.
	 */
	private static final long OVERDUE_NANOS = 100_000_000;

	private final ClientOptions options;

	private final Routing routing;

	private final Registration registration;

	private final Backoff backoff;

	private final PendingTable<PendingRequest> inFlight;

	/** Commands waiting for a session or for a slot in the window. */
	private final ArrayDeque<PendingRequest> queue = new ArrayDeque<>();

	private final EvictedCommands evicted = new EvictedCommands();

	/** Cached to avoid an allocation for each command. */
	private final LongSupplier completedUpTo = this::acknowledged;

	private long lastNumber;

	private long acknowledged;

	/**
	 * The request number up to which the group is assumed to know that this client has
	 * received all replies.
	 */
	private long acknowledgedToGroup;

	/** When the client last had a pending command or sent an acknowledgement. */
	private long activeNanos;

	private long repliedNanos;

	private boolean dispatching;

	CommandWindow(ClientOptions options, Routing routing, Registration registration, Backoff backoff, long now) {
		this.options = options;
		this.registration = registration;
		this.backoff = backoff;
		this.routing = routing;
		this.activeNanos = now;
		this.repliedNanos = now;
		this.inFlight = new PendingTable<>(options.window(), routing, backoff);
		this.inFlight.ensureCapacity(options.window());
	}

	int size() {
		return this.inFlight.size() + this.queue.size() + this.evicted.size();
	}

	boolean hasQueued() {
		return !this.queue.isEmpty();
	}

	void submit(PendingRequest request, long now) {
		if (this.queue.size() >= this.options.maxQueued()) {
			request.completion()
				.failed(new CommandRejectedException("The client is busy: its queue is full with " + this.queue.size()
						+ " commands. The command was not sent and was not applied. Try again later", true));
			return;
		}

		this.queue.add(request);
		dispatch(now);
	}

	/**
	 * Return the oldest command if it is overdue and more than half of the window is in
	 * use, or else {@code null}. The window cannot advance until that command completes.
	 */
	byte @Nullable [] crowding(long now) {
		long taken = this.lastNumber - acknowledged() + this.queue.size();
		if (taken <= Math.max(1, this.options.window() / 2)) {
			return null;
		}
		PendingRequest oldest = this.inFlight.get(acknowledged() + 1);
		oldest = (oldest != null) ? oldest : this.queue.element();
		return (now - oldest.submittedNanos() > OVERDUE_NANOS) ? oldest.payload() : null;
	}

	/**
	 * Send as many queued commands as the session, the window and the network allow.
	 */
	void dispatch(long now) {
		if (this.dispatching) {
			// Reentrant call from a transmission in the loop below, which will continue
			// dispatching
			return;
		}
		this.dispatching = true;
		try {
			boolean sent = true;
			while (sent && this.registration.isOpen() && !isWindowFull()) {
				PendingRequest request = this.queue.poll();
				if (request == null) {
					return;
				}
				if (request.isExpired(now)) {
					request.completion().failed(queueTimeout(request, now));
				}
				else {
					sent = send(request, now);
				}
			}
		}
		finally {
			this.dispatching = false;
		}
	}

	void onReply(Reply reply, long now) {
		PendingRequest request = this.inFlight.get(reply.requestNumber());
		if (request == null) {
			return;
		}
		this.inFlight.remove(request);
		this.repliedNanos = now;
		this.activeNanos = now;
		this.acknowledgedToGroup = Math.max(this.acknowledgedToGroup, request.initiallyAcknowledged());
		dispatch(now);
		switch (reply.outcome()) {
			case EXECUTED -> request.completion().succeeded(reply);
			case RESULT_TOO_LARGE -> request.completion()
				.failed(new CommandFailedException("result-too-large",
						"The command at op-number " + reply.viewstamp().opNumber() + " was applied, but its result is "
								+ "too large for the group to store. Return a smaller result from the handler"));
			case RESULT_DISCARDED -> request.completion()
				.failed(new CommandOutcomeUnknownException("The command at op-number " + reply.viewstamp().opNumber()
						+ " was executed, but its reply was lost, "
						+ "and the group had no room to keep its result. Return smaller results, or increase the heap"));
			case TOO_MANY_SESSIONS -> request.completion().failed(notExecuted(request, reply));
		}
	}

	void onRefused(Refused refused, long now) {
		if (refused.requestNumber() == 0) {
			this.acknowledgedToGroup = 0;
			return;
		}
		PendingRequest request = this.inFlight.get(refused.requestNumber());
		if (request == null || !request.refused(refused.attempt(), refused.reason())) {
			return;
		}

		if (request.isCertainlyNotLogged() && isFinal(request, refused.reason())) {
			this.inFlight.remove(request);
			dispatch(now);
			request.completion().failed(request.toException("Stopped retrying", now));
		}
		else if (refused.attempt() == request.attempts()) {
			int backoffLevel = (refused.reason() == Reason.NO_PRIMARY) ? 0 : Math.max(0, request.busyRefusals() - 1);
			request.onLatestRefused(refused.reason(), now + this.backoff.afterRefusal(backoffLevel));
		}
	}

	/**
	 * Handle a refusal that is addressed to an earlier ID of this client.
	 */
	void onEarlierSessionRefused(Refused refused, long now) {
		PendingRequest request = this.evicted.onRefused(refused);
		if (request != null) {
			request.moveToNewSession(now);
			this.queue.add(request);
			dispatch(now);
		}
	}

	void tick(long now) {
		this.inFlight.tick(now);
		this.evicted.tick(now);
		List<PendingRequest> expired = new ArrayList<>(0);
		this.queue.removeIf((request) -> request.isExpired(now) && expired.add(request));
		for (PendingRequest request : expired) {
			request.completion().failed(queueTimeout(request, now));
		}
		dispatch(now);
		if (size() == 0) {
			acknowledgeIfIdle(now);
		}
		else {
			this.activeNanos = now;
		}
	}

	long nanosUntilDue(long now) {
		return (hasQueued() || this.evicted.size() > 0) ? 0 : this.inFlight.nanosUntilDue(now);
	}

	/**
	 * Acknowledge the replies of an idle client, so that replicas can drop them from the
	 * client table. A lost acknowledgement only costs memory, so the client does not wait
	 * for a reply.
	 */
	private void acknowledgeIfIdle(long now) {
		long finishedNumber = acknowledged();
		if (!this.registration.isOpen() || finishedNumber <= this.acknowledgedToGroup
				|| now - this.activeNanos < this.options.acknowledgeAfterIdleNanos()) {
			return;
		}
		this.activeNanos = now;
		this.acknowledgedToGroup = finishedNumber;
		Request request = new Request(this.registration.groupId(), this.registration.client(),
				this.registration.session(), 0, finishedNumber, 1, Operation.ACKNOWLEDGE, NO_PAYLOAD);
		if (this.routing.send(this.routing.first(), request) < 0) {
			this.acknowledgedToGroup = 0;
		}
	}

	/**
	 * Retransmit the commands in flight at the next tick, because the primary has
	 * changed.
	 */
	void retransmit(long now) {
		this.inFlight.retransmit(now);
	}

	/**
	 * Discard the session. Commands that are definitely not in the log are requeued for
	 * the next session.
	 * @return the commands that may be in the log
	 */
	List<PendingRequest> leaveSession(long now) {
		List<PendingRequest> unknown = new ArrayList<>();
		List<PendingRequest> waiting = List.copyOf(this.queue);
		this.queue.clear();
		for (PendingRequest request : this.inFlight.removeAll()) {
			if (request.isCertainlyNotLogged()) {
				request.moveToNewSession(now);
				this.queue.add(request);
			}
			else {
				unknown.add(request);
			}
		}
		this.queue.addAll(waiting);
		this.lastNumber = 0;

		this.acknowledged = 0;
		this.acknowledgedToGroup = 0;
		return unknown;
	}

	/**
	 * Discard an evicted session. Commands that may be in the log wait for their refusals
	 * for as long as a transmission waits for its response.
	 */
	void onEvicted(long now) {
		for (PendingRequest request : leaveSession(now)) {
			this.evicted.add(request, this.registration.client(), now + this.options.retryNanos());
		}
	}

	void failAll(String reason, long now) {
		this.inFlight.failAll(reason, now);
		this.evicted.failAll(now);
		for (PendingRequest request = this.queue.poll(); request != null; request = this.queue.poll()) {
			request.completion().failed(request.toException(reason, now));
		}
	}

	private boolean send(PendingRequest request, long now) {
		request.assignNumber(this.lastNumber + 1, this.completedUpTo);
		this.lastNumber++;
		this.inFlight.put(request);
		if (this.inFlight.transmit(request, now)) {
			return true;
		}
		// Nothing was sent, so the request number is still unused
		this.inFlight.remove(request);
		this.lastNumber--;
		this.queue.addFirst(request);
		return false;
	}

	/**
	 * Return the request number up to which all requests have completed.
	 */
	private long acknowledged() {
		while (this.acknowledged < this.lastNumber && this.inFlight.get(this.acknowledged + 1) == null) {
			this.acknowledged++;
		}
		return this.acknowledged;
	}

	private boolean isWindowFull() {
		return this.lastNumber - acknowledged() >= this.options.window();
	}

	private boolean isFinal(PendingRequest request, Reason reason) {
		return switch (reason) {
			case TOO_LARGE, UNKNOWN_COMMAND, OVERLOADED -> true;
			case BUSY -> request.busyRefusals() >= MAX_BUSY_REFUSALS;
			case NO_PRIMARY -> false;
		};
	}

	private VrException queueTimeout(PendingRequest request, long now) {
		String waited = "Timed out after " + request.waitedMillis(now) + " ms while the command was waiting ";
		if (!this.registration.isOpen()) {
			return (this.registration.isBusy()) ? new CommandRejectedException(waited + "for a client session, "
					+ "because the group is at its session limit. The command was not sent and was not applied. "
					+ "Try again later", true)
					: new ReplicaUnavailableException(waited + "for a client session, because no primary responded. "
							+ "The command was not sent and was not applied");
		}
		if (isWindowFull() && this.repliedNanos - request.submittedNanos() > 0) {
			return new CommandRejectedException(
					waited + "for a slot in the window of " + this.options.window()
							+ " in-flight commands. The command was not sent and was not applied. Try again later",
					true);
		}
		return new ReplicaUnavailableException(waited + "for a replica: none was connected, or none responded to the "
				+ this.inFlight.size() + " commands in flight. The command was not sent and was not applied");
	}

	private static VrException notExecuted(PendingRequest request, Reply reply) {
		// Another transmission may still reach the log and be executed
		return (request.isLoggedAtMostOnce())
				? new CommandRejectedException("The group responded to request " + request.number() + " with "
						+ reply.outcome() + ". The command was not applied", true)
				: new CommandOutcomeUnknownException("The group responded with " + reply.outcome() + " to one of "
						+ request.attempts() + " attempts to send request " + request.number()
						+ ". The command may have been applied");
	}

}
