package dev.viewstamped.internal.boot.actuate;

import java.util.function.ToDoubleFunction;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.spi.log.LogQueue;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.storage.StorageReport;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the meters of a replica or client. The meters read a published
 * report and never block on the replica. Unknown values are reported as NaN.
 */
public class VrMeterBinder implements MeterBinder {

	private static final String SECONDS = "seconds";

	private static final String RATIO = "ratio";

	private static final double NANOS_PER_SECOND = 1e9;

	private static final double MILLIS_PER_SECOND = 1e3;

	private final VrNode node;

	private final GroupControllers controllers;

	private final StateLayout layout;

	/**
	 * Create a new binder.
	 * @param node the local replica or client
	 * @param controllers the controllers that change the group automatically
	 */
	public VrMeterBinder(VrNode node, GroupControllers controllers, StateLayout layout) {
		this.node = node;
		this.controllers = controllers;
		this.layout = layout;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Meters meters = new Meters(registry);
		NodeReport report = this.node.report();
		if (report.replica() != null) {
			bindReplica(meters, report);
			bindGroup(meters);
			bindWitnesses(meters, report.kind());
		}
		new PeerMeters(this.node, meters).bind();
		bindTransport(meters);
		bindConditions(meters);
		meters.counter("vr.logging.dropped", "Log lines dropped because the log output was blocked or too slow",
				LogQueue.SHARED, LogQueue::dropped);
		this.controllers.reports().forEach((controller) -> bindController(meters, controller.name()));
	}

	private void bindConditions(Meters meters) {
		for (GroupCondition.Code code : GroupCondition.Code.values()) {
			meters.tagged("code", code.label())
				.gauge("vr.condition", "Whether this instance reports this condition", this.node, (node) -> {
					GroupCondition condition = node.report().condition();
					return (condition != null && condition.code() == code) ? 1 : 0;
				});
		}
	}

	private void bindController(Meters meters, String name) {
		meters.tagged("controller", name)
			.gauge("vr.controller.blocked", "Whether the controller has pending work that is blocked", this.controllers,
					(all) -> all.reports()
						.stream()
						.filter((report) -> report.name().equals(name) && report.blocked() != null)
						.count());
	}

	private void bindGroup(Meters meters) {
		gauge(meters, "vr.members", "Members of the group",
				(replica) -> inGroup(replica, replica.configuration().size()));
		meters.gauge("vr.primary", "Whether this replica is the primary and is in contact with a quorum", this.node,
				(node) -> node.report().status().isPrimary() ? 1 : 0);
		gauge(meters.in(SECONDS), "vr.group.formed", "When the group was formed, since 1970",
				(replica) -> replica.groupId().equals(Header.NO_GROUP) ? Double.NaN
						: GroupAge.formedMillis(replica.groupId()) / MILLIS_PER_SECOND);
		gauge(meters, "vr.group.id", "The first 48 bits of the group's ID, which tell groups apart",
				(replica) -> replica.groupId().equals(Header.NO_GROUP) ? Double.NaN
						: (double) (replica.groupId().getMostSignificantBits() >>> Short.SIZE));
		gauge(meters, "vr.group.formed.empty", "Whether the group was formed without a restore or a recovery",
				(replica) -> replica.groupId().equals(Header.NO_GROUP) ? Double.NaN : formedEmpty(replica) ? 1 : 0);
		gauge(meters, "vr.standbys", "Replicas that follow without a vote",
				(replica) -> replica.membership().standbys().size());
		gauge(meters, "vr.members.absent", "Members that have not returned since a forced recovery",
				(replica) -> replica.membership().recovery().ancestry().absent().size());
		gauge(meters, "vr.members.missing", "Members that a group with discovery lacks for vr.discovery.voters",
				(replica) -> inGroup(replica, missingMembers(replica)));
		gauge(meters, "vr.recoveries",
				"Recoveries that may have lost commands, among the 15 that have led to this group", (replica) -> {
					GroupAncestry ancestry = replica.membership().recovery().ancestry();
					return inGroup(replica, ancestry.predecessors().size() - Integer.bitCount(ancestry.completeMask()));
				});
		gauge(meters, "vr.quorum.needed", "Members required for a view change",
				(replica) -> replica.quorum().viewChange());
		gauge(meters, "vr.quorum.replication", "Members required for a commit",
				(replica) -> replica.quorum().replication());
		gauge(meters, "vr.upgrade.pending", "Whether an upgrade of the group to newer versions is pending",
				(replica) -> (replica.membership().upgrade().waitingFor() != null) ? 1 : 0);
		for (GroupChange.Phase phase : GroupChange.Phase.values()) {
			meters.tagged("phase", NodeDescription.label(phase))
				.gauge("vr.reconfiguration.phase", "Whether the latest reconfiguration is in this phase", this.node,
						(node) -> replica(node, (it) -> (it.membership().change().phase() == phase) ? 1 : 0));
		}
	}

	private static boolean formedEmpty(ReplicaReport replica) {
		return !GroupAge.isRestored(replica.groupId())
				&& replica.membership().recovery().ancestry().predecessors().isEmpty();
	}

