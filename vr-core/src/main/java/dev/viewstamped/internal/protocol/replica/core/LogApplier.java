package dev.viewstamped.internal.protocol.replica.core;

import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.session.CachedReply;
import dev.viewstamped.internal.protocol.replica.session.ClientTable;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed log entries to the state machine in order on every replica (§4.1
 * steps 5 and 7), updates the client table and replies to clients. The reply comes from
 * the primary, or from the backup that it was delegated to. A witness that keeps only the
 * log applies just the operations that concern the group itself.
 */
public final class LogApplier {

	/** The time after which applying entries yields to the event loop's other work. */
	public static final long MAX_NANOS = 20_000_000;

	private static final byte[] EMPTY = {};

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final OldPages oldPages;

	private final ReplyRoutes routes;

	private final ClientTable clientTable;

	private final InFlightRequests inFlight;

	private final Consumer<Entry> onApplied;

	private long appliedNumber;

	private long lastWriteNanos;

	private long firstCommitNumber = Long.MAX_VALUE;

	public LogApplier(ReplicaState state, StateMachine stateMachine, ReplyRoutes routes, Consumer<Entry> onApplied) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.oldPages = stateMachine.oldPages();
		this.routes = routes;
		this.onApplied = onApplied;
		this.inFlight = new InFlightRequests();
		this.clientTable = new ClientTable(this.inFlight::evicted);
	}

	public long appliedNumber() {
		return this.appliedNumber;
	}

	/**
	 * Return the replicated time of the last applied command, or 0 if there was none.
	 */
	public long lastWriteNanos() {
		return this.lastWriteNanos;
	}

	/**
	 * Return whether this incarnation has applied all entries that were committed when it
	 * recovered. Until then, its state may be much older than the member's state before
	 * the restart.
	 */
	public boolean hasCaughtUp() {
		return this.appliedNumber >= this.firstCommitNumber;
	}

	/**
	 * Return the commit-number at which this incarnation first became normal, or
	 * {@code Long.MAX_VALUE} if it has not been normal yet.
	 */
	public long firstCommitNumber() {
		return this.firstCommitNumber;
	}

	public OldPages oldPages() {
		return this.oldPages;
	}

	public ClientTable clientTable() {
		return this.clientTable;
	}

	public CallClassifier calls() {
		return this.stateMachine.calls();
	}

	public InFlightRequests inFlight() {
		return this.inFlight;
	}

	/**
	 * Rebuild the in-flight requests when the replica becomes normal, because the
	 * uncommitted tail of its log may have been replaced.
	 */
	public void becameNormal() {
		if (this.firstCommitNumber == Long.MAX_VALUE) {
			this.firstCommitNumber = this.state.commitNumber();
		}
		this.inFlight.rebuild(this.state.log(), this.appliedNumber);
	}

	/**
	 * Adopt the state of a checkpoint instead of applying the entries that it covers.
	 * @param opNumber the last op-number that the checkpoint covers
	 * @param writeNanos the time of its last command
	 * @param clients the client table
	 * @param membership the membership as of the checkpoint
	 */
	public void install(long opNumber, long writeNanos, ClientTableSnapshot clients, Membership membership) {
		this.appliedNumber = opNumber;
		this.lastWriteNanos = writeNanos;
		adoptMembership(membership);
		this.clientTable.restore(clients);
		this.inFlight.rebuild(this.state.log(), opNumber);
	}

	/**
	 * Apply committed entries, stopping early if the event loop needs to do other work.
	 * @param budget the maximum number of entries to apply
	 * @return whether committed entries remain, and need not wait for a sweep
	 */
	public boolean applyCommitted(int budget) {
		if (this.state.commitNumber() > this.appliedNumber) {
			// Let the other replicas make progress in the meantime
			this.state.network().flush();
		}
		int remaining = budget;
		long startNanos = this.state.time().monotonicNanos();
		while (this.appliedNumber < this.state.commitNumber() && this.state.status() != Status.STOPPED) {
			boolean timeUp = remaining < budget && this.state.time().monotonicNanos() - startNanos > MAX_NANOS;
			if (remaining-- == 0 || timeUp) {
				return true;
			}
			if (this.appliedNumber == 0) {
				this.state.knownMembership().applied(appliedMembership());
			}
			Entry entry = this.state.log().get(this.appliedNumber + 1);
			if (!makeRoomFor(entry)) {
				return false;
			}
			applyCommitted(entry);
			if (this.state.status() != Status.STOPPED) {
				this.appliedNumber++;
				this.stateMachine.reached(entry.timestampNanos(), appliedMembership().versions());
				this.inFlight.applied(entry);
				this.onApplied.accept(entry);
			}
		}
		return false;
	}

	/**
	 * Make room for the pages that an entry replaces.
	 * @return whether the entry can be applied now
	 */
	private boolean makeRoomFor(Entry entry) {
		if (entry.operation() != Operation.COMMAND) {
			return true;
		}
		if (this.oldPages.isBehind()) {
			return false;
		}
		try {
			this.stateMachine.prepareFor(entry.payload());
		}
		catch (IllegalArgumentException ex) {
			this.state.stop(new Condition.Failed(Activity.APPLY_ENTRY, entry.opNumber(), ex));
			return false;
		}
		return !this.oldPages.isBehind();
	}

	/**
	 * Run a query against the current state.
	 * @return the result, or {@code null} if a failure stopped the replica
	 * @see StateMachine#answer(byte[], long)
	 */
	public @Nullable HandlerResult query(byte[] query, long sinceOpNumber) {
		try {
			return this.stateMachine.answer(query, sinceOpNumber);
		}
		catch (Throwable ex) {
			this.state.stop(new Condition.Failed(Activity.RUN_QUERY, 0, ex));
			return null;
		}
	}

	/**
	 * Return whether a map entry expires by the given time but has not been removed yet,
	 * so that a read would wrongly see it.
	 * @see StateMachine#nextExpiryNanos()
	 */
	public boolean missesExpiryAt(long timeNanos) {
		return this.stateMachine.nextExpiryNanos() <= timeNanos;
	}

	public StateQuota quota(long quotaBytes) {
		return this.stateMachine.quota(quotaBytes);
	}

	private void applyCommitted(Entry entry) {
		switch (entry.operation()) {
			case REGISTER, COMMAND, ACKNOWLEDGE -> applyRequest(entry);
			case ADMIT, DISMISS, RECONFIGURE, CHECK_EPOCH, UPGRADE -> change(entry);
			case ADVANCE_TIME -> {
				// Nothing to do here: the apply loop advances the time for every entry
			}
		}
	}

	private void applyRequest(Entry entry) {
		if (!this.state.kind().keepsState()) {
			return;
		}
		if (entry.operation() == Operation.REGISTER) {
			register(entry);
		}
		else {
			request(entry);
		}
	}

	private void request(Entry entry) {
		byte[] result = null;
		if (entry.operation() == Operation.COMMAND) {
			// Later entries depend on this one, so apply it even if its session is gone
			result = apply(entry);
			if (result == null) {
				return;
			}
			this.lastWriteNanos = entry.timestampNanos();
		}
		ClientTableEntry session = this.clientTable.find(entry.client(), entry.session());
		if (session == null) {
			this.inFlight.evicted(entry.session());
			reply(new Evicted(this.state.groupId(), entry.client(), entry.session()));
			return;
		}
		CachedReply stored = this.clientTable.record(session, entry, result);
		if (stored != null && sendsReplyTo(entry)) {
			reply(entry.client(), stored);
		}
	}

	public Membership appliedMembership() {
		return (this.appliedNumber == 0) ? Membership.first(firstConfiguration())
				: this.state.knownMembership().appliedMembership();
	}

	/**
	 * Return the membership that will result once the whole log is applied.
	 */
	public Membership lastMembership() {
		Membership membership = appliedMembership();
		for (long op = this.appliedNumber + 1; op <= this.state.log().opNumber(); op++) {
			membership = membershipAfter(membership, this.state.log().get(op));
		}
		return membership;
	}

	/**
	 * Return the configuration of epoch 0. In a later epoch, it is read from the first
	 * reconfiguration in the log. A replica that lacks that entry was a member of epoch
	 * 0, and still has that configuration.
	 */
	private Configuration firstConfiguration() {
		for (long op = 1; this.state.epoch() > 0 && op <= this.state.log().opNumber(); op++) {
			Entry entry = this.state.log().get(op);
			if (entry.operation() == Operation.RECONFIGURE) {
				return MembershipPayload.Change.decode(entry.payload()).replaced();
			}
		}
		return (this.state.epoch() == 0) ? this.state.configuration()
				: this.state.knownMembership().appliedMembership().configuration();
	}

	private void change(Entry entry) {
		try {
			adoptMembership(membershipAfter(this.state.knownMembership().appliedMembership(), entry));
		}
		catch (IllegalArgumentException ex) {
			this.state.stop(new Condition.Failed(Activity.APPLY_ENTRY, entry.opNumber(), ex));
		}
	}

	private void adoptMembership(Membership membership) {
		this.state.knownMembership().applied(membership);
		Versions supported = this.state.options().upgrades().build().newest();
		if (!supported.cover(membership.versions())) {
			this.state.stop(new Condition.Outdated(membership.versions(), supported));
		}
	}

	/**
	 * Return the membership after an entry. This involves no up-call to the service
	 * (§7.1).
	 */
	public static Membership membershipAfter(Membership before, Entry entry) {
		if (entry.operation() == Operation.ADMIT) {
			return MembershipPayload.NewStandby.decode(entry.payload()).applyTo(before);
		}
		if (entry.operation() == Operation.RECONFIGURE) {
			MembershipPayload.Change change = MembershipPayload.Change.decode(entry.payload());
			return (change.next().epoch() == before.epoch() + 1) ? change.applyTo(before, entry.viewstamp()) : before;
		}
		if (entry.operation() == Operation.DISMISS) {
			return MembershipPayload.Dismissal.decode(entry.payload()).applyTo(before);
		}
		if (entry.operation() == Operation.UPGRADE) {
			return MembershipPayload.NewVersions.decode(entry.payload()).applyTo(before);
		}
		return (entry.operation() != Operation.CHECK_EPOCH) ? before
				: new Membership(before.configuration(), before.incarnations(), before.oldConfiguration(),
						before.epochStart(), before.standbys(), before.nextMemberId(),
						Math.max(before.checkedEpoch(), entry.epoch()), before.versions(), before.ancestry());
	}

	private boolean sendsReplyTo(Entry entry) {
		boolean delegated = this.inFlight.isReplyDelegated(entry.session(), entry.requestNumber());
		return delegated ? this.state.isBackup() : this.state.isPrimary();
	}

	private byte @Nullable [] apply(Entry entry) {
		try {
			return this.stateMachine.apply(entry.viewstamp(), entry.timestampNanos(), entry.payload());
		}
		catch (Throwable ex) {
			this.state.stop(new Condition.Failed(Activity.APPLY_ENTRY, entry.opNumber(), ex));
			return null;
		}
	}

	private void register(Entry entry) {
		ClientTableEntry session;
		try {
			session = this.clientTable.register(entry);
		}
		catch (IllegalArgumentException ex) {
			this.state.stop(new Condition.Failed(Activity.APPLY_ENTRY, entry.opNumber(), ex));
			return;
		}
		if (this.state.isPrimary()) {
			Viewstamp opened = (session != null) ? session.opened() : entry.viewstamp();
			reply(entry.client(), 0, opened, (session != null) ? Outcome.EXECUTED : Outcome.TOO_MANY_SESSIONS, EMPTY);
		}
	}

	public void reply(UUID client, CachedReply stored) {
		reply(client, stored.requestNumber(), stored.viewstamp(), stored.outcome(), stored.result());
	}

	/**
	 * Send the existing session to a client that registers again.
	 */
	public void replyRegistered(ClientTableEntry session) {
		reply(session.client(), 0, session.opened(), Outcome.EXECUTED, EMPTY);
	}

	private void reply(UUID client, long requestNumber, Viewstamp viewstamp, Outcome outcome, byte[] result) {
		this.routes.reply(new Reply(this.state.groupId(), client, this.state.epoch(), this.state.view(), requestNumber,
				viewstamp, outcome, result));
	}

	private void reply(Evicted evicted) {
		if (this.state.isPrimary()) {
			this.routes.reply(evicted);
		}
	}

}
