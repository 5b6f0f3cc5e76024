package dev.viewstamped.internal.protocol.replica.normal;

import java.util.UUID;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.session.CachedReply;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;

import org.jspecify.annotations.Nullable;

/**
 * Handles client requests (§4.1 step 2). A backup forwards them to the primary. The
 * primary replies to duplicates from the client table and appends new requests to the
 * log.
 */
public final class ClientRequests {

	private final ReplicaState state;

	private final ReplyRoutes routes;

	private final LogApplier execution;

	private final NormalCase normalCase;

	private final CommandSequencer admission;

	private final BooleanSupplier isHandingOver;

	private final Checkpoints checkpoints;

	private final Releases releases;

	public ClientRequests(ReplicaState state, ReplyRoutes routes, LogApplier execution, NormalCase normalCase,
			CommandSequencer admission, BooleanSupplier isHandingOver, Checkpoints checkpoints, Releases releases) {
		this.state = state;
		this.routes = routes;
		this.execution = execution;
		this.normalCase = normalCase;
		this.admission = admission;
		this.isHandingOver = isHandingOver;
		this.checkpoints = checkpoints;
		this.releases = releases;
	}

	public void on(long origin, Request request) {
		on(new CommandSequencer.Arrival(origin, request, false));
	}

	private void on(CommandSequencer.Arrival arrival) {
		long origin = arrival.origin();
		Request request = arrival.request();
		if (this.state.isPrimary()) {
			this.routes.learn(request.client(), origin);
			Reason reason = admitOrAnswer(arrival);
			if (reason != null) {
				refuse(origin, request, reason);
			}
		}
		else if (canForward(origin)) {
			handOn(origin, request);
		}
		else {
			refuse(origin, request, Reason.NO_PRIMARY);
		}
	}

	/**
	 * Handle a request that another member forwarded.
	 * @param answered whether that member replies to the request when it applies the
	 * entry
	 */
	public void onForwarded(long origin, Request request, boolean answered) {
		on(new CommandSequencer.Arrival(origin, request, answered));
	}

	private void handOn(long origin, Request request) {
		boolean answered = request.operation() == Operation.COMMAND && keepsUp() && isInWindow(request);
		if (answered) {
			this.execution.inFlight().leaveToBackup(request.session(), request.requestNumber(), request.acknowledged());
		}
		forward(origin, request, answered);
	}

	private boolean isInWindow(Request request) {
		ClientTableEntry session = this.execution.clientTable().find(request.client(), request.session());
		return session != null && !session.isBeyondWindow(this.state.limits().clientWindow(), request.requestNumber(),
				request.acknowledged());
	}

	/**
	 * Return whether this backup expects to apply the primary's new entries promptly.
	 */
	private boolean keepsUp() {
		long behind = this.state.commitNumber() - this.execution.executedNumber() + this.normalCase.ownLag();
		return this.state.isBackup() && behind <= this.state.limits().maxBatch();
	}

	/**
	 * Return whether a message can be forwarded to the primary. A message is never
	 * forwarded twice, because it could loop.
	 */
	public boolean canForward(long origin) {
		boolean knowsPrimary = this.state.isBackup() || (this.state.isOut() && !this.state.isMember());
		return knowsPrimary && !ReplyRoutes.isMember(origin);
	}

	public void forward(long origin, ClientMessage message) {
		forward(origin, message, false);
	}

	private void forward(long origin, ClientMessage message, boolean answered) {
		this.routes.learn(message.client(), origin);
		this.state.send(this.state.primary(), new Forward(this.state.header(), message, answered));
	}

	public void reply(long origin, ClientMessage message) {
		this.routes.reply(origin, message);
	}

	/**
	 * Return whether the primary accepts new entries. It does not if its log ends with a
	 * reconfiguration, which must be the epoch's last entry (§7.1), or if it is about to
	 * give up leadership.
	 */
	public boolean takesMore() {
		return !this.normalCase.isSilent() && !this.state.participants().endsEpoch()
				&& !this.isHandingOver.getAsBoolean();
	}

