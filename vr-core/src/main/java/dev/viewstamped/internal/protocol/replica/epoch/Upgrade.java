package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import org.jspecify.annotations.Nullable;

/**
 * Finalizes a rolling upgrade at the primary by raising the group's protocol and
 * application versions through the log. Until then, every replica can be rolled back,
 * because the old release can read everything that is written. Afterwards, a rollback is
 * impossible. The primary therefore waits until all members and standbys have supported
 * the newer versions for the soak time before it appends the entry. The entry takes
 * effect when it is applied. Not in the paper.
 * <p>
 * A new group has nothing to roll back to. Its first entry sets the versions that all its
 * initial members support and starts the replicated time, so requests wait for that
 * entry.
 */
public final class Upgrade {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final CommandSequencer sequencer;

	private final ClientRequests requests;

	private final OperatorReplies replies;

	/** Requests from operators to upgrade without waiting for the soak time. */
	private final List<OperatorReplies.PendingRequest> waiting = new ArrayList<>();

	/** The versions that all replicas have supported since the soak time started. */
	private Versions possible = Versions.FIRST;

	private long sinceNanos;

	/** The epoch and view in which this primary started the soak time. */
	private long epoch = -1;

	private long view;

	/** Whether all replicas are ready, so that the upgrade entry should be appended. */
	private boolean due;

	/** The versions for the first entry of a new group, until it is appended. */
	private @Nullable Versions pendingInitialVersions;

