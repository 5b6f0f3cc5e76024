package dev.viewstamped.internal.diagnostics;

import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MembershipDecision;

/**
 * Turns a {@link MembershipDecision} into a message for operators.
 */
public final class DecisionText {

	private DecisionText() {
	}

	public static String of(MembershipDecision decision) {
		String subject = (decision.subject() != null) ? name(decision.subject()) : "";
		String promoted = decision.promoted()
			.stream()
			.map((standby) -> "standby " + name(standby))
			.collect(Collectors.joining(" and "));
		return switch (decision.reason()) {
			case REQUESTED -> "Changed the members on request";
			case JOINED -> "Admitted standby " + subject + ", because it asked to join";
			case TOO_FEW -> "Promoted " + promoted + ", because the group had fewer members than vr.discovery.voters";
			case TOO_MANY ->
				"Made member " + subject + " a standby, because the group had more members than vr.discovery.voters";
			case STOPPING -> promoted.isEmpty()
					? "Shrank the group, because member " + subject + " is stopping and no standby can take its vote"
					: "Gave the vote of member " + subject + " to " + promoted + ", because the member is stopping";
			case NEWER_RELEASE ->
				"Gave the vote of member " + subject + " to " + promoted + ", because no member ran its newer release";
			case NOT_READY -> "Gave the vote of member " + subject + " to " + promoted
					+ ", because the member's application has not been ready yet";
			case SPREAD -> "Gave the vote of member " + subject + " to " + promoted
					+ ", because that spreads the votes over more failure domains";
			case SILENT_MEMBER -> promoted.isEmpty()
					? "Removed the silent member " + subject
							+ ", because another member is stopping and the rest would have no quorum"
					: "Replaced member " + subject + " with " + promoted
							+ ", because the member had exited, or was silent for vr.discovery.replace-after";
			case SILENT_STANDBY ->
				"Removed standby " + subject + ", because it had exited, or was silent for vr.discovery.replace-after";
			case STOPPED_STANDBY -> "Removed standby " + subject + ", because it has stopped";
			case LEAVING_STANDBY -> "Released standby " + subject + ", because it is stopping";
		};
	}

	private static String name(Member replica) {
		return replica.memberId() + " (" + replica.address() + ")";
	}

}
