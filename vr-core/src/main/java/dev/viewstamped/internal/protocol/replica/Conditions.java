package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.core.KnownMembership;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Quorums;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.startup.Bootstrap;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses why a replica cannot serve, such as a missing quorum or an ongoing recovery.
 */
final class Conditions {

	private static final int LASTING_TIMEOUTS = 5;

	private final ReplicaState state;

	private final SubProtocols protocols;

	private final long startedNanos;

	Conditions(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
		this.startedNanos = state.nowNanos();
	}

	@Nullable Condition current() {
		if (this.state.status() == Status.STOPPED) {
			return this.state.stopCondition();
		}
		if (this.state.status() == Status.RECOVERING) {
			return recovering();
		}
		if (this.state.status() == Status.TRANSITIONING || this.state.status() == Status.RETIRED) {
			return Objects.requireNonNullElseGet(lostMajorityOfLatestEpoch(), this::betweenEpochs);
		}
		Condition disk = this.state.durability().condition();

		if (this.state.isStandby() && !this.state.hasAutopilot()) {
			return this.protocols.primaryLink.isBroken() ? new Condition.PrimaryUnreachable(this.state.primary())
					: Objects.requireNonNullElseGet(disk, this::standby);
		}
		int missing = this.protocols.failureDetector.quorum().missing();
		if (missing > 0) {
			return withoutQuorum(missing);
		}
		Condition missingEntries = this.state.isNormal() ? null
				: this.state.witnesses().missingEntries(this.protocols.failureDetector::isInContact);
		if (missingEntries != null) {
			return missingEntries;
		}
		if (this.protocols.primaryLink.isBroken()) {
			return new Condition.PrimaryUnreachable(this.state.primary());
		}
		if (this.state.isNormal() && !this.protocols.applier.hasCaughtUp()) {
			return new Condition.Recovering(Phase.APPLYING_LOG, this.protocols.applier.appliedNumber(),
					this.protocols.applier.firstCommitNumber());
		}
		if (this.state.isStandby() && !this.protocols.applier.hasCaughtUp()) {
			return progress(Code.RECOVERING);
		}
		if (isUnlistedInNextEpoch()) {
			return new Condition.Recovering(Phase.AWAITING_EPOCH, 0,
					new Quorums(this.protocols.applier.lastMembership().configuration()).neededOthersToRecover());
		}
		if (disk != null) {
			return disk;
		}
		boolean fetching = this.protocols.stateTransfer.isActive() || this.protocols.stateTransfer.report() != null;
		Condition condition = fetching ? progress(Code.STATE_TRANSFER) : this.state.witnesses().warning();
		condition = (condition != null) ? condition : this.state.memory().condition();
		return (condition == null && this.state.stalls().isSlow(this.state.nowNanos()))
				? new Condition.SlowProcess(this.state.isPrimary()) : condition;
	}

	/**
	 * Return whether the pending reconfiguration names an earlier incarnation of this
	 * member. If so, this replica must recover again in the next epoch before it counts
	 * for quorums, and a rolling restart must not stop another member until then.
	 */
	private boolean isUnlistedInNextEpoch() {
		if (!this.state.knownMembership().endsEpoch()) {
			return false;
		}
		Membership next = this.protocols.applier.lastMembership();
		return next.configuration().contains(this.state.self())
				&& next.incarnation(this.state.self()) != this.state.incarnation();
	}

	/**
	 * Return a no-quorum condition if this replica is between epochs and a majority of
	 * the latest epoch's members has long been silent. This applies only to a group that
	 * uses discovery, where silent members may never return.
	 */
	private @Nullable Condition lostMajorityOfLatestEpoch() {
		if (!this.state.hasAutopilot() || this.state.status() == Status.RETIRED) {
			return null;
		}
		Configuration own = this.state.configuration();
		Configuration latest = Objects.requireNonNullElse(this.protocols.epochs.nextConfiguration(), own);
		int missing = latest.majority() - (latest.size() - longSilent(latest).size());
		List<Integer> gone = withSilentStandbys(
				Stream.concat(longSilent(own).stream(), longSilent(latest).stream()).toList());
		return (missing > 0) ? new Condition.NoQuorum(missing, latest.size(), true, gone) : null;
	}

