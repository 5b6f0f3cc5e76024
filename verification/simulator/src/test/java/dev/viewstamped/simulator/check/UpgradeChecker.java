package dev.viewstamped.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that a group upgrades to newer versions only when every replica that reads its
 * log has recently reported support for them, and that it never downgrades.
 */
public final class UpgradeChecker {

	/** Allows for the primary having read its clock slightly earlier. */
	private static final double TOLERANCE = 1.05;

	/**
	 * A standby that is silent for longer than this, by its own clock, is no longer part
	 * of the group.
	 */
	private static final int GONE_TIMEOUTS = 25;

	private final Cluster cluster;

	private final Map<Integer, Process> processes = new HashMap<>();

	private final Map<Integer, Versions> newestStarted = new HashMap<>();

	private final Set<Viewstamp> seen = new HashSet<>();

	private Versions raised = Versions.FIRST;

	private Versions agreed = Versions.FIRST;

	public UpgradeChecker(Cluster cluster) {
		this.cluster = cluster;

	}

	/**
	 * Return the newest versions that any primary has had in its log.
	 */
	public Versions raised() {
		return this.raised;
	}

	public void started(int memberId, Versions supported) {
		this.newestStarted.merge(memberId, supported, Versions::union);
		this.processes.put(memberId, new Process(nowNanos(memberId)));
	}

	/**
	 * Record the supported versions in a ping that a replica is about to receive. Late
	 * pings from an earlier incarnation of the sender are ignored.
	 */
	public void reported(int memberId, Ping ping) {
		Process process = this.processes.get(memberId);
		if (process != null) {
			ReportedVersions now = new ReportedVersions(nowNanos(memberId), ping.build().newest(),
					ping.header().incarnation());
			process.reported.merge(ping.header().from(), now,
					(before, reported) -> (reported.incarnation < before.incarnation) ? before : reported);
		}
	}

	/**
	 * Check the execution of a command.
	 * @param level the application level that the command sees
	 */
	public void executes(int memberId, int level) {
		check(level <= this.agreed.level(), "S17-LEVEL-AGREED",
				"a command at member %d sees level %d, but no replica has applied more than %s", memberId, level,
				this.agreed);
		Process process = this.processes.get(memberId);
		if (process != null) {
			check(level >= process.level, "S17-LEVEL-MONOTONE", "commands at member %d saw level %d, and now %d",
					memberId, process.level, level);
			process.level = level;
		}
	}

	/**
	 * Check a replica after a step.
	 */
	public void onStep(SimulatedReplica replica) {
		int id = replica.memberId();
		Process process = this.processes.get(id);
		ReplicaInternals inside = this.cluster.checker().inside(id);
		if (process == null || inside == null) {
			return;
		}
		ReplicaReport report = replica.cachedReport();
		Versions now = report.membership().versions();
		check(now.cover(process.agreed), "S17-VERSIONS-MONOTONE", "member %d went from %s to %s", id, process.agreed,
				now);
		process.agreed = now;
		this.agreed = this.agreed.union(now);
		if (report.role() == Role.PRIMARY) {
			long first = Math.max(inside.baseOpNumber(), Math.min(process.checkedOpNumber, inside.opNumber())) + 1;
			for (long op = first; op <= inside.opNumber(); op++) {
				Entry entry = inside.entry(op);
				if (entry.operation() == Operation.UPGRADE && entry.view() == report.view()
						&& entry.epoch() == report.configuration().epoch() && this.seen.add(entry.viewstamp())) {
					appended(process, report, entry);
				}
			}
		}
		process.checkedOpNumber = (report.role() == Role.PRIMARY) ? inside.opNumber() : 0;
	}

	private void appended(Process process, ReplicaReport report, Entry entry) {
		Versions versions = ReplicaInternals.versions(entry);
		this.raised = this.raised.union(versions);
		this.cluster.progress().count(Progress.Kind.UPGRADE_STARTED, 1);
		if (entry.opNumber() == 1 && report.membership().formedGroup()) {
			// The initial members reported their versions before the group existed
			report.configuration().members().forEach((member) -> checkInitialMember(member.memberId(), versions));
			return;
		}
		for (Member member : report.configuration().members()) {
			checkReported(process, report.memberId(), member.memberId(), versions);
		}
		long now = nowNanos(report.memberId());
		for (Standby standby : report.membership().standbys()) {
			ReportedVersions reported = process.reported.get(standby.memberId());
			long since = (reported != null) ? reported.atNanos : process.startedNanos;
			if (now - since < GONE_TIMEOUTS * this.cluster.options().viewChangeTimeoutNanos()) {
				checkReported(process, report.memberId(), standby.memberId(), versions);
			}
		}
	}

	private void checkInitialMember(int memberId, Versions versions) {
		Versions newest = this.newestStarted.getOrDefault(memberId, Versions.FIRST);
		check(newest.cover(versions), "S17-ALL-CAN",
				"a new group starts with %s, but member %d has never supported more than %s", versions, memberId,
				newest);
	}

	private void checkReported(Process process, int primary, int other, Versions versions) {
		if (other == primary) {
			return;
		}
		@Nullable ReportedVersions reported = process.reported.get(other);
		long maxAgeNanos = (long) (TOLERANCE * this.cluster.options().viewChangeTimeoutNanos());
		check(reported != null && nowNanos(primary) - reported.atNanos <= maxAgeNanos
				&& reported.newest.cover(versions), "S17-ALL-CAN",
				"member %d upgrades to %s, but its latest report from member %d is %s", primary, versions, other,
				reported);
	}

	/**
	 * Return the time on the member's own clock, which stops while its machine is
	 * suspended.
	 */
	private long nowNanos(int memberId) {
		return this.cluster.replica(memberId).clock().monotonicNanos();
	}

	/**
	 * The versions that a process reported as supported.
	 */
	private record ReportedVersions(long atNanos, Versions newest, long incarnation) {

	}

	/**
	 * A process of a member.
	 */
	private static final class Process {

		private final long startedNanos;

		private final Map<Integer, ReportedVersions> reported = new HashMap<>();

		private Versions agreed = Versions.FIRST;

		private int level;

		private long checkedOpNumber;

		private Process(long startedNanos) {
			this.startedNanos = startedNanos;
		}

	}

}
