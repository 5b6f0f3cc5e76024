package dev.viewstamped.internal.protocol.replica.normal;

import java.util.UUID;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.session.CachedReply;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * Handles client requests (§4.1 step 2). A backup forwards them to the primary, and a
 * witness refuses them. The primary replies to duplicates from the client table and
 * appends new requests to the log.
 */
public final class ClientRequests {

	private final ReplicaState state;

	private final ReplyRoutes routes;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final CommandSequencer sequencer;

	private final BooleanSupplier isTransferringLeadership;

	private final Backpressure backpressure;

	private final Releases releases;

	/** How often this replica has refused a request as busy. */
	private long refusals;

	public ClientRequests(ReplicaState state, ReplyRoutes routes, LogApplier applier, NormalCase normalCase,
			CommandSequencer sequencer, BooleanSupplier isTransferringLeadership, Backpressure backpressure,
			Releases releases) {
		this.state = state;
		this.routes = routes;
		this.applier = applier;
		this.normalCase = normalCase;
		this.sequencer = sequencer;
		this.isTransferringLeadership = isTransferringLeadership;
		this.backpressure = backpressure;
		this.releases = releases;
	}

	public void on(long origin, Request request) {
		on(new Arrival(origin, request, false, this.state.nowNanos(), false));
	}

	private void on(Arrival arrival) {
		long origin = arrival.origin();
		Request request = arrival.request();
		if (this.state.kind().isWitness()) {
			refuse(origin, request, Reason.NO_PRIMARY);
		}
		else if (this.state.isPrimary()) {
			this.routes.learn(request.client(), origin);
			Reason reason = admitOrReply(arrival);
			if (reason != null) {
				this.refusals += reason.isBusy() ? 1 : 0;
				refuse(origin, request, reason);
			}
		}
		else if (canForward(origin)) {
			forwardRequest(origin, request);
		}
		else {
			refuse(origin, request, Reason.NO_PRIMARY);
		}
	}

	/**
	 * Handle a request that another member forwarded.
	 * @param backupReplies whether that member replies to the request when it applies the
	 * entry
	 */
	public void onForwarded(long origin, Request request, boolean backupReplies) {
		on(new Arrival(origin, request, backupReplies, this.state.nowNanos(), false));
	}

	private void forwardRequest(long origin, Request request) {
		boolean backupReplies = request.operation() == Operation.COMMAND && keepsUp() && isInWindow(request);
		if (backupReplies) {
			this.applier.inFlight().delegateReply(request.session(), request.requestNumber(), request.acknowledged());
		}
		forward(origin, request, backupReplies);
	}

	private boolean isInWindow(Request request) {
		ClientTableEntry session = this.applier.clientTable().find(request.client(), request.session());
		return session != null && !session.isBeyondWindow(this.state.limits().clientWindow(), request.requestNumber(),
				request.acknowledged());
	}

	/**
	 * Return whether this backup expects to apply the primary's new entries promptly.
	 */
	private boolean keepsUp() {
		long behind = this.state.commitNumber() - this.applier.appliedNumber() + this.normalCase.ownLag();
		return this.state.isBackup() && behind <= this.state.limits().maxBatch() && !this.applier.oldPages().isBehind();
	}

	/**
	 * Return whether a message can be forwarded to the primary. A message is never
	 * forwarded twice, because it could loop.
	 */
	public boolean canForward(long origin) {
		boolean knowsPrimary = this.state.isBackup() || (this.state.isOutsideEpoch() && !this.state.isMember());
		return knowsPrimary && !ReplyRoutes.isMember(origin);
	}

	public void forward(long origin, ClientMessage message) {
		forward(origin, message, false);
	}

	private void forward(long origin, ClientMessage message, boolean backupReplies) {
		this.routes.learn(message.client(), origin);
		this.state.send(this.state.primary(), new Forward(this.state.header(), message, backupReplies));
	}

	public void reply(long origin, ClientMessage message) {
		this.routes.reply(origin, message);
	}

	/**
	 * Return whether the primary accepts new entries. It does not if its log ends with a
	 * reconfiguration, which must be the epoch's last entry (§7.1), or if it is about to
	 * step down.
	 */
	public boolean acceptsEntries() {
		return !this.normalCase.isSilent() && !this.state.knownMembership().endsEpoch()
				&& !this.isTransferringLeadership.getAsBoolean();
	}

