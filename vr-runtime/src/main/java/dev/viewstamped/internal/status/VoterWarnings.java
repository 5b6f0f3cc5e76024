package dev.viewstamped.internal.status;

import java.util.List;

import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Builds warnings about too few voters, badly spread voters and a past loss of the
 * majority. Each method returns {@code null} if its warning does not apply.
 */
public final class VoterWarnings {

	private static final String ONLY_READY = ". An instance gets a vote only once its application has been ready";

	private VoterWarnings() {
	}

	/** Warn of too few voters, or else of members that have yet to return. */
	public static @Nullable String members(ReplicaReport replica) {
		List<Member> absent = replica.membership().recovery().ancestry().absent();
		String size = size(replica);
		return (size != null || absent.isEmpty() || replica.membership().autopilot() != null) ? size
				: "The members %s have not returned since a forced recovery. Start them, or change the members"
					.formatted(absent.stream().map(Member::address).toList());
	}

	static @Nullable String size(ReplicaReport replica) {
		AutopilotReport autopilot = replica.membership().autopilot();
		if (autopilot == null || replica.configuration().size() >= autopilot.options().voters()) {
			return null;
		}
		if (replica.configuration().size() > 2) {
			return "The group has %s voters, but vr.discovery.voters is %s. Run more instances%s"
				.formatted(replica.configuration().size(), autopilot.options().voters(), ONLY_READY);
		}
		return (replica.configuration().size() == 2)
				? "The group has two voters and tolerates no crash. A crash stops it, but a recovery at the other voter loses nothing. Run at least three instances"
						+ ONLY_READY
				: "The group has one voter and tolerates no crash. Run at least three instances" + ONLY_READY;
	}

	/** Warn if the running instances could not form a group after a full stop. */
	public static @Nullable String formation(ReplicaReport replica) {
		AutopilotReport autopilot = replica.membership().autopilot();
		int instances = replica.configuration().size() + replica.membership().standbys().size();
		return (autopilot == null || replica.status() != Status.NORMAL || instances >= autopilot.instancesToForm())
				? null
				: "The group is too small to form again after a full stop, which needs %s instances. Run more, or set %s"
					.formatted(autopilot.instancesToForm(), SettingText.of("vr.discovery.min-instances", instances));
	}

	public static @Nullable String location(ReplicaReport replica) {
		AutopilotReport autopilot = replica.membership().autopilot();
		return (autopilot == null || autopilot.domainOfMajority() == null) ? null : "Most voters are in '"
				+ autopilot.domainOfMajority()
				+ "', so its loss stops the group and can lose acknowledged commands. Run instances in at least three failure domains"
				+ ONLY_READY;
	}

	public static @Nullable String recovery(ReplicaReport replica) {
		GroupAncestry ancestry = replica.membership().recovery().ancestry();
		Succession succession = ancestry.succession();
		return (succession == null) ? null
				: "The group has replaced group " + Header.format(ancestry.predecessors().getFirst())
						+ " in a recovery after a lost majority. "
						+ (succession.complete() ? "No acknowledged command was lost"
								: "If there were commands that no survivor held, they are lost. "
										+ ForcedRecoveryText.contact(succession));
	}

}