	public Upgrade(ReplicaState state, FailureDetector failureDetector, LogApplier applier, NormalCase normalCase,
			CommandSequencer sequencer, ClientRequests requests, OperatorReplies replies) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.applier = applier;
		this.normalCase = normalCase;
		this.sequencer = sequencer;
		this.requests = requests;
		this.replies = replies;
	}

	/**
	 * Check which versions the other replicas support. The soak time restarts when the
	 * primary changes, and whenever a replica is rolled back or is absent, even just for
	 * a restart. It does not run until each replica has found that it can read the state.
	 * A release that keeps crashing or misreads the state can thus still be rolled back.
	 */
	public void tick() {
		this.due = false;
		if (!this.state.isPrimary()) {
			this.epoch = -1;
			return;
		}
		VersionSupport support = new VersionSupport(this.state, this.failureDetector);
		Versions common = support.common();
		boolean allStable = support.silent() == null && support.stopping() == null && refusing(support) == null;
		boolean allRead = notPassed(support) == null;
		boolean same = this.epoch == this.state.epoch() && this.view == this.state.view();
		if (!same || !allStable || !allRead || !common.equals(this.possible)) {
			this.epoch = this.state.epoch();
			this.view = this.state.view();
			this.possible = common;
			this.sinceNanos = this.state.nowNanos();
		}
		boolean soaked = !this.waiting.isEmpty() || (allRead && remainingNanos() == 0);
		this.due = soaked && !agreed().cover(common) && allStable;
	}

	private static @Nullable String refusing(VersionSupport support) {
		return support.withStateCheck((check) -> check == StateCheck.REFUSED);
	}

	private static @Nullable String notPassed(VersionSupport support) {
		return support.withStateCheck((check) -> check != StateCheck.PASSED);
	}

	/**
	 * Called when the replica becomes normal in a view. The primary of a new group holds
	 * back requests until the first log entry, which sets the protocol and application
	 * versions, is applied.
	 * @param initialVersions the versions for that entry, or {@code null} if this process
	 * expects no such entry
	 */
	public void enteredView(@Nullable Versions initialVersions) {
		this.pendingInitialVersions = null;
		if (this.state.isPrimary() && this.state.log().opNumber() == 0 && initialVersions != null) {
			this.pendingInitialVersions = initialVersions;
			this.sequencer.blockUntilApplied(1);
		}
	}

	/**
	 * Append the first entry of a new group once enough members have reported their wall
	 * clocks to give it a timestamp.
	 */
	private void appendInitialVersions() {
		Versions versions = this.pendingInitialVersions;
		if (versions != null && this.state.isPrimary() && !this.sequencer.awaitsClocks()) {
			this.pendingInitialVersions = null;
			append(versions);
		}
	}

	private void append(Versions versions) {
		this.normalCase.propose(Operation.UPGRADE, new MembershipPayload.NewVersions(versions).encode());
		this.sequencer.blockUntilApplied(this.state.log().opNumber());
	}

	/**
	 * Append the upgrade entry if it is due and possible, and reply to the operators that
	 * wait for it.
	 */
	void proceed() {
		appendInitialVersions();
		if (this.due && mayAppend()) {
			// Check the versions again: a standby may have joined since the last tick
			tick();
		}
		if (this.due && mayAppend()) {
			this.due = false;
			append(this.possible);
		}
		if (!this.waiting.isEmpty()) {
			checkWaiting();
		}
	}

	/**
	 * Return whether the upgrade can be appended now. No entry that changes the members
	 * or standbys may be in flight.
	 */
	private boolean mayAppend() {
		return this.requests.acceptsOwnEntry()
				&& this.state.knownMembership().membership().checkedEpoch() == this.state.epoch()
				&& this.applier.lastMembership().standbys().equals(agreedMembership().standbys());
	}

	/**
	 * Handle an operator's request to upgrade immediately.
	 */
	void on(OperatorReplies.PendingRequest pending) {
		tick();
		String refusal = whyImpossible();
		if (refusal != null) {
			this.replies.send(pending, Outcome.INVALID, refusal, 0);
			return;
		}
		this.replies.add(this.waiting, pending);
		tick();
		proceed();
	}

	private @Nullable String whyImpossible() {
		VersionSupport support = new VersionSupport(this.state, this.failureDetector);
		String behind = support.behind();
		if (agreed().cover(support.common())) {
			return (behind != null) ? "The group remains on " + agreed() + ": " + behind
					+ ". Upgrade the outdated replicas and retry the request." : null;
		}
		String refusing = refusing(support);
		if (refusing != null) {
			return "The release of " + refusing + " cannot use the state. Roll it back, or deploy a fixed one.";
		}
		String silent = support.silent();
		return (silent != null)
				? "There is no contact with " + silent + ". After the upgrade, a replica with an "
						+ "older release cannot rejoin. Check that all replicas are running and retry the request."
				: null;
	}

	private void checkWaiting() {
		if (!this.state.isPrimary()) {
			replyToWaiting(Outcome.NO_PRIMARY,
					"Member " + this.state.self() + " is no longer the primary. Retry the request.");
		}
		else if (agreed().cover(new VersionSupport(this.state, this.failureDetector).common())) {
			replyToWaiting(Outcome.ACCEPTED, "The group has agreed on " + agreed() + ".");
		}
		else if (!this.sequencer.awaitsUpgrade()) {
			String refusal = whyImpossible();
			if (refusal != null) {
				replyToWaiting(Outcome.INVALID, refusal);
			}
		}
	}

	private void replyToWaiting(Outcome outcome, String message) {
		this.waiting.forEach((pending) -> this.replies.send(pending, outcome, message, 0));
		this.waiting.clear();
	}

	void forget(long origin) {
		this.waiting.removeIf((pending) -> pending.origin() == origin);
	}

	private Versions agreed() {
		return agreedMembership().versions();
	}

	private Membership agreedMembership() {
		return this.state.knownMembership().membership();
	}

	/**
	 * Return the remaining soak time, or {@link UpgradeOptions#NEVER} if only an operator
	 * can start the upgrade.
	 */
	private long remainingNanos() {
		long soakNanos = this.state.options().upgrades().soakNanos();
		return (soakNanos == UpgradeOptions.NEVER) ? UpgradeOptions.NEVER
				: Math.max(0, soakNanos - (this.state.nowNanos() - this.sinceNanos));
	}

	public UpgradeReport report() {
		VersionSupport support = new VersionSupport(this.state, this.failureDetector);
		Versions common = support.common();
		return new UpgradeReport(this.state.options().upgrades().build(), common,
				agreed().cover(common) ? support.behind() : waitingFor(common, support));
	}

	private String waitingFor(Versions next, VersionSupport support) {
		String silent = support.silent();
		if (silent != null) {
			return "all members and standbys to be reachable: no contact with " + silent;
		}
		String stopping = support.stopping();
		if (stopping != null) {
			return "all members and standbys to keep running; about to stop: " + stopping;
		}
		String notPassed = notPassed(support);
		if (notPassed != null) {
			return "all members and standbys to find that they can read the state; see the health of " + notPassed;
		}
		if (!this.state.isPrimary()) {
			return "the primary to upgrade the group to " + next;
		}
		if (this.sequencer.awaitsUpgrade()) {
			return "a quorum of the members to acknowledge op " + this.state.log().opNumber();
		}
		long remainingNanos = remainingNanos();
		if (remainingNanos == UpgradeOptions.NEVER) {
			return "an operator to upgrade the group to " + next + " (" + this.state.options().advice().upgrade() + ")";
		}
		long seconds = remainingNanos / 1_000_000_000;
		return ((seconds >= 100) ? seconds / 60 + " min" : seconds + " s") + " to pass before the group upgrades to "
				+ next + "; until then, any replica can be rolled back to the previous release";
	}

}
