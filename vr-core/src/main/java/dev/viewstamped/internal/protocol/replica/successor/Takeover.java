package dev.viewstamped.internal.protocol.replica.successor;

import java.util.Set;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Epochs;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.successor.Arbitration.Verdict;

/**
 * Decides when one of two voters continues without the other. Not in the paper.
 * <p>
 * Two voters commit and read only together. Each therefore has every acknowledged
 * command, and ends the group by leaving it. A survivor lacks only the promise that the
 * other does not continue too, which a claim in the {@link Arbitration} gives. It stays
 * in its group until it has won, so an arbiter that is down does no harm. Timers decide
 * only when a claim is made, and never who wins.
 */
final class Takeover {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Epochs epochs;

	private final ContactWatch contact;

	private final Arbitration arbitration;

	private long stalledNanos = Peer.NEVER;

	Takeover(ReplicaState state, FailureDetector failureDetector, Epochs epochs, ContactWatch contact,
			Arbitration arbitration) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.epochs = epochs;
		this.contact = contact;
		this.arbitration = arbitration;
	}

	/**
	 * Return whether a configuration is one in which a voter can take over.
	 */
	private static boolean appliesTo(Configuration configuration) {
		return configuration.size() == 2 && configuration.replicationQuorum() == 2;
	}

	Arbitration arbitration() {
		return this.arbitration;
	}

	void tick() {
		boolean hasQuorum = this.failureDetector.quorum().hasQuorum();
		if (hasQuorum) {
			this.arbitration.withdraw();
		}
		if (hasQuorum || !isPossible()) {
			this.stalledNanos = Peer.NEVER;
		}
		else if (this.stalledNanos == Peer.NEVER) {
			this.stalledNanos = this.state.nowNanos();
		}
		else if (this.state.nowNanos() - this.stalledNanos >= patienceNanos()) {
			this.arbitration.claim(this.state.epoch());
		}
		this.arbitration.tick();
	}

	private long patienceNanos() {
		return this.state.timing().viewChangeTimeoutNanos() * (this.failureDetector.isEligible(this.state.self())
				? PolicyTiming.CLAIM_AFTER_TIMEOUTS : PolicyTiming.UNFIT_CLAIM_AFTER_TIMEOUTS);
	}

	/**
	 * Return whether this replica must now capture its log and leave its group, in one
	 * step. It does so even if the other voter is back, because that voter could no
	 * longer take over in this epoch.
	 */
	boolean isDue() {
		return this.arbitration.verdict(this.state.epoch()) == Verdict.WON && isPossible();
	}

	/**
	 * Return whether this replica may still take over, and must therefore not consent to
	 * a standby's automatic recovery.
	 */
	boolean precedesRecoveryOf(int memberId) {
		Verdict verdict = this.arbitration.verdict(this.state.epoch());
		return !this.state.configuration().contains(memberId) && (verdict == null || verdict == Verdict.WON)
				&& isPossibleWithSharedArbiter() && this.arbitration.mayBeSharedWith(other());
	}

	/**
	 * Return whether another replica may have taken over in a configuration. It cannot
	 * have without this replica's token, if this replica is its other voter.
	 */
	boolean mayHaveHappenedIn(Configuration configuration) {
		return appliesTo(configuration)
				&& (this.arbitration.hasAnnouncedToken() || !configuration.contains(this.state.self()));
	}

	/**
	 * Decide whether this replica helps a member to recover. The other of two voters may
	 * have taken over before it restarted, and its recovery would then revive a group
	 * that has been replaced. Only a claim rules that out, and a takeover is then
	 * preferred.
	 */
	boolean allowsRecoveryOf(int memberId) {
		if (this.state.isMember() && mayHaveHappenedIn(this.state.configuration())) {
			this.arbitration.claim(this.state.epoch());
			if (this.arbitration.verdict(this.state.epoch()) != Verdict.WON || isPossible()) {
				return false;
			}
		}
		// The new incarnation does not know which token the old one has announced
		this.state.reported().forgetArbiterCheck(memberId);
		return true;
	}

	private boolean isPossible() {
		return isPossibleWithSharedArbiter() && this.arbitration.isSharedWith(other());
	}

	private boolean isPossibleWithSharedArbiter() {
		if (!isOneOfTwoVoters() || isEpochEnding()) {
			return false;
		}

		// A recovery to which this replica has consented may succeed without a claim
		return Set.of(other()).containsAll(this.contact.supported());
	}

	private boolean isOneOfTwoVoters() {
		return appliesTo(this.state.configuration()) && this.state.isMember() && this.state.status().hasLog()
				&& !this.state.isOutsideEpoch();
	}

	/**
	 * Return whether a reconfiguration may have been committed, after which other
	 * replicas can commit without this one.
	 */
	private boolean isEpochEnding() {
		return this.state.participants().endsEpoch() || this.epochs.nextEpoch() > this.state.epoch()
				|| this.epochs.relocation() != null;
	}

	/**
	 * Return the ID of the other voter.
	 */
	int other() {
		return this.state.configuration()
			.members()
			.stream()
			.mapToInt(Member::memberId)
			.filter((memberId) -> memberId != this.state.self())
			.findFirst()
			.orElseThrow();
	}

}
