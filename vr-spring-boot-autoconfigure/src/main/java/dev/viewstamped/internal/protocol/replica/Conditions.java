package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.TargetMembers;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Remedy;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.TransferReport;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses why a replica cannot serve, such as a missing quorum or an ongoing recovery,
 * and explains it to operators.
 */
final class Conditions {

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
			return betweenEpochs();
		}
		if (this.state.isStandby()) {
			return standby();
		}
		int missing = this.state.quorums().needed() - this.protocols.liveness.reachable();
		if (missing > 0) {
			return withoutQuorum(missing);
		}
		if (this.state.isNormal() && !this.protocols.execution.hasCaughtUp()) {
			return new Condition(Condition.RECOVERING,
					"Executing the recovered log: op " + this.protocols.execution.executedNumber() + " of "
							+ this.protocols.execution.firstCommitNumber());
		}
		boolean fetching = this.protocols.stateTransfer.isActive() || this.protocols.stateTransfer.report() != null;
		return fetching ? new Condition(Condition.STATE_TRANSFER, progress()) : null;
	}

	private Condition betweenEpochs() {
		String epoch = "epoch " + this.state.epoch();
		if (!this.state.isOut()) {
			return new Condition(Condition.STATE_TRANSFER,
					"The group has gone to epoch " + this.protocols.epochs.nextEpoch() + ". " + progress());
		}
		String started = this.protocols.epochs.startedMembers() + " of ";
		if (this.state.isMember()) {
			return new Condition(Condition.RECOVERING, "The group has gone to " + epoch
					+ ", which began with an earlier process of this member. This one keeps its copy until "
					+ this.state.quorums().neededOthersToRecover() + " others have the state (" + started
					+ this.state.quorums().neededOthersToRecover() + " have said so), and then recovers from them");
		}
		String group = "This replica is no member of " + epoch + " any more; the members are "
				+ TargetMembers.list(this.state.configuration()) + ". ";
		return new Condition(Condition.RETIRED,
				group + ((this.state.status() == Status.RETIRED)
						? "They have the state, so this process can be stopped."
						: "It keeps its copy until a quorum of them has the state (" + started
								+ this.state.quorums().needed()
								+ " have said so) and the epoch is checked. Do not stop it before."));
	}

	/** What a standby has to wait for before it serves is an operator's word. */
	private Condition standby() {
		boolean fetching = !this.state.isNormal() || this.protocols.stateTransfer.report() != null;
		return new Condition(Condition.STATE_TRANSFER,
				"Standby with id " + this.state.self() + " of epoch " + this.state.epoch() + ", "
						+ (fetching ? "without the state yet: " + progress()
								: this.protocols.normalCase.ownLag() + " ops behind")
						+ ". It follows the group without a vote. " + this.state.advice(Remedy.PROMOTE));
	}

	private Condition withoutQuorum(int missing) {
		List<Integer> blank = this.protocols.liveness.blank();
		// The primary's log is the others' to recover from, as long as its view lasts
		boolean hasPrimary = this.state.isNormal() && !blank.contains(this.state.primary());
		if (this.state.configuration().size() - blank.size() < neededWithState(hasPrimary)) {
			return new Condition(Condition.STATE_LOST, "Members " + blank
					+ " have restarted without state, and fewer than a quorum is left: acknowledged commands may be lost, "
					+ "so only stale queries are answered. This replica still holds its copy up to op "
					+ this.state.commitNumber() + ". " + this.state.advice(Remedy.FORM_ANEW));
		}
		return new Condition(Condition.NO_QUORUM,
				"Waiting for " + missing + " more of " + this.state.configuration().size() + " members");
	}

	private Condition recovering() {
		if (this.protocols.stateTransfer.isActive()) {
			return new Condition(Condition.RECOVERING, progress());
		}
		Condition lost = stateLost();
		if (lost != null) {
			return lost;
		}
		if (this.state.configuration().size() == 1 && this.state.formation().isAllowed()) {
			return new Condition(Condition.RECOVERING,
					"Listening for members that the group may have taken in since this one was alone");
		}
		String found = this.state.durability().whyStateLost();
		int needed = this.state.quorums().neededOthersToRecover();
		return new Condition(Condition.RECOVERING,
				((found != null) ? found + ". " : "") + ((this.protocols.recovery.hasHeardOfGroup())
						? "Recovering the state: " + this.protocols.recovery.answers() + " of " + needed
								+ " members needed have answered"
						: "Waiting for the other members: " + this.protocols.genesis.latestAnswers().size() + " of "
								+ (this.state.configuration().size() - 1)
								+ " have answered, and none of them has said that it has the state"));
	}

	private @Nullable Condition stateLost() {
		int others = this.state.configuration().size() - 1;
		List<Integer> refusing = new ArrayList<>();
		if (!this.state.formation().isAllowed()) {
			refusing.add(this.state.self());
		}
		boolean anyFormed = false;
		for (HelloResponse answer : this.protocols.genesis.latestAnswers().values()) {
			anyFormed |= answer.standing() == BootstrapStatus.FORMED;
			if (!answer.mayForm()) {
				refusing.add(answer.header().from());
			}
		}
		Collections.sort(refusing);
		boolean allAnswered = this.protocols.genesis.latestAnswers().size() == others;
		if (allAnswered && !anyFormed && !refusing.isEmpty() && !this.protocols.recovery.hasHeardOfGroup()) {
			return new Condition(Condition.STATE_LOST, withoutAnyState(refusing));
		}
		boolean longEnough = this.state.nowNanos() - this.startedNanos > 3
				* this.state.timing().viewChangeTimeoutNanos();
		int blank = this.protocols.liveness.blank().size();
		boolean formed = anyFormed || this.protocols.recovery.hasHeardOfGroup()
				|| this.state.options().located() != null;
		int needed = neededWithState(!this.protocols.recovery.lacksPrimary());
		if (longEnough && formed && others - blank < needed) {
			return new Condition(Condition.STATE_LOST,
					"Too few members have the state for it to be trusted: members " + this.protocols.liveness.blank()
							+ " have none either, and " + needed + " with state are needed. "
							+ "Acknowledged commands may be lost. Bring a member with state back if you can. "
							+ this.state.advice(Remedy.FORM_ANEW));
		}
		return null;
	}

	/** Half of a group of even size can begin no view, if its primary has no state. */
	private int neededWithState(boolean hasPrimary) {
		return hasPrimary ? this.state.quorums().neededOthersToRecover() : this.state.quorums().needed();
	}

	private String withoutAnyState(List<Integer> refusing) {
		String found = this.state.durability().whyStateLost();
		if (found != null) {
			return found + ". No other member has the state, and this one forms no new, empty group over what it "
					+ "has had. " + this.state.advice(Remedy.DISCARD_DISK)
					+ (refusing.size() > 1 ? " The same holds for members " + refusing + "." : "");
		}
		return "No member has a state that can be trusted, and members " + refusing
				+ " take no part in forming a new, empty group: because they are configured not to, because a marker "
				+ "outside of them says that the group was formed, because what they had on disk is damaged or was "
				+ "given up, or because they have heard of a group with other members. "
				+ this.state.advice(Remedy.JOIN_OR_FORM);
	}

	private String progress() {
		TransferReport report = this.protocols.stateTransfer.report();
		if (report != null) {
			long tenthsOfMegabytes = Math.round(report.bytes() / 1e5);
			return "Fetching the state of op " + report.opNumber() + " from member " + report.source() + ": "
					+ (long) (100 * report.progress()) + " %, " + tenthsOfMegabytes / 10 + "." + tenthsOfMegabytes % 10
					+ " MB";
		}
		LogTarget target = this.protocols.stateTransfer.target();
		long goal = (target != null) ? target.history().opNumber() : this.state.log().opNumber();
		return "Fetching the log of the group: op " + this.protocols.stateTransfer.reachedOpNumber() + " of " + goal;
	}

}
