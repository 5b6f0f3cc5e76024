package dev.viewstamped.simulator.check;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.state.StateQuota;

/**
 * A stub replica in a group of three, whose state is set by the test of a checker.
 */
public final class FabricatedReplica implements ReplicaInternals {

	public static final UUID GROUP = new UUID(1, 1);

	public static final Configuration MEMBERS = new Configuration(0,
			List.of(new Member(0, "a:1"), new Member(1, "b:1"), new Member(2, "c:1")));

	private static final UUID CLIENT = new UUID(2, 2);

	private final Incarnation process;

	private final List<Entry> log = new ArrayList<>();

	private long base;

	private Configuration configuration = MEMBERS;

	private GroupChange.Phase phase = GroupChange.Phase.NONE;

	private long lastNormalView;

	private long clientTable;

	private long knownIncarnation = 2;

	FabricatedReplica(int memberId, int incarnationNumber) {
		this.process = new Incarnation(memberId, incarnationNumber, this);
	}

	Incarnation process() {
		return this.process;
	}

	/**
	 * Append entries to the log.
	 * @param view the view in which they were created
	 * @param lastOpNumber the op-number of the last entry
	 */
	FabricatedReplica append(long view, long lastOpNumber) {
		for (long op = this.log.size() + 1; op <= lastOpNumber; op++) {
			this.log.add(entry(this.configuration.epoch(), view, op, "x"));
		}
		return this;
	}

	FabricatedReplica append(Entry entry) {
		this.log.add(entry);
		return this;
	}

	/**
	 * Move the replica to another epoch.
	 */
	FabricatedReplica enter(Configuration members) {
		this.configuration = members;
		return this;
	}

	/**
	 * Set the phase that the replica reports for the latest reconfiguration.
	 */
	FabricatedReplica withPhase(GroupChange.Phase newPhase) {
		this.phase = newPhase;
		return this;
	}

	/**
	 * Append a reconfiguration entry.
	 * @param view the view in which it was created
	 * @param members the members of the next epoch
	 */
	FabricatedReplica reconfigure(long view, Configuration members) {
		List<Long> incarnations = members.members().stream().map((member) -> 1L).toList();
		return append(new Entry(this.configuration.epoch(), view, opNumber() + 1, opNumber() + 1, Operation.RECONFIGURE,
				Header.NO_GROUP, 0, 0, 0,
				ReplicaInternals.payload(new ReplicaInternals.NextEpoch(members, incarnations), this.configuration)));
	}

	FabricatedReplica truncate(long lastOpNumber) {
		while (this.log.size() > lastOpNumber) {
			this.log.remove(this.log.size() - 1);
		}
		return this;
	}

	/**
	 * Drop a prefix of the log.
	 * @param lastOpNumber the op-number of the last entry to drop
	 */
	FabricatedReplica dropUpTo(long lastOpNumber) {
		this.base = lastOpNumber;
		return this;
	}

	FabricatedReplica withClientTable(long digest) {
		this.clientTable = digest;
		return this;
	}

	FabricatedReplica withKnownIncarnation(long incarnation) {
		this.knownIncarnation = incarnation;
		return this;
	}

	/**
	 * Put the replica in normal status in the given view.
	 * @return the replica's report
	 */
	ReplicaReport normal(long view, long commitNumber) {
		this.lastNormalView = view;
		Role role = (this.configuration.primary(view) == this.process.memberId()) ? Role.PRIMARY : Role.BACKUP;
		return report(Status.NORMAL, role, view, commitNumber);
	}

	ReplicaReport viewChange(long view, long commitNumber) {
		return report(Status.VIEW_CHANGE, Role.NONE, view, commitNumber);
	}

	/**
	 * Return the report of a retired replica.
	 */
	ReplicaReport retired(long commitNumber) {
		return report(Status.RETIRED, Role.NONE, 0, commitNumber);
	}

	ReplicaReport stopped(long commitNumber) {
		return report(Status.STOPPED, Role.NONE, 0, commitNumber);
	}

	private ReplicaReport report(Status status, Role role, long view, long commit) {
		return new ReplicaReport(GROUP, this.process.memberId(), role, status, view, this.configuration.primary(view),
				opNumber(), commit, commit, this.configuration, new QuorumReport(this.configuration.size() / 2 + 1, 3),
				null, List.of(),
				new ReplicaStatistics(0, opNumber() - commit, 0, 1, 0, CheckpointReport.NONE, null, 0, 0,
						ClockReport.NONE, StateQuota.NONE, QueueReport.NONE, List.of(), 0),
				new MembershipReport(false, new GroupChange(this.configuration.epoch(), this.phase, List.of(), null),
						null, List.of(), Versions.FIRST, UpgradeReport.NONE));
	}

	ReplicaReport recovering() {
		return report(this.process.memberId(), Status.RECOVERING, Role.NONE, 0, 0, 0, 0);
	}

	@Override
	public UUID groupId() {
		return GROUP;
	}

	@Override
	public long incarnation() {
		return this.process.number();
	}

	@Override
	public long knownIncarnation(int memberId) {
		return this.knownIncarnation;
	}

	@Override
	public long epoch() {
		return this.configuration.epoch();
	}

	@Override
	public long lastNormalView() {
		return this.lastNormalView;
	}

	@Override
	public long opNumber() {
		return this.log.size();
	}

	@Override
	public long baseOpNumber() {
		return this.base;
	}

	@Override
	public Entry entry(long opNumber) {
		if (opNumber <= this.base) {
			throw new IllegalArgumentException("Op " + opNumber + " was truncated");
		}
		return this.log.get((int) opNumber - 1);
	}

	@Override
	public History history() {
		List<History.Run> runs = new ArrayList<>();
		for (Entry entry : this.log) {
			if (!runs.isEmpty() && runs.get(runs.size() - 1).view() == entry.view()
					&& runs.get(runs.size() - 1).epoch() == entry.epoch()) {
				runs.remove(runs.size() - 1);
			}
			runs.add(new History.Run(entry.epoch(), entry.view(), entry.opNumber()));
		}
		return new History(runs);
	}

	@Override
	public long clientTableDigest() {
		return this.clientTable;
	}

	@Override
	public List<Object> variables() {
		return List.of(this.lastNormalView, this.log.size());
	}

	public static Entry entry(long view, long op, String payload) {
		return entry(0, view, op, payload);
	}

	static Entry entry(long epoch, long view, long op, String payload) {
		return new Entry(epoch, view, op, op, Operation.COMMAND, CLIENT, 1, op, 0,
				payload.getBytes(StandardCharsets.UTF_8));
	}

	public static Header header(int from, long view, long incarnation) {
		return header(0, from, view, incarnation);
	}

	static Header header(long epoch, int from, long view, long incarnation) {
		return new Header(GROUP, epoch, view, from, incarnation);
	}

	static ReplicaReport report(int memberId, Status status, Role role, long view, long op, long commit, long applied) {
		return new ReplicaReport(GROUP, memberId, role, status, view, MEMBERS.primary(view), op, commit, applied,
				MEMBERS, new QuorumReport(2, 3), null, List.of(),
				new ReplicaStatistics(0, op - commit, 0, 1, 0, CheckpointReport.NONE, null, 0, 0, ClockReport.NONE,
						StateQuota.NONE, QueueReport.NONE, List.of(), 0),
				false);
	}

}
