package dev.viewstamped.simulator.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;

/**
 * The facts established on the path to a world, which must never be contradicted.
 *
 * @param appliedCommands the commands that any replica has applied, in order, by group
 * @param views for each command, the view of the replica that first applied it
 * @param primaries the process that was primary, by group and view
 */
record Witness(Map<UUID, List<String>> appliedCommands, Map<UUID, List<Long>> views, Map<String, String> primaries) {

	static final Witness NOTHING = new Witness(Map.of(), Map.of(), Map.of());

	/**
	 * Check a replica after a step.
	 * @param before its state before the step, or its state after the step if the process
	 * is new
	 * @param transition the effect of the step
	 * @return the updated witness
	 * @throws Violation if a property does not hold
	 */
	Witness after(LocalState before, Transition transition) {
		LocalState state = transition.next();
		checkReport(before.report(), state.report());
		Witness result = (state.applied().isEmpty() || state == before) ? this : withApplied(state);
		result = result.withPrimary(state);
		for (Reply reply : transition.replies()) {
			result.checkReply(reply);
		}
		return result;
	}

	private static UUID groupOf(LocalState state) {
		return state.report().groupId();
	}

	private static void checkReport(ReplicaReport before, ReplicaReport after) {
		Violation.check(after.status() != Status.STOPPED, "NOT-STOPPED", after::toString);
		Violation.check(after.appliedNumber() <= after.commitNumber() && after.commitNumber() <= after.opNumber(),
				"EXECUTED-COMMIT-OP", after::toString);
		Violation.check(after.view() >= before.view() && after.commitNumber() >= before.commitNumber()
				&& after.appliedNumber() >= before.appliedNumber(), "MONOTONE", after::toString);
	}

	private Witness withApplied(LocalState state) {
		List<String> known = this.appliedCommands.getOrDefault(groupOf(state), List.of());
		List<String> applied = state.applied();
		int common = Math.min(known.size(), applied.size());
		Violation.check(known.subList(0, common).equals(applied.subList(0, common)), "AGREEMENT",
				() -> applied + " where another replica executed " + known);
		if (applied.size() <= known.size()) {
			return this;
		}
		List<String> commands = new ArrayList<>();
		applied.forEach((command) -> commands.add(command.substring(command.indexOf(' '))));
		Violation.check(new HashSet<>(commands).size() == commands.size(), "EXACTLY-ONCE", applied::toString);
		Map<UUID, List<String>> longer = new TreeMap<>(this.appliedCommands);
		longer.put(groupOf(state), applied);
		Map<UUID, List<Long>> longerViews = new TreeMap<>(this.views);
		List<Long> of = new ArrayList<>(this.views.getOrDefault(groupOf(state), List.of()));
		while (of.size() < applied.size()) {
			of.add(state.report().view());
		}
		longerViews.put(groupOf(state), of);
		return new Witness(longer, longerViews, this.primaries);
	}

	private Witness withPrimary(LocalState state) {
		ReplicaReport report = state.report();
		if (report.role() != Role.PRIMARY) {
			return this;
		}
		String view = report.groupId() + " view " + report.view();
		String process = "member " + state.memberId() + " life " + state.incarnation();
		String known = this.primaries.get(view);
		Violation.check(known == null || known.equals(process), "ONE-PRIMARY",
				() -> process + " and " + known + " in " + view);
		if (known != null) {
			return this;
		}
		Map<String, String> more = new TreeMap<>(this.primaries);
		more.put(view, process);
		return new Witness(this.appliedCommands, this.views, more);
	}

	private void checkReply(Reply reply) {
		String start = reply.viewstamp() + " ";
		Violation.check(
				reply.requestNumber() == 0 || this.appliedCommands.getOrDefault(reply.groupId(), List.of())
					.stream()
					.anyMatch((command) -> command.startsWith(start)
							&& command.endsWith("command " + reply.requestNumber())),
				"ACKNOWLEDGED", () -> reply + " although " + this.appliedCommands);
	}

	/**
	 * Check that the primary of a view holds every command that was applied in that view
	 * or an earlier one. A view may start without a command that is committed only in a
	 * later view.
	 */
	void checkNothingLost(LocalState[] members) {
		for (LocalState member : members) {
			ReplicaReport report = member.report();
			if (report.role() == Role.PRIMARY) {
				checkNothingLost(report);
			}
		}
	}

	private void checkNothingLost(ReplicaReport report) {
		List<String> commands = this.appliedCommands.getOrDefault(report.groupId(), List.of());
		List<Long> inViews = this.views.getOrDefault(report.groupId(), List.of());
		for (int i = 0; i < commands.size(); i++) {
			long opNumber = Long.parseLong(commands.get(i).split("[. ]")[2]);
			Violation.check(report.view() < inViews.get(i) || report.opNumber() >= opNumber, "LOST",
					() -> "member " + report.memberId() + " is primary of view " + report.view()
							+ " with a log up to op " + report.opNumber() + " after " + commands
							+ " was executed in views " + inViews);
		}
	}

}