	/**
	 * An operator must confirm the loss of standbys too, which may have been promoted,
	 * and of the members that have not returned since an earlier recovery. This replica
	 * has no connection to those whose admission is only in its log.
	 */
	private List<Integer> withSilentStandbys(List<Integer> members) {
		KnownMembership knownMembership = this.state.knownMembership();
		Set<Integer> standbys = new TreeSet<>(knownMembership.promotableStandbys());
		Membership logged = this.protocols.applier.appliedMembership();
		for (long op = this.protocols.applier.appliedNumber() + 1; op <= this.state.log().opNumber()
				&& !members.isEmpty(); op++) {
			logged = LogApplier.membershipAfter(logged, this.state.log().get(op));
			logged.standbys().stream().filter((it) -> !it.leaving()).forEach((it) -> standbys.add(it.memberId()));
		}
		logged.ancestry().absent().forEach((member) -> standbys.add(member.memberId()));
		standbys.removeIf((id) -> (id == this.state.self() || knownMembership.isKnown(id)) && !isLongSilent(id));
		return Stream.concat(members.stream(), standbys.stream()).distinct().toList();
	}

	private List<Integer> longSilent(Configuration configuration) {
		return configuration.members().stream().map(Member::memberId).filter(this::isLongSilent).toList();
	}

	private boolean isLongSilent(int memberId) {
		long lastingNanos = LASTING_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
		return memberId != this.state.self() && this.protocols.failureDetector.silentNanos(memberId) > lastingNanos;
	}

	private Condition betweenEpochs() {
		if (!this.state.isOutsideEpoch()) {
			return new Condition.EnteringEpoch(this.protocols.epochs.nextEpoch(), progress(Code.STATE_TRANSFER));
		}
		int started = this.protocols.epochs.startedMembers();
		if (this.state.isMember()) {
			return new Condition.Recovering(Phase.AWAITING_EPOCH, started,
					this.state.quorums().neededOthersToRecover());
		}
		return new Condition.Retired(this.state.configuration(), started, this.state.quorums().viewChange(),
				this.state.status() == Status.RETIRED);
	}

	private Condition standby() {
		boolean fetching = !this.state.isNormal() || this.protocols.stateTransfer.report() != null;
		return new Condition.Standby(this.state.self(), this.state.epoch(),
				fetching ? 0 : this.protocols.normalCase.ownLag(), fetching ? progress(Code.STATE_TRANSFER) : null);
	}

	private Condition withoutQuorum(int missing) {
		List<Integer> blank = new ArrayList<>(this.protocols.failureDetector.blank());
		blank.removeIf(this.protocols.bootstrap::isStillForming);
		// The other members can recover from the primary's log for as long as its view
		// lasts
		boolean hasPrimary = this.state.isNormal() && !blank.contains(this.state.primary());
		// A new group has lost nothing, although its members report having no state until
		// they enter its first view
		boolean isNew = this.state.commitNumber() == this.state.log().originOpNumber()
				&& !this.protocols.normalCase.isPrimarySilent();
		if (!isNew && this.state.configuration().size() - blank.size() < neededWithState(hasPrimary)) {
			return new Condition.StateLost(blank, neededWithState(hasPrimary),
					this.state.kind().keepsState() ? this.state.commitNumber() : -1,
					this.protocols.forcedRecovery.mayLoseCommands() ? OnStateLoss.CONTINUE
							: this.state.options().policy().onStateLoss());
		}
		List<Integer> silent = longSilent(this.state.configuration());
		return new Condition.NoQuorum(missing, this.state.configuration().size(),
				silent.size() >= missing && this.state.kind().keepsState(), this.state.hasAutopilot()
						? withSilentStandbys(silent.stream().filter((id) -> !blank.contains(id)).toList()) : List.of());
	}

