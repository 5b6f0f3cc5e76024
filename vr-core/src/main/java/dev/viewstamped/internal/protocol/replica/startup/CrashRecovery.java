package dev.viewstamped.internal.protocol.replica.startup;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a replica that lost its state in a restart (§4.3). The paper's protocol
 * ignores commitments that an earlier incarnation of the replica made, so this one has
 * two rounds. The first round learns the known incarnations from a quorum of the other
 * members, and picks the next incarnation number. The second round announces that number
 * and requests the state. Its responses count only if none comes from an incarnation that
 * another response shows to be superseded.
 * <p>
 * A witness that keeps only the log may not get back all entries that it acknowledged
 * before its restart. It therefore also waits until a quorum of full members has them.
 */
public final class CrashRecovery {

	private final ReplicaState state;

	private final Transitions transitions;

	private final StateTransfer stateTransfer;

	private final Map<Integer, IncarnationResponse> incarnations = new HashMap<>();

	private final Map<Integer, RecoveryResponse> responses = new HashMap<>();

	private UUID nonce;

	private boolean announced;

	private boolean lacksPrimary;

	/**
	 * The primary's first response to this incarnation in the latest view. Its log has
	 * every entry that this replica may have helped to commit before it restarted.
	 */
	private @Nullable RecoveryResponse firstOfPrimary;

	private long sentNanos;

	private long attemptNanos;

	public CrashRecovery(ReplicaState state, Transitions transitions, StateTransfer stateTransfer) {
		this.state = state;
		this.transitions = transitions;
		this.stateTransfer = stateTransfer;
		this.nonce = state.randomId();
		this.sentNanos = state.nowNanos() - state.timing().viewChangeTimeoutNanos();
		this.attemptNanos = state.nowNanos();
	}

	/**
	 * Return how many members have responded in the current round.
	 */
	public int responseCount() {
		return this.announced ? this.responses.size() : this.incarnations.size();
	}

	/**
	 * Return whether any member has responded that it has state.
	 */
	public boolean hasFoundGroup() {
		return this.announced || !this.incarnations.isEmpty();
	}

	/**
	 * Return whether enough members responded to the latest attempt, but none of them as
	 * the primary of the latest view.
	 */
	public boolean lacksPrimary() {
		return this.lacksPrimary;
	}

	/**
	 * Forget the group that was found, so that a new one can be bootstrapped.
	 */
	public void reset() {
		this.incarnations.clear();
		this.responses.clear();
		this.announced = false;
		this.lacksPrimary = false;
		this.firstOfPrimary = null;
		this.nonce = this.state.randomId();
		this.stateTransfer.forget();
		if (this.state.hasGroup()) {
			this.transitions.join(Header.NO_GROUP, 0, CrashVector.of());
		}
	}

	public void tick() {
		long timeout = this.state.timing().viewChangeTimeoutNanos();
		long progressNanos = Math.max(this.attemptNanos, this.stateTransfer.lastProgressNanos());
		if (this.announced && this.state.nowNanos() - progressNanos > timeout) {
			startAttempt();
		}
		else if (this.stateTransfer.isOutdated()
				&& this.state.nowNanos() - this.attemptNanos > 2 * this.state.timing().heartbeatIntervalNanos()) {
			startAttempt();
		}
		if (!this.stateTransfer.isActive()
				&& this.state.nowNanos() - this.sentNanos >= this.state.timing().heartbeatIntervalNanos() * 2) {
			this.sentNanos = this.state.nowNanos();
			send();
		}
	}

	/**
	 * Answer the first round of another member's recovery.
	 */
	public void on(IncarnationRequest request) {
		this.state.send(request.header().from(),
				new IncarnationResponse(this.state.header(), request.nonce(), this.state.crashVector()));
	}

	/**
	 * Answer the second round of another member's recovery. The crash vector of the
	 * request has already been merged.
	 */
	public void on(Recovery request) {
		this.state.check(this.state.isNormal(), "only a normal replica answers RECOVERY");
		this.state.send(request.header().from(),
				new RecoveryResponse(this.state.header(), request.nonce(), this.state.crashVector(),
						this.state.isPrimary() ? this.state.log().history() : null, this.state.commitNumber(),
						this.state.kind()));
	}

