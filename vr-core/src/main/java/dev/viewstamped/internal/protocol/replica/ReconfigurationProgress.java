package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.TargetMembers;
import dev.viewstamped.internal.protocol.replica.epoch.WarmUp;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Reports the progress of the latest reconfiguration, as known to this replica.
 * Completion is established by CHECKEPOCH (§7.3) and is never guessed.
 */
final class ReconfigurationProgress {

	private final ReplicaState state;

	private final SubProtocols protocols;

	ReconfigurationProgress(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	GroupChange current() {
		Phase phase = phase();
		Membership membership = this.state.knownMembership().membership();
		List<MemberProgress> members = new ArrayList<>();
		for (Member member : membership.configuration().members()) {
			members.add(progress(member.memberId(), member.address(), memberState(member.memberId(), phase)));
		}
		for (Standby standby : membership.standbys()) {
			members.add(progress(standby.memberId(), standby.address(), standbyState(standby)));
		}
		Configuration old = membership.oldConfiguration();
		if (old != null) {
			for (Member member : old.members()) {
				if (!membership.configuration().contains(member.memberId())) {
					members.add(new MemberProgress(member.memberId(), member.address(), "replaced", -1));
				}
			}
		}
		return new GroupChange(membership.epoch(), phase, members, waitingFor(phase, members));
	}

	private Phase phase() {
		if (this.state.isPrimary() && this.protocols.reconfiguration.warmUp() != null) {
			return Phase.WARMING;
		}
		if (this.state.knownMembership().endsEpoch()) {
			return Phase.COMMITTING;
		}
		Membership membership = this.state.knownMembership().membership();
		if (membership.epoch() == 0) {
			return Phase.NONE;
		}
		if (this.state.status() == Status.STOPPED && this.state.epoch() < membership.epoch()) {
			// The replica stopped before it finished entering the latest epoch
			return Phase.TRANSITIONING;
		}
		return this.state.knownMembership().isChecked() ? Phase.COMPLETE : Phase.TRANSITIONING;
	}

	private MemberProgress progress(int memberId, String address, String stateName) {
		boolean known = this.state.isPrimary() && memberId != this.state.self();
		return new MemberProgress(memberId, address, stateName,
				known ? this.protocols.normalCase.reportedLag(memberId) : -1);
	}

	private String memberState(int memberId, Phase phase) {
		if (memberId == this.state.self() || this.protocols.failureDetector.isInContact(memberId)) {
			return "member";
		}
		return (phase == Phase.TRANSITIONING) ? "transitioning" : "unreachable";
	}

	private String standbyState(Standby standby) {
		if (this.protocols.reconfiguration.isAwaited(standby.address())) {
			return "warming";
		}
		boolean reachable = standby.memberId() == this.state.self()
				|| this.protocols.failureDetector.isInContact(standby.memberId());
		return reachable ? "standby" : "unreachable";
	}

	private @Nullable String waitingFor(Phase phase, List<MemberProgress> members) {
		return switch (phase) {
			case NONE, COMPLETE -> null;
			case WARMING -> {
				WarmUp warmUp = this.protocols.reconfiguration.warmUp();
				yield (warmUp != null) ? warmUp.waitingFor() : null;
			}
			case COMMITTING -> "a quorum of the members of epoch " + this.state.epoch() + " to acknowledge op "
					+ this.state.log().opNumber();
			case TRANSITIONING -> waitingForMembers(members);
		};
	}

	private String waitingForMembers(List<MemberProgress> members) {
		List<String> silent = members.stream()
			.filter((member) -> member.state().equals("transitioning"))
			.map(MemberProgress::address)
			.toList();
		return "a quorum of the members of epoch " + this.state.knownMembership().membership().epoch()
				+ " to reach normal status"
				+ (silent.isEmpty() ? "" : "; no contact in that epoch with " + TargetMembers.list(silent));
	}

}
