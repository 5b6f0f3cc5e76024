package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;

/**
 * Sends a replica's replies to administrative requests, and limits how many such requests
 * may wait for their outcome.
 */
public final class OperatorReplies {

	private static final int MAX_WAITING = 64;

	private final ReplyRoutes routes;

	private final Supplier<GroupChange> change;

	/**
	 * Create an instance.
	 * @param change supplies the progress of the latest membership change
	 */
	public OperatorReplies(ReplyRoutes routes, Supplier<GroupChange> change) {
		this.routes = routes;
		this.change = change;
	}

	/**
	 * An operator's request, and the connection or member to send the reply to.
	 */
	record PendingRequest(long origin, OperatorRequest request) {

		boolean isSame(PendingRequest other) {
			return this.request.client().equals(other.request.client())
					&& this.request.number() == other.request.number();
		}

	}

	/**
	 * Add a request to a waiting list. It replaces an earlier transmission of the same
	 * request, or the oldest request if the list is full.
	 */
	void add(List<PendingRequest> waiting, PendingRequest pending) {
		waiting.removeIf(pending::isSame);
		if (waiting.size() >= MAX_WAITING) {
			waiting.removeFirst();
		}
		waiting.add(pending);
	}

	void send(PendingRequest pending, Outcome outcome, String message, long opNumber) {
		OperatorRequest request = pending.request();
		this.routes.reply(pending.origin(),
				new OperatorReply(request.client(), request.number(), outcome, message, opNumber, this.change.get()));
	}

}