	private static int missingMembers(ReplicaReport replica) {
		AutopilotReport autopilot = replica.membership().autopilot();
		return (autopilot != null) ? Math.max(0, autopilot.options().voters() - replica.configuration().size()) : 0;
	}

	private void bindWitnesses(Meters meters, MemberKind kind) {
		gauge(meters, "vr.witness", "Whether this replica is a witness", (_) -> kind.isWitness() ? 1 : 0);
		gauge(meters, "vr.witnesses", "Members that are known to be witnesses",
				(replica) -> new WitnessDescription(replica).count());
		gauge(meters, "vr.under.replicated", "Whether a witness has dropped entries that a full member lacks",
				(replica) -> replica.membership().witness().underReplicated() ? 1 : 0);
		if (!kind.keepsState()) {
			gauge(meters.in(RATIO), "vr.witness.log.usage", "Fraction of its limit that the log of this witness uses",
					(replica) -> new WitnessDescription(replica).logUsage());
		}
	}

	private void bindReplica(Meters meters, NodeReport report) {
		gauge(meters, "vr.view", "View of the replica", ReplicaReport::view);
		gauge(meters, "vr.epoch", "Epoch of the replica",
				(replica) -> inGroup(replica, (double) replica.configuration().epoch()));
		gauge(meters, "vr.op", "Op-number of the last log entry", ReplicaReport::opNumber);
		gauge(meters, "vr.commit", "Op-number of the last committed entry", ReplicaReport::commitNumber);
		gauge(meters, "vr.applied", "Op-number of the last applied entry", ReplicaReport::appliedNumber);
		gauge(meters, "vr.requests.pending", "Log entries that are not committed yet",
				(replica) -> replica.statistics().pendingRequests());
		gauge(meters, "vr.queue.size", "Requests that wait for their turn at this replica",
				(replica) -> replica.statistics().queue().size());
		gauge(meters.in(SECONDS), "vr.queue.delay", "How long the oldest of those requests has waited",
				(replica) -> seconds(replica.statistics().queue().delayNanos()));
		meters.counter("vr.queue.refusals", "Times that this replica has refused a request as busy", this.node,
				(node) -> replica(node, (replica) -> replica.statistics().queue().refusals()));
		gauge(meters, "vr.sessions", "Open client sessions", (replica) -> replica.statistics().sessions());
		gauge(meters, "vr.quorum.reachable", "Reachable members, including this one",
				(replica) -> replica.quorum().reachable());
		gauge(meters, "vr.quorum.acknowledging", "Reachable members that acknowledge entries, including this one",
				ReplicaReport::acknowledging);
		gauge(meters.in(SECONDS), "vr.clock.error",
				"How far the group's time can be from a right clock, or NaN if no majority of the clocks agrees",
				(replica) -> replica.statistics().clock().isAgreed()
						? seconds(replica.statistics().clock().errorNanos()) : Double.NaN);
		gauge(meters.in(SECONDS), "vr.clock.step", "Step of the clocks that the group's time does not follow yet",
				(replica) -> seconds(replica.statistics().clock().stepNanos()));
		gauge(meters.in(SECONDS), "vr.time.ahead", "How far the group's time is ahead of the clocks",
				(replica) -> seconds(replica.statistics().clock().aheadNanos()));
		if (report.kind().keepsState()) {
			bindState(meters);
			bindCheckpoints(meters);
		}
		bindLog(meters);
		bindTransfer(meters);
		if (report.storage() != null) {
			bindJournal(meters);
		}
		for (Status status : Status.values()) {
			meters.tagged("status", status.label())
				.gauge("vr.status", "Whether the replica has this status", this.node,
						(node) -> replica(node, (it) -> (it.status() == status) ? 1 : 0));
		}
		meters.counter("vr.view.changes", "Views entered since startup", this.node,
				(node) -> replica(node, (replica) -> replica.statistics().viewChanges()));
	}

	private void bindState(Meters meters) {
		gauge(meters.in(BaseUnits.BYTES), "vr.state.size", "Size of the replicated state",
				(replica) -> replica.statistics().quota().used().totalBytes());
		gauge(meters.in(BaseUnits.BYTES), "vr.state.quota",
				"State size above which commands that grow the state are rejected",
				(replica) -> limit(replica, replica.statistics().quota().quotaBytes()));
		for (StateArea area : this.layout.areas()) {
			Meters ofArea = meters.in(BaseUnits.BYTES).tagged("area", area.label());
			gauge(ofArea, "vr.state.area.size", "Size of an area of the replicated state",
					(replica) -> replica.statistics().quota().used().bytes(area));
			gauge(ofArea, "vr.state.area.limit", "Maximum size of an area of the replicated state",
					(replica) -> limit(replica, replica.statistics().quota().limitBytes(area)));
		}
	}

	private static double limit(ReplicaReport replica, long bytes) {
		return replica.statistics().quota().isEnforced() ? bytes : Double.NaN;
	}

