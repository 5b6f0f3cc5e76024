package dev.viewstamped.simulator.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.workload.Ballast;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks the invariants that span all replicas, after every step of any replica. The name
 * of each check starts with the number of its invariant, as listed in
 * docs/internals/simulator.md.
 * <p>
 * It passes each step to the other checkers. It checks itself that a replica's counters
 * never decrease and stay in order (S4), that its quorums follow from its configuration
 * (S2), that a message from a dead incarnation changes nothing, and that no limit is
 * exceeded (S14).
 */
public final class StateChecker {

	/**
	 * Headroom for the entries that a primary creates itself, to admit newcomers and to
	 * end epochs.
	 */
	private static final int OWN_ENTRIES = 4;

	private final Map<Integer, Incarnation> incarnations = new TreeMap<>();

	private final DurabilityChecker disks = new DurabilityChecker();

	private final EpochChecker epochs = new EpochChecker(this.disks);

	private final CommitChecker commits = new CommitChecker(this.disks, this.epochs);

	private final LogChecker logs = new LogChecker(this.commits, this.disks);

	private final ViewChecker views = new ViewChecker(this.disks);

	private final CheckpointChecker checkpoints = new CheckpointChecker();

	private final AlarmChecker alarms = new AlarmChecker();

	private final LockChecker locks = new LockChecker();

	private final ExecutionChecker executions;

	private final Limits limits;

	private long changes;

	StateChecker(Listener listener, Limits limits) {
		this(listener, limits, Ballast.NONE);
	}

	public StateChecker(Listener listener, Limits limits, Ballast writes) {
		this.executions = new ExecutionChecker(listener, writes);
		this.limits = limits;
	}

	/**
	 * Expect every group to start from a backup.
	 * @param commands the commands that produced the state in the backup
	 */
	public void inherit(List<Applied> commands) {
		this.executions.inherit(commands);
	}

	/**
	 * Expect the group to be the result of a forced recovery.
	 * @param commands the commands in the survivor's state and log
	 */
	public void inherit(Successor successor, List<Applied> commands) {
		Membership first = successor.location().membership();
		UUID groupId = successor.location().groupId();
		this.executions.inherit(commands);
		this.commits.canon(groupId)
			.foundedAt(groupId, Operation.RECONFIGURE, first.epoch() - 1, first.epochStart().opNumber(),
					successor.outcome().lastTimestampNanos());
		this.epochs.of(groupId).foundedWith(first);
	}

	/**
	 * Return the commands that a group has applied.
	 */
	public CanonicalLog canon(UUID groupId) {
		return this.executions.canon(groupId);
	}

	/**
	 * Return the op-number of the last entry that a group has committed.
	 */
	long committed(UUID groupId) {
		return this.commits.canon(groupId).opNumber();
	}

	/**
	 * Return the timestamp of a committed entry.
	 */
	public long timestampNanos(UUID groupId, long opNumber) {
		return this.commits.canon(groupId).get(opNumber).entry().timestampNanos();
	}

	/**
	 * Return the internal state of a member's process.
	 * @return the internal state, or {@code null} if the member is not running
	 */
	public @Nullable ReplicaInternals inside(int memberId) {
		Incarnation incarnation = this.incarnations.get(memberId);
		return (incarnation != null) ? incarnation.inside() : null;
	}

	/**
	 * Return the checker that knows who holds the committed entries.
	 */
	CommitChecker commits() {
		return this.commits;
	}

	/**
	 * Return the checker for epochs.
	 */
	public EpochChecker epochs() {
		return this.epochs;
	}

	/**
	 * Return the checker for alarms, which is used in runs with the production service.
	 */
	public AlarmChecker alarms() {
		return this.alarms;
	}

	/**
	 * Return the checker for locks, which is used in runs with the production service.
	 */
	public LockChecker locks() {
		return this.locks;
	}

	/**
	 * Return the checker for disks.
	 */
	public DurabilityChecker disks() {
		return this.disks;
	}

