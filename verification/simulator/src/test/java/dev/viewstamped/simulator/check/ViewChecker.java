package dev.viewstamped.simulator.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskModel;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that there is only one group, that each view has only one primary, and that a
 * member never returns in a view earlier than one in which it sent an acknowledgement.
 * <p>
 * Once a view has a primary, no earlier primary holds a lease (S13). A view must not
 * depend on the DoViewChange of a member that has since recovered into an earlier view
 * (S15). A member's new process becomes normal with a higher incarnation (S4).
 */
final class ViewChecker {

	private final DurabilityChecker disks;

	private final Map<View, Process> primaries = new HashMap<>();

	private final Map<MemberKey, View> acknowledgedViews = new HashMap<>();

	private final Map<MemberKey, Long> incarnations = new HashMap<>();

	/**
	 * The processes that have been in normal status, identified by their sequence
	 * numbers.
	 */
	private final Set<Process> entered = new HashSet<>();

	/** The view in which each incarnation first reached normal status. */
	private final Map<Process, View> firstViews = new HashMap<>();

	private final Map<Receiver, Set<Process>> doViewChangeSenders = new HashMap<>();

	/**
	 * Create a checker.
	 * @param disks the checker that knows the expected disk contents
	 */
	ViewChecker(DurabilityChecker disks) {
		this.disks = disks;
	}

	/**
	 * A replica sent a message.
	 */
	void sent(PeerMessage message) {
		if (message instanceof PrepareOk) {
			Header header = message.header();
			this.acknowledgedViews.merge(new MemberKey(header.groupId(), header.from()), View.of(header),
					(one, other) -> one.isBefore(other) ? other : one);
		}
	}

	/**
	 * Record that a message was delivered to a process.
	 */
	void delivered(Incarnation incarnation, PeerMessage message) {

		if (message instanceof DoViewChange doViewChange) {
			Header header = doViewChange.header();
			this.doViewChangeSenders
				.computeIfAbsent(new Receiver(incarnation.memberId(), incarnation.number(), View.of(header)),
						(key) -> new HashSet<>())
				.add(new Process(header.groupId(), header.from(), header.incarnation()));
		}
	}

	/**
	 * Check a replica after a step.
	 * @param incarnation the process, which still has the report of the previous step
	 * @param report the new report
	 * @param others all processes
	 */
	void observe(Incarnation incarnation, ReplicaReport report, Collection<Incarnation> others) {
		if (report.status() != Status.NORMAL) {
			check(report.role() == Role.NONE, "S3-ROLE", "member %d is %s in status %s", report.memberId(),
					report.role(), report.status());
			return;
		}
		checkGroup(incarnation, report, others);
		checkRole(incarnation, report);
		if (incarnation.last() == null || incarnation.last().status() != Status.NORMAL) {
			checkEntered(incarnation, report);
			checkLeases(incarnation, report, others);
		}
	}

	/**
	 * Check that no primary of an earlier view still holds a lease when a new primary
	 * takes over.
	 */
	private static void checkLeases(Incarnation incarnation, ReplicaReport report, Collection<Incarnation> others) {
		for (Incarnation other : others) {
			ReplicaInternals inside = other.inside();
			ReplicaReport otherReport = other.last();
			check(report.role() != Role.PRIMARY || other == incarnation || inside == null || otherReport == null
					|| !inside.hasLease() || !View.of(otherReport).isBefore(View.of(report)), "S13-ONE-LEASE",
					"member %d becomes primary in %s while member %d has a lease on %s", report.memberId(),
					View.of(report), other.memberId(), (otherReport != null) ? View.of(otherReport) : null);
		}
	}