	private void bindLog(Meters meters) {
		for (WriteLimit.Cause cause : WriteLimit.Cause.values()) {
			meters.in(SECONDS)
				.tagged("cause", cause.label())
				.counter("vr.writes.held", "Time for which this replica, as the primary, has paced or stopped commands",
						this.node, (node) -> replica(node,
								(it) -> seconds(it.statistics().queue().heldNanos().getOrDefault(cause, 0L))));
		}
		gauge(meters, "vr.log.entries", "Retained log entries",
				(replica) -> Math.max(0, replica.opNumber() - replica.statistics().firstOpNumber() + 1));
		gauge(meters.in(BaseUnits.BYTES), "vr.log.size", "Memory used by the log",
				(replica) -> replica.statistics().logBytes());
	}

	private void bindCheckpoints(Meters meters) {
		gauge(meters, "vr.checkpoint.op", "Op-number of the latest checkpoint",
				(replica) -> replica.statistics().checkpoints().opNumber());
		gauge(meters.in(SECONDS), "vr.checkpoint.age", "Time since the latest checkpoint was completed",
				(replica) -> (replica.statistics().checkpoints().digest() != null)
						? seconds(replica.statistics().checkpoints().ageNanos()) : Double.NaN);
		gauge(meters.in(SECONDS), "vr.checkpoint.pause.max", "Longest time that a checkpoint delayed commands",
				(replica) -> seconds(replica.statistics().checkpoints().longestPauseNanos()));
		meters.counter("vr.checkpoints", "Checkpoints taken since startup", this.node,
				(node) -> replica(node, (replica) -> replica.statistics().checkpoints().taken()));
		meters.counter("vr.divergence",
				"Times that the state of another member was found to differ from this replica's state", this.node,
				(node) -> replica(node, (replica) -> replica.statistics().checkpoints().divergences()));
	}

	private void bindTransfer(Meters meters) {
		gauge(meters.in(RATIO), "vr.transfer.progress",
				"Fraction of the checkpoint received so far, or 1 if no transfer is in progress",
				(replica) -> (replica.statistics().transfer() != null) ? replica.statistics().transfer().progress()
						: 1);
		meters.in(BaseUnits.BYTES)
			.counter("vr.transfer.bytes", "Bytes of checkpoint pages received from other members since startup",
					this.node, (node) -> replica(node, (replica) -> replica.statistics().transferredBytes()));
		meters.counter("vr.transfer.pages", "Checkpoint pages received from other members since startup", this.node,
				(node) -> replica(node, (replica) -> replica.statistics().transferredPages()));
	}

	private void bindJournal(Meters meters) {
		gauge(meters, "vr.disk.unavailable", "Whether the disk is slow or hangs, or its files are lost",
				(replica) -> (replica.quorum().obstacle() == Obstacle.DISK) ? 1 : 0);
		meters.gauge("vr.disk.set.aside", "Subdirectories with old data that was set aside", this.node,
				(node) -> node.storageWarnings().setAside().size());
		meters.counter("vr.disk.losses", "Times that files of the storage were removed or replaced while in use",
				this.node, (node) -> storage(node, StorageReport::losses));
		meters.in(BaseUnits.BYTES)
			.gauge("vr.journal.size", "Size of the journal on disk", this.node,
					(node) -> storage(node, StorageReport::journalBytes));
		meters.counter("vr.journal.syncs", "Journal syncs to disk since startup", this.node,
				(node) -> storage(node, StorageReport::syncCount));
		meters.in(SECONDS)
			.counter("vr.journal.sync.time", "Time spent on journal syncs since startup", this.node,
					(node) -> storage(node, (storage) -> seconds(storage.totalSyncNanos())));
	}

	private void gauge(Meters meters, String name, String description, ToDoubleFunction<ReplicaReport> value) {
		meters.gauge(name, description, this.node, (node) -> replica(node, value));
	}

	private void bindTransport(Meters meters) {
		meters.counter("vr.transport.sent", "Messages sent", this.node, (node) -> node.report().counters().sent());
		meters.counter("vr.transport.received", "Messages received", this.node,
				(node) -> node.report().counters().received());
		meters.counter("vr.transport.dropped", "Messages dropped because a queue was full or a connection was down",
				this.node, (node) -> node.report().counters().dropped());
		meters.counter("vr.transport.malformed", "Frames and handshakes that were rejected", this.node,
				(node) -> node.report().counters().malformed());
	}

	private static double inGroup(ReplicaReport replica, double value) {
		return NodeDescription.hasMemberId(replica) ? value : Double.NaN;
	}

	private static double seconds(long nanos) {
		return nanos / NANOS_PER_SECOND;
	}

	private static double storage(VrNode node, ToDoubleFunction<StorageReport> value) {
		StorageReport storage = node.report().storage();
		return (storage != null) ? value.applyAsDouble(storage) : Double.NaN;
	}

	private static double replica(VrNode node, ToDoubleFunction<ReplicaReport> value) {
		ReplicaReport replica = node.report().replica();
		return (replica != null) ? value.applyAsDouble(replica) : Double.NaN;
	}

}
