package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.Backpressure;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;

/**
 * Brings back the members that are
 * {@linkplain dev.viewstamped.internal.protocol.model.GroupAncestry#absent() absent}
 * since a forced recovery. The primary admits each as a standby under its old ID, and
 * reconfigures the group once those that have returned have caught up. Not in the paper.
 */
public final class Readmission {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final NormalCase normalCase;

	private final Backpressure backpressure;

	private final Reconfiguration reconfiguration;

	public Readmission(ReplicaState state, FailureDetector failureDetector, NormalCase normalCase,
			Backpressure backpressure, Reconfiguration reconfiguration) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.normalCase = normalCase;
		this.backpressure = backpressure;
		this.reconfiguration = reconfiguration;
	}

	/**
	 * Admit a process as the next incarnation of its member. A request that cannot be
	 * handled now is dropped, and the process repeats it.
	 */
	public void on(Rejoin request) {
		int memberId = request.header().from();
		Membership membership = this.state.knownMembership().membership();
		if (!this.state.isPrimary() || !membership.ancestry().isAbsent(memberId)) {
			this.state.network()
				.ignored(request, "this replica is not the primary of a group that waits for the sender");
		}
		else if (this.backpressure.mustQueue()) {
			this.backpressure.enqueue(request.processId(), () -> on(request));
		}
		else if (this.reconfiguration.isIdle()) {
			Standby listed = membership.standby(memberId);
			if (listed == null
					|| (listed.processId().equals(request.replaced()) && this.failureDetector.isSilent(memberId))) {
				this.failureDetector.recordAlive(memberId);
				this.normalCase.propose(Operation.ADMIT,
						new MembershipPayload.NewStandby(absent(membership, memberId).address(), request.processId(),
								-1, memberId, false)
							.encode(membership.versions().protocol()));
			}
		}
	}

	private static Member absent(Membership membership, int memberId) {
		return membership.ancestry()
			.absent()
			.stream()
			.filter((member) -> member.memberId() == memberId)
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Promote the replicas that have returned after a forced recovery, all in one change.
	 * The result may be a group of only two members. Such a group cannot serve if one
	 * fails, but the state then exists twice.
	 */
	void proceed() {
		Membership membership = this.state.knownMembership().membership();
		if (membership.ancestry().absent().isEmpty() || !this.state.isPrimary()) {
			return;
		}
		List<Standby> returned = membership.standbys()
			.stream()
			.filter((standby) -> membership.ancestry().isAbsent(standby.memberId())
					&& !this.failureDetector.isSilent(standby.memberId()))
			.toList();
		if (!returned.isEmpty()
				&& returned.stream()
					.allMatch((standby) -> this.failureDetector.health(standby.memberId()) == MemberHealth.HEALTHY)
				&& this.reconfiguration.isIdle()) {
			List<Member> members = new ArrayList<>(membership.configuration().members());
			returned.forEach((standby) -> members.add(new Member(standby.memberId(), standby.address())));
			this.reconfiguration
				.append(TargetMembers.change(this.state, members, membership.configuration().replicationQuorumMax()));
		}
	}

}