	private static void checkGroup(Incarnation incarnation, ReplicaReport report, Collection<Incarnation> others) {
		int id = report.memberId();
		UUID groupId = report.groupId();
		check(!groupId.equals(Header.NO_GROUP), "S12-GROUP", "member %d is normal without a group", id);
		ReplicaReport last = incarnation.last();
		check(!Incarnation.hasState(last) || last == null || last.groupId().equals(groupId), "S12-GROUP",
				"member %d went from group %s to %s", id, (last != null) ? last.groupId() : null, groupId);
		for (Incarnation other : others) {
			ReplicaReport otherReport = other.last();
			check(otherReport == null || otherReport.status() != Status.NORMAL || otherReport.memberId() == id
					|| otherReport.groupId().equals(groupId), "S12-ONE-GROUP",
					"member %d is normal in a different group than member %d", id, other.memberId());
		}
	}

	private void checkRole(Incarnation incarnation, ReplicaReport report) {
		int id = report.memberId();
		boolean primary = report.configuration().primary(report.view()) == id;
		Role role = primary ? Role.PRIMARY : Role.BACKUP;
		check(report.role() == (report.membership().witness().kind().isWitness() ? Role.WITNESS : role),
				"S3-PRIMARY-OF-VIEW", "member %d is %s of view %d", id, report.role(), report.view());
		View view = View.of(report);
		if (primary && this.disks.mayHaveAnnounced(id, view)) {
			Process me = new Process(report.groupId(), id, incarnation.number());
			Process other = this.primaries.putIfAbsent(view, me);
			check(other == null || other.equals(me), "S3-ONE-PRIMARY", "%s and %s are primaries of %s", other, me,
					view);
		}
	}

	private void checkEntered(Incarnation incarnation, ReplicaReport report) {
		int id = report.memberId();
		MemberKey member = new MemberKey(report.groupId(), id);
		View view = View.of(report);
		View acknowledged = this.acknowledgedViews.get(member);
		check(acknowledged == null || !view.isBefore(acknowledged), "S15-RECOVERED-VIEW",
				"member %d is normal in %s and acknowledged in %s", id, view, acknowledged);
		ReplicaInternals inside = incarnation.inside();
		if (inside == null) {
			return;
		}
		this.firstViews.putIfAbsent(new Process(report.groupId(), id, inside.incarnation()), view);
		if (this.entered.add(new Process(report.groupId(), id, incarnation.number()))) {
			Long before = this.incarnations.put(member, inside.incarnation());
			DiskModel disk = this.disks.disk(id);
			boolean resumed = disk != null && disk.isResumed();
			check(before == null || before < inside.incarnation() || (resumed && before == inside.incarnation()),
					"S4-MONOTONE-INCARNATION", "member %d has incarnation %d after %d", id, inside.incarnation(),
					before);

		}
		// The first view of an epoch needs no DoViewChange messages
		if (report.role() == Role.PRIMARY && report.view() > 0 && incarnation.last() != null
				&& incarnation.last().status() == Status.VIEW_CHANGE) {
			checkDoViewChangeQuorum(incarnation, report);
		}
	}

	/**
	 * Check that the new primary has a quorum even without the forgotten DoViewChange
	 * messages. A message is forgotten if a later incarnation of its sender recovered in
	 * an earlier view.
	 */
	private void checkDoViewChangeQuorum(Incarnation incarnation, ReplicaReport report) {
		View view = View.of(report);
		Set<Integer> members = new HashSet<>();
		members.add(report.memberId());
		for (Process sender : this.doViewChangeSenders
			.getOrDefault(new Receiver(incarnation.memberId(), incarnation.number(), view), Set.of())) {
			boolean forgotten = this.firstViews.entrySet()
				.stream()
				.anyMatch((later) -> later.getKey().memberId() == sender.memberId()
						&& later.getKey().groupId().equals(sender.groupId())
						&& later.getKey().number() > sender.number() && later.getValue().isBefore(view));
			if (!forgotten) {
				members.add(sender.memberId());
			}
		}
		check(members.size() >= ExpectedQuorums.of(report.configuration()).viewChange(), "S15-FORGOTTEN-PROMISE",
				"member %d starts %s with valid "
						+ "view change messages from %s only; the other senders have restarted since",
				report.memberId(), view, members);
	}

	private record MemberKey(UUID groupId, int memberId) {

	}

	private record Process(UUID groupId, int memberId, long number) {

	}

	private record Receiver(int memberId, int incarnation, View view) {

	}

}
