package dev.viewstamped.internal.protocol.replica;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.epoch.Reconfiguration;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Cheaply detects whether a step changed any replica state that the checkers inspect, so
 * that they can skip the step. Most steps only advance the time. This class does not
 * modify the replica, except that it reads the replica's clock, as a report does.
 */
public final class ReplicaChangeDetector {

	private static final int NUMBERS = 17;

	private static final int OBJECTS = 9;

	private final ReplicaState state;

	private final LogApplier applier;

	private final Checkpoints checkpoints;

	private final StateTransfer stateTransfer;

	private final Reconfiguration reconfiguration;

	private final ReportBuilder reports;

	private final Conditions conditions;

	private long[] numbers = new long[NUMBERS];

	private long[] numbersBefore = new long[NUMBERS];

	private @Nullable Object[] objects = new Object[OBJECTS];

	private @Nullable Object[] objectsBefore = new Object[OBJECTS];

	/**
	 * Create a detector for the given replica.
	 * @param replica the replica to observe
	 */
	public ReplicaChangeDetector(Replica replica) {
		this.state = ReplicaInternals.OfReplica.read(replica, "state", ReplicaState.class);
		SubProtocols protocols = ReplicaInternals.OfReplica.read(replica, "protocols", SubProtocols.class);
		this.applier = protocols.applier;
		this.checkpoints = protocols.checkpoints;
		this.stateTransfer = protocols.stateTransfer;
		this.reconfiguration = protocols.reconfiguration;
		this.reports = ReplicaInternals.OfReplica.read(replica, "reports", ReportBuilder.class);
		this.conditions = ReplicaInternals.OfReplica.read(replica, "conditions", Conditions.class);
	}

	/**
	 * Sample the replica after a step.
	 * @return whether a checker would see the same report and internal state as after the
	 * previous step
	 */
	public boolean isUnchanged() {
		this.state.readClock();
		long[] earlier = this.numbersBefore;
		this.numbersBefore = this.numbers;
		this.numbers = earlier;
		@Nullable Object[] earlierObjects = this.objectsBefore;
		this.objectsBefore = this.objects;
		this.objects = earlierObjects;
		sampleNumbers(this.numbers);
		sampleObjects(this.objects);
		if (!Arrays.equals(this.numbers, this.numbersBefore)) {
			return false;
		}
		for (int i = 0; i < OBJECTS; i++) {
			// The sampled objects are immutable, so comparing their identity is enough
			if (this.objects[i] != this.objectsBefore[i]) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Return the report for the most recently sampled step.
	 * @return the report that {@link Replica#report()} would have returned at that step
	 */
	public ReplicaReport report() {
		return this.reports.report(this.conditions.current());
	}

	private void sampleNumbers(long[] seen) {
		CheckpointReport checkpoint = this.checkpoints.report();
		TransferReport transfer = this.stateTransfer.report();
		seen[0] = this.state.view();
		seen[1] = this.state.lastNormalView();
		seen[2] = this.state.incarnation();
		seen[3] = this.state.log().opNumber();
		seen[4] = this.state.log().bytes();
		seen[5] = this.state.commitNumber();
		seen[6] = this.applier.appliedNumber();
		seen[7] = this.applier.clientTable().size();
		seen[8] = checkpoint.taken();
		seen[9] = checkpoint.divergences();
		seen[10] = (transfer != null) ? transfer.opNumber() : -1;
		seen[11] = (transfer != null) ? transfer.pages() : -1;
		seen[12] = this.state.viewChanges();
		seen[13] = this.state.knownMembership().endsEpoch() ? 1 : 0;
		seen[14] = this.state.knownMembership().isChecked() ? 1 : 0;
		seen[15] = this.stateTransfer.checkpoint().receivedPages();
		seen[16] = this.state.log().firstOpNumber();
	}

	private void sampleObjects(@Nullable Object[] seen) {
		seen[0] = this.state.groupId();
		seen[1] = this.state.status();
		seen[2] = this.state.configuration();
		seen[3] = this.state.quorums();
		seen[4] = this.state.crashVector();
		seen[5] = this.state.knownMembership().membership();
		seen[6] = this.state.log().base();
		seen[7] = this.state.log().lastViewstamp();
		seen[8] = this.reconfiguration.warmUp();
	}

}