	/**
	 * Record that a member lost the contents of its disk.
	 */
	public void diskLost(int memberId, DiskContents lostContents) {
		this.changes++;
		this.commits.diskLost(memberId, lostContents);
	}

	/**
	 * Record that a process started.
	 * @param memberId the member ID
	 * @param incarnationNumber the sequence number of the process, starting at 1
	 * @param inside the internal state of the process, or {@code null} if only its
	 * reports are checked
	 */
	public void started(int memberId, int incarnationNumber, @Nullable ReplicaInternals inside) {
		this.changes++;
		Incarnation incarnation = new Incarnation(memberId, incarnationNumber, inside);
		this.incarnations.put(memberId, incarnation);
		this.commits.started(incarnation);
	}

	/**
	 * Record that a replica crashed.
	 */
	public void crashed(int memberId) {
		this.changes++;
		Incarnation incarnation = this.incarnations.remove(memberId);
		if (incarnation != null) {
			this.commits.crashed(incarnation);
			this.executions.crashed(incarnation);
		}
	}

	/**
	 * Check a message that a replica sent.
	 */
	public void sent(PeerMessage message) {
		Incarnation incarnation = this.incarnations.get(message.header().from());
		this.views.sent(message);
		this.epochs.sent(incarnation, message);
		this.logs.sent(incarnation, message);
		this.disks.sent((incarnation != null) ? incarnation.inside() : null, message);
		this.checkpoints.sent(message);
	}

	/**
	 * Deliver a message to a replica and check its effect.
	 * @param memberId the member ID of the receiver
	 * @param message the message
	 * @param delivery performs the delivery
	 */
	public void deliver(int memberId, PeerMessage message, Runnable delivery) {
		Incarnation incarnation = this.incarnations.get(memberId);
		ReplicaInternals inside = (incarnation != null) ? incarnation.inside() : null;
		if (incarnation == null || inside == null || !isFromDeadIncarnation(inside, message)) {
			if (incarnation != null) {
				this.views.delivered(incarnation, message);
				this.epochs.delivered(incarnation, message);
			}
			delivery.run();
			return;
		}
		List<Object> before = inside.variables();
		delivery.run();
		List<Object> after = inside.variables();
		check(before.equals(after), "S14-DEAD-INCARNATION",
				"member %d knows that the sender of %s is dead, but changed from %s to %s", memberId, message, before,
				after);
	}

	/**
	 * Check a replica whose state was never restored, after a step.
	 * @param memberId the member ID
	 * @param incarnationNumber the sequence number of the process, starting at 1
	 * @param report the replica's report
	 * @param applied all commands that this incarnation has applied
	 */
	void observe(int memberId, int incarnationNumber, ReplicaReport report, List<Applied> applied) {
		observe(memberId, incarnationNumber, report, AppliedHistory.all(applied));
	}

	/**
	 * Check a replica after a step.
	 * @param memberId the member ID
	 * @param incarnationNumber the sequence number of the process, starting at 1
	 * @param report the replica's report
	 * @param history everything that this incarnation has applied
	 */
	public void observe(int memberId, int incarnationNumber, ReplicaReport report, AppliedHistory history) {
		Incarnation incarnation = this.incarnations.computeIfAbsent(memberId,
				(id) -> new Incarnation(id, incarnationNumber, null));
		checkNumbers(report, incarnation);
		checkBounds(report, incarnation.last());
		if (report.membership().witness().kind().keepsState()) {
			this.executions.observe(incarnation, report, history, this.commits.canon(report.groupId()));
		}
		this.views.observe(incarnation, report, this.incarnations.values());
		this.logs.observe(incarnation, report);
		incarnation.setLast(report);
		this.commits.observe(incarnation, report);
		incarnation.setComparedAt(changes());
	}

	/**
	 * Check a replica after a step that changed neither its report nor its state. If the
	 * state that it was last checked against is also unchanged, it is enough to verify
	 * that its log still holds the same entries.
	 * @return {@code false} if a full check is needed
	 */
	boolean observeSame(int memberId) {
		Incarnation incarnation = this.incarnations.get(memberId);
		if (incarnation == null || !incarnation.isComparedAt(changes())) {
			return false;
		}
		this.commits.observeSame(incarnation);
		return true;
	}