	/**
	 * Reply to a request or append it to the log.
	 *
	 * @return the reason for refusing the request, or {@code null} if it was answered,
	 * was already in the log, or was accepted
	 */
	private @Nullable Reason admitOrAnswer(CommandSequencer.Arrival arrival) {
		long origin = arrival.origin();
		Request request = arrival.request();
		if (this.normalCase.isSilent()) {
			return Reason.NO_PRIMARY;
		}
		if (request.operation() == Operation.REGISTER) {
			return register(arrival);
		}
		UUID client = request.client();
		if (!request.groupId().equals(this.state.groupId())) {
			this.routes.reply(origin, new Evicted(this.state.groupId(), client, request.session()));
			return null;
		}
		ClientTableEntry session = this.execution.clientTable().find(client, request.session());
		if (session == null) {
			// A session ID is the op-number that opened it. If that op is not applied
			// here, the session may still be open, because this primary may be stale
			if (this.execution.executedNumber() < request.session()) {
				return Reason.NO_PRIMARY;
			}
			this.routes.reply(origin, new Evicted(this.state.groupId(), client, request.session()));
			return null;
		}
		if (request.operation() == Operation.COMMAND) {
			if (session.isFinished(request.requestNumber())) {
				return null;
			}
			CachedReply stored = session.find(request.requestNumber());
			if (stored != null) {
				this.execution.reply(client, stored);
				return null;
			}
			if (this.execution.inFlight().isKnown(request.session(), request.requestNumber())) {
				this.execution.inFlight().takeBack(request.session(), request.requestNumber());
				return null;
			}
			if (this.admission.isRunning(arrival)) {
				return null;
			}
			if (session.isBeyondWindow(this.state.limits().clientWindow(), request.requestNumber(),
					request.acknowledged())) {
				return Reason.BUSY;
			}
			if (request.payload().length > this.state.limits().maxCommandBytes()) {
				return Reason.TOO_LARGE;
			}
			if (!this.execution.knows(request.payload())) {
				// The client retries until a member with a newer release is the primary
				return this.releases.mayBeNewerElsewhere() ? Reason.NO_PRIMARY : Reason.UNKNOWN_COMMAND;
			}
			if (this.releases.isNewerElsewhere() && !this.execution.readsAll(request.payload())) {
				// Executing the command here would lose data that a newer release put in
				// it
				return Reason.NO_PRIMARY;
			}
		}
		return append(arrival);
	}

	private @Nullable Reason register(CommandSequencer.Arrival arrival) {
		Request request = arrival.request();
		ClientTableEntry session = this.execution.clientTable().find(request.client());
		if (session != null) {
			this.execution.replyRegistered(session);
			return null;
		}
		return this.execution.inFlight().isRegistering(request.client()) ? null : append(arrival);
	}

	private @Nullable Reason append(CommandSequencer.Arrival arrival) {
		if (!takesMore()) {
			return Reason.NO_PRIMARY;
		}
		if (!this.normalCase.hasRoom() || this.checkpoints.isLogFull()
				|| this.execution.inFlight().payloadBytes() > this.state.options().maxUncommittedBytes()) {
			return Reason.BUSY;
		}
		int bytes = Math.toIntExact(HeapSize.ofArray(arrival.request().payload().length));
		if (bytes >= CommandSequencer.LARGE_COMMAND_BYTES && !this.admission.isWaiting(arrival) && this.admission
			.refusesLarge(bytes, this.checkpoints.isLogFull(CommandSequencer.LARGE_COMMANDS_PART))) {
			return Reason.BUSY;
		}
		if (this.admission.mustWait()) {
			boolean waits = this.admission.await(arrival.key(), bytes, () -> on(arrival));
			return waits ? null : Reason.BUSY;
		}
		this.admission.append(arrival);
		return null;
	}

	private void refuse(long origin, Request request, Reason reason) {
		this.routes.reply(origin, new Refused(request.client(), request.requestNumber(), request.attempt(), reason));
	}

}