	private Condition recovering() {
		if (this.protocols.stateTransfer.isActive()) {
			return progress(Code.RECOVERING);
		}
		if (this.protocols.bootstrap.isBound()) {
			return new Condition.Recovering(Phase.FORMING);
		}
		Condition lost = stateLost();
		if (lost != null) {
			return lost;
		}
		Bootstrap bootstrap = this.protocols.bootstrap;
		Condition restoring = bootstrap.areAllWithoutState()
				? this.protocols.restore.condition(bootstrap.latestResponses().values()) : null;
		if (restoring != null) {
			return restoring;
		}
		if (this.state.configuration().size() == 1 && this.state.bootstrapConsent().isAllowed()) {
			return new Condition.Recovering(Phase.DISCOVERING_MEMBERS);
		}
		String diskProblem = this.state.durability().whyStateLost();
		if (this.protocols.recovery.hasFoundGroup()) {
			return new Condition.Recovering(Phase.AWAITING_RESPONSES, this.protocols.recovery.responseCount(),
					this.state.quorums().neededOthersToRecover(), diskProblem);
		}
		return new Condition.Recovering(Phase.PROBING, this.protocols.bootstrap.latestResponses().size(),
				this.state.configuration().size() - 1, diskProblem);
	}

	private @Nullable Condition stateLost() {
		int others = this.state.configuration().size() - 1;
		List<Integer> refusing = new ArrayList<>();
		if (!this.state.bootstrapConsent().isAllowed()) {
			refusing.add(this.state.self());
		}
		boolean anyFormed = false;
		for (HelloResponse response : this.protocols.bootstrap.latestResponses().values()) {
			anyFormed |= response.status() == BootstrapStatus.FORMED;
			if (!response.mayBootstrap()) {
				refusing.add(response.header().from());
			}
		}
		Collections.sort(refusing);
		boolean allResponded = this.protocols.bootstrap.latestResponses().size() == others;
		if (allResponded && !anyFormed && !refusing.isEmpty() && !this.protocols.recovery.hasFoundGroup()) {
			return new Condition.BootstrapRefused(refusing, this.state.configuration().size(),
					this.state.durability().whyStateLost());
		}
		boolean longEnough = this.state.nowNanos() - this.startedNanos > 3
				* this.state.timing().viewChangeTimeoutNanos();
		int blank = this.protocols.failureDetector.blank().size();
		boolean formed = anyFormed || this.protocols.recovery.hasFoundGroup()
				|| this.state.options().start().located() != null;
		int needed = neededWithState(!this.protocols.recovery.lacksPrimary());
		if (longEnough && formed && others - blank < needed) {
			return new Condition.StateLost(this.protocols.failureDetector.blank(), needed, -1,
					this.state.options().policy().onStateLoss());
		}
		int neededToRecover = this.state.quorums().neededOthersToRecover();
		if (longEnough && formed && others - blank < neededToRecover) {
			return new Condition.CannotRecover(others - blank, neededToRecover);
		}
		return null;
	}

	/**
	 * Return how many members must have state for the group to continue. With a primary,
	 * there must be enough to commit, or to let the others recover. Without a primary,
	 * there must be enough to start a new view.
	 */
	private int neededWithState(boolean hasPrimary) {
		Quorums quorums = this.state.quorums();
		return hasPrimary ? Math.min(quorums.replication(), quorums.neededOthersToRecover()) : quorums.viewChange();
	}

	private Condition.Fetching progress(Code code) {
		LogTarget target = this.protocols.stateTransfer.target();
		return new Condition.Fetching(code, this.protocols.stateTransfer.report(),
				this.protocols.stateTransfer.reachedOpNumber(),
				(target != null) ? target.history().opNumber() : this.state.log().opNumber(),
				this.protocols.stateTransfer.isOutrun());
	}

}
