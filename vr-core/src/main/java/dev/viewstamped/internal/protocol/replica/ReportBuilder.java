package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.transfer.CheckpointTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report of a replica for operators, health checks and metrics.
 */
final class ReportBuilder {

	private final ReplicaState state;

	private final SubProtocols protocols;

	ReportBuilder(ReplicaState state, SubProtocols protocols) {
		this.state = state;
		this.protocols = protocols;
	}

	ReplicaReport report(@Nullable Condition condition) {
		List<PeerReport> peers = new ArrayList<>();
		for (Member member : this.state.configuration().members()) {
			int id = member.memberId();
			if (id != this.state.self()) {
				peers.add(this.protocols.failureDetector.report(id,
						this.state.isPrimary() ? this.protocols.normalCase.reportedLag(id) : -1));
			}
		}
		Status status = isWaitingStandby() ? Status.RECOVERING : this.state.status();
		QuorumReport quorum = this.protocols.failureDetector.quorum();
		return new ReplicaReport(this.state.groupId(), this.state.self(), role(), status, this.state.view(),
				this.state.isNormal() ? this.state.primary() : -1, this.state.log().opNumber(),
				this.state.commitNumber(), this.protocols.applier.appliedNumber(),
				this.state.addresses().current(this.state.configuration()), quorum, condition, peers, statistics(),
				membership());
	}

	private ReplicaStatistics statistics() {
		CheckpointTransfer transfer = this.protocols.stateTransfer.checkpoint();
		return new ReplicaStatistics(this.state.viewChanges(), this.state.log().opNumber() - this.state.commitNumber(),
				this.protocols.applier.clientTable().size(), this.state.log().firstOpNumber(), this.state.log().bytes(),
				this.protocols.checkpoints.report(), this.protocols.stateTransfer.report(), transfer.receivedPages(),
				transfer.receivedBytes(), this.state.clocks().report(),
				this.protocols.applier.quota(this.state.reported().stateQuotaBytes())
					.withSource(this.state.reported().quotaSource()),
				this.protocols.requests.report().plus(this.protocols.clientReads.report()),
				this.protocols.viewChange.completed(), lastWriteNanos());
	}

	/** A command that this replica has not applied yet may have been acknowledged. */
	private long lastWriteNanos() {
		long known = Math.max(this.protocols.applier.appliedNumber(), this.state.log().base().opNumber());
		for (long op = this.state.log().opNumber(); op > known; op--) {
			Entry entry = this.state.log().get(op);
			if (entry.operation() == Operation.COMMAND) {
				return entry.timestampNanos();
			}
		}
		return this.protocols.applier.lastWriteNanos();
	}

	private MembershipReport membership() {
		Membership membership = this.state.addresses().current(this.state.knownMembership().membership());
		return new MembershipReport(this.protocols.bootstrap.hasFormed(),
				this.protocols.reconfigurationProgress.current(), membership.oldConfiguration(), membership.standbys(),
				membership.versions(), this.protocols.upgrade.report(), this.state.options().backup() != null,
				this.protocols.bootstrap.restoredFrom(), this.state.witnesses().report(),
				this.protocols.forcedRecovery.report(), this.protocols.autopilot.report());
	}

	/**
	 * Return whether this replica is a standby that does not serve the application.
	 */
	private boolean isWaitingStandby() {
		return this.state.isStandby() && !(this.state.hasAutopilot() && this.protocols.applier.hasCaughtUp());
	}

	private Role role() {
		if (!this.state.isNormal() || isWaitingStandby()) {
			return Role.NONE;
		}
		if (this.state.kind().isWitness()) {
			return Role.WITNESS;
		}
		return this.state.isPrimary() ? Role.PRIMARY : Role.BACKUP;
	}

}