	/**
	 * Return whether this replica can append an entry that no client has requested.
	 */
	public boolean acceptsOwnEntry() {
		return this.state.isPrimary() && !this.state.kind().isWitness() && acceptsEntries()
				&& !this.sequencer.isRunning() && !this.sequencer.awaitsUpgrade() && this.normalCase.hasCapacity();
	}

	/**
	 * Reply to a request or append it to the log.
	 * @return the reason for refusing the request, or {@code null} if it was answered,
	 * was already in the log, or was accepted
	 */
	private @Nullable Reason admitOrReply(Arrival arrival) {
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
			return reportEviction(origin, request);
		}
		ClientTableEntry session = this.applier.clientTable().find(client, request.session());
		if (session == null) {
			// A client session's ID is the op-number of the entry that opened it. If that
			// entry is not applied here yet, this primary may just be behind, so let the
			// client retry instead of telling it that it was evicted
			if (this.applier.appliedNumber() < request.session()) {
				return Reason.NO_PRIMARY;
			}
			return reportEviction(origin, request);
		}
		if (request.operation() == Operation.COMMAND) {
			if (session.isFinished(request.requestNumber())) {
				return null;
			}
			CachedReply stored = session.find(request.requestNumber());
			if (stored != null) {
				this.applier.reply(client, stored);
				return null;
			}
			if (this.applier.inFlight().isKnown(request.session(), request.requestNumber())) {
				this.applier.inFlight().reclaimReply(request.session(), request.requestNumber());
				return null;
			}
			if (this.sequencer.isRunning(arrival) || this.backpressure.isParked(arrival)) {
				return null;
			}
			if (session.isBeyondWindow(this.state.limits().clientWindow(), request.requestNumber(),
					request.acknowledged())) {
				return Reason.BUSY;
			}
			if (request.payload().length > this.state.limits().maxCommandBytes()) {
				return Reason.TOO_LARGE;
			}
			if (!this.applier.calls().hasCommandHandler(request.payload())) {
				// This release has no handler for the command. If a newer release may
				// have one, make the client retry until such a member is the primary
				return this.releases.mayBeNewerElsewhere() ? Reason.NO_PRIMARY : Reason.UNKNOWN_COMMAND;
			}
			if (this.releases.isNewerElsewhere() && !this.applier.calls().canDecodeFully(request.payload())) {
				// This release would drop fields of the command that it does not know, so
				// make the client retry until a newer release is the primary
				return Reason.NO_PRIMARY;
			}
			if (ReplyRoutes.isMember(arrival.origin())
					&& this.releases.isNewerButStarting(ReplyRoutes.member(arrival.origin()))
					&& !this.applier.calls().canDecodeFully(request.payload())) {
				return Reason.UNKNOWN_COMMAND;
			}
		}
		return append(arrival);
	}

	/**
	 * Tell a client that its session is gone. That says nothing about its requests, so
	 * this transmission is refused as well, for a reason that never ends a command.
	 */
	private Reason reportEviction(long origin, Request request) {
		this.routes.reply(origin, new Evicted(this.state.groupId(), request.client(), request.session()));
		return Reason.NO_PRIMARY;
	}

	private @Nullable Reason register(Arrival arrival) {
		Request request = arrival.request();
		ClientTableEntry session = this.applier.clientTable().find(request.client());
		if (session != null) {
			this.applier.replyRegistered(session);
			return null;
		}
		return this.applier.inFlight().isRegistering(request.client()) ? null : append(arrival);
	}

	private @Nullable Reason append(Arrival arrival) {
		if (!acceptsEntries()) {
			return Reason.NO_PRIMARY;
		}
		return this.backpressure.mayRun() ? run(arrival)
				: this.backpressure.enqueue(arrival, this::on, this::refuseQueued);
	}

	private @Nullable Reason run(Arrival arrival) {
		ChangeSignal signal = this.sequencer.append(arrival);
		return (signal != null) ? this.backpressure.park(arrival, signal, this::on, this::refuseQueued) : null;
	}

	private void refuseQueued(Arrival arrival, Reason reason) {
		// Count only load shedding, not requests that their own retry has replaced
		this.refusals += (reason == Reason.OVERLOADED) ? 1 : 0;
		refuse(arrival.origin(), arrival.request(), reason);
	}

	public QueueReport report() {
		return this.backpressure.report(this.refusals);
	}

	private void refuse(long origin, Request request, Reason reason) {
		this.routes.reply(origin, new Refused(request.client(), request.requestNumber(), request.attempt(), reason));
	}

}