	public void on(IncarnationResponse message) {
		if (message.header().groupId().equals(this.state.groupId())) {
			// This replica has already chosen its incarnation number, so only record the
			// incarnations that this late response reports
			this.transitions.learn(message.crashVector());
			return;
		}
		if (this.announced || !message.nonce().equals(this.nonce)) {
			this.state.network().ignored(message, "it responds to an earlier request");
			return;
		}
		UUID group = message.header().groupId();
		GroupLocation located = this.state.options().start().located();
		if (located != null && !located.groupId().equals(group)) {
			this.state.network().ignored(message, "it belongs to another group");
			return;
		}
		this.incarnations.put(message.header().from(), message);
		int responseCount = 0;
		CrashVector known = CrashVector.of();
		for (IncarnationResponse response : this.incarnations.values()) {
			if (response.header().groupId().equals(group)) {
				responseCount++;
				known = known.merge(response.crashVector())
					.with(response.header().from(), response.header().incarnation());
			}
		}
		if (responseCount >= this.state.quorums().neededOthersToRecover()) {
			this.transitions.join(group, known.get(this.state.self()) + 1, known);
			this.announced = true;
			startAttempt();
			this.sentNanos = this.state.nowNanos();
			send();
		}
	}

	/**
	 * Pick a higher incarnation number after learning of a later incarnation of this
	 * member. That incarnation reached only a few members before it crashed, so the
	 * quorum in the first round did not know of it. The change is safe because this
	 * incarnation has made no commitments yet.
	 */
	public void takeIncarnationAfter(CrashVector known) {
		UUID group = this.state.groupId();
		this.transitions.join(group, known.get(this.state.self()) + 1, this.state.crashVector().merge(known));
		this.firstOfPrimary = null;
		startAttempt();
	}

	/**
	 * Start a new attempt with a new nonce, so that responses to earlier attempts no
	 * longer count.
	 */
	public void startAttempt() {
		this.nonce = this.state.randomId();
		this.responses.clear();
		this.stateTransfer.cancel();
		this.attemptNanos = this.state.nowNanos();
		this.sentNanos = this.state.nowNanos() - this.state.timing().viewChangeTimeoutNanos();
	}

	private void send() {
		if (this.announced) {
			this.state.knownMembership()
				.broadcast(new Recovery(this.state.header(), this.nonce, this.state.crashVector()));
		}
		else {
			this.state.knownMembership().broadcast(new IncarnationRequest(this.state.header(), this.nonce));
		}
	}

	public void on(RecoveryResponse message) {
		if (this.announced && message.nonce().equals(this.nonce)) {
			this.responses.put(message.header().from(), message);
			this.state.witnesses().recordKind(message.header().from(), message.senderKind());
			RecoveryResponse first = this.firstOfPrimary;
			if (message.history() != null && (first == null || first.header().view() < message.header().view())) {
				this.firstOfPrimary = message;
			}
			evaluateResponses();
		}
		else {
			this.state.network().ignored(message, "it responds to an earlier request");
		}
	}

	/**
	 * Re-evaluate the responses after learning of a later incarnation of a member.
	 */
	public void onNewIncarnation() {
		if (this.announced && this.state.status() == Status.RECOVERING) {
			evaluateResponses();
		}
	}

	private void evaluateResponses() {
		RecoveryResponse best = best();
		if (this.responses.size() >= this.state.quorums().neededOthersToRecover()) {
			this.lacksPrimary = best == null;
		}
		if (best == null) {
			this.stateTransfer.cancel();
		}
		else if (!this.stateTransfer.isActive() && (this.state.kind().keepsState() || isHeldByFullMembers(best))) {
			History history = best.history();
			if (history != null) {
				this.stateTransfer.startFetch(new LogTarget(best.header().view(), history, best.commitNumber(),
						best.header().from(), () -> best() != null, null));
			}
		}
	}

	/**
	 * Return whether a quorum of full members has committed every entry that this witness
	 * may have acknowledged before it restarted. The primary's first response gives that
	 * op-number. Later responses would be a moving target under load.
	 */
	private boolean isHeldByFullMembers(RecoveryResponse ofPrimary) {
		RecoveryResponse first = Objects.requireNonNull(this.firstOfPrimary);
		long opNumber = Objects.requireNonNull(first.history()).opNumber();
		long holders = this.responses.values()
			.stream()
			.filter((response) -> !response.senderKind().isWitness() && response.commitNumber() >= opNumber)
			.count();
		return first.header().view() == ofPrimary.header().view() && holders >= this.state.quorums().replication();
	}

	/**
	 * Return the response to recover from, which is that of the primary of the latest
	 * view. There is none until a quorum has responded, or if this replica would be that
	 * primary.
	 */
	private @Nullable RecoveryResponse best() {
		this.responses.values()
			.removeIf((
					message) -> message.header().incarnation() < this.state.crashVector().get(message.header().from()));
		if (this.responses.size() < this.state.quorums().neededOthersToRecover()) {
			return null;
		}
		long view = 0;
		for (RecoveryResponse response : this.responses.values()) {
			view = Math.max(view, response.header().view());
		}
		RecoveryResponse best = this.responses.get(this.state.configuration().primary(view));
		boolean fromPrimary = best != null && best.header().view() == view && best.history() != null;
		return fromPrimary ? best : null;
	}

}