	/**
	 * Check the messages of a step that did not change the sender's report.
	 */
	public void checkSent() {
		this.commits.checkSent();
	}

	/**
	 * Return the change count of the shared state that every replica is checked against:
	 * processes, committed entries and disks. The reports of other replicas are compared
	 * when those replicas are checked.
	 */
	private long changes() {
		return this.changes + this.commits.additions() + this.disks.changes();
	}

	// Return whether a message comes from a superseded incarnation. Responses that report
	// incarnations are exempt, because they are valid regardless of their sender.
	private static boolean isFromDeadIncarnation(ReplicaInternals inside, PeerMessage message) {
		return message.header().groupId().equals(inside.groupId())
				&& message.header().incarnation() < inside.knownIncarnation(message.header().from())
				&& !(message instanceof IncarnationResponse) && !(message instanceof HelloResponse);
	}

	private static void checkNumbers(ReplicaReport report, Incarnation incarnation) {
		int id = report.memberId();
		check(report.appliedNumber() <= report.commitNumber() && report.commitNumber() <= report.opNumber(),
				"S4-EXECUTED-COMMIT-OP", "member %d has applied %d, commit %d, op %d", id, report.appliedNumber(),
				report.commitNumber(), report.opNumber());
		ExpectedQuorums quorums = ExpectedQuorums.of(report.configuration());
		check(report.quorum().replication() == quorums.replication()
				&& report.quorum().viewChange() == quorums.viewChange(), "S2-QUORUM", "member %d uses %s with %s", id,
				report.quorum(), quorums);
		ReplicaInternals inside = incarnation.inside();
		check(inside == null || inside.lastNormalView() <= report.view(), "S4-LOG-VIEW",
				"member %d is in view %d with a later view's log", id, report.view());
		if (inside != null) {
			incarnation.knownIncarnations().observe(inside, report);
		}
		ReplicaReport last = incarnation.last();
		if (last == null) {
			return;
		}
		check(!View.of(report).isBefore(View.of(last)), "S4-MONOTONE-VIEW", "member %d went from %s to %s", id,
				View.of(last), View.of(report));
		check(report.commitNumber() >= last.commitNumber(), "S4-MONOTONE-COMMIT", "member %d went from commit %d to %d",
				id, last.commitNumber(), report.commitNumber());
		check(report.appliedNumber() >= last.appliedNumber(), "S4-MONOTONE-EXECUTED",
				"member %d went from applied %d to %d", id, last.appliedNumber(), report.appliedNumber());
	}

	private void checkBounds(ReplicaReport report, @Nullable ReplicaReport last) {
		check(report.statistics().checkpoints().divergences() == 0, "S9-SAME-CHECKPOINT",
				"member %d finds that its state differs from that of others", report.memberId());
		check(report.statistics().sessions() <= this.limits.sessions(), "S14-BOUNDED", "member %d has %d sessions",
				report.memberId(), report.statistics().sessions());
		boolean appended = last != null && last.role() == Role.PRIMARY && report.role() == Role.PRIMARY
				&& View.of(last).equals(View.of(report)) && last.opNumber() < report.opNumber();
		check(!appended || report.statistics().pendingRequests() <= this.limits.requestsInFlight() + OWN_ENTRIES,
				"S14-BOUNDED", "member %d, the primary, appended with %d requests in flight", report.memberId(),
				report.statistics().pendingRequests());
	}

	/**
	 * Listener that is notified when a command is first applied by any replica.
	 */
	public interface Listener {

		void committed(UUID groupId, Applied applied);

	}

	/**
	 * The limits that a replica must not exceed.
	 *
	 * @param requestsInFlight the maximum number of uncommitted requests that a primary
	 * accepts
	 * @param sessions the maximum number of sessions in the client table
	 */
	public record Limits(int requestsInFlight, int sessions) {

	}

}
