package dev.viewstamped.internal.boot.actuate;

import java.util.function.ToDoubleFunction;

import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.runtime.GroupControllers;
import dev.viewstamped.internal.runtime.NodeReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.storage.StorageReport;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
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

	private final VrNode node;

	private final GroupControllers controllers;

	/**
	 * Create a new binder.
	 * @param node the local replica or client
	 * @param controllers the controllers that change the group automatically
	 */
	public VrMeterBinder(VrNode node, GroupControllers controllers) {
		this.node = node;
		this.controllers = controllers;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		NodeReport report = this.node.report();
		if (report.replica() != null) {
			bindReplica(registry, report);
			bindGroup(registry);
			bindWitnesses(registry, report.kind());
		}
		new PeerMeters(this.node, registry).bind();
		bindTransport(registry);
		this.controllers.reports().forEach((controller) -> bindController(registry, controller.name()));
	}

	private void bindController(MeterRegistry registry, String name) {
		Gauge
			.builder("vr.controller.blocked", this.controllers,
					(all) -> all.reports()
						.stream()
						.filter((report) -> report.name().equals(name) && report.blocked() != null)
						.count())
			.description("Whether the controller has pending work that is blocked")
			.tag("controller", name)
			.register(registry);
	}

	private void bindGroup(MeterRegistry registry) {
		gauge(registry, "vr.members", "Members of the group",
				(replica) -> inGroup(replica, replica.configuration().size()));
		Gauge.builder("vr.primary", this.node, (node) -> node.report().status().isPrimary() ? 1 : 0)
			.description("Whether this replica is the primary and is in contact with a quorum")
			.register(registry);
		gauge(registry, "vr.standbys", "Replicas that follow without a vote",
				(replica) -> replica.membership().standbys().size());
		gauge(registry, "vr.quorum.needed", "Members required for a view change",
				(replica) -> replica.quorum().viewChange());
		gauge(registry, "vr.quorum.replication", "Members required for a commit",
				(replica) -> replica.quorum().replication());
		gauge(registry, "vr.upgrade.pending", "Whether an upgrade of the group to newer versions is pending",
				(replica) -> (replica.membership().upgrade().waitingFor() != null) ? 1 : 0);
		for (GroupChange.Phase phase : GroupChange.Phase.values()) {
			Gauge
				.builder("vr.reconfiguration.phase", this.node,
						(node) -> replica(node, (it) -> (it.membership().change().phase() == phase) ? 1 : 0))
				.description("Whether the latest reconfiguration is in this phase")
				.tag("phase", NodeDescription.label(phase))
				.register(registry);
		}
	}

	private void bindWitnesses(MeterRegistry registry, MemberKind kind) {
		gauge(registry, "vr.witness", "Whether this replica is a witness", (replica) -> kind.isWitness() ? 1 : 0);
		gauge(registry, "vr.witnesses", "Members that are known to be witnesses",
				(replica) -> new WitnessDescription(replica).count());
		gauge(registry, "vr.under.replicated", "Whether a witness has dropped entries that a full member lacks",
				(replica) -> replica.membership().witness().underReplicated() ? 1 : 0);
		if (!kind.keepsState()) {
			gauge(registry, "vr.witness.log.usage", "Fraction of its limit that the log of this witness uses", RATIO,
					(replica) -> new WitnessDescription(replica).logUsage());
		}
	}

	private void bindReplica(MeterRegistry registry, NodeReport report) {
		gauge(registry, "vr.view", "View of the replica", ReplicaReport::view);
		gauge(registry, "vr.epoch", "Epoch of the replica",
				(replica) -> inGroup(replica, replica.configuration().epoch()));
		gauge(registry, "vr.op", "Op-number of the last log entry", ReplicaReport::opNumber);
		gauge(registry, "vr.commit", "Op-number of the last committed entry", ReplicaReport::commitNumber);
		gauge(registry, "vr.executed", "Op-number of the last applied entry", ReplicaReport::appliedNumber);
		gauge(registry, "vr.requests.pending", "Log entries that are not committed yet",
				(replica) -> replica.statistics().pendingRequests());
		gauge(registry, "vr.sessions", "Open client sessions", (replica) -> replica.statistics().sessions());
		gauge(registry, "vr.quorum.reachable", "Reachable members, including this one",
				(replica) -> replica.quorum().reachable());
		gauge(registry, "vr.clock.error",
				"How far the group's time can be from a right clock, or NaN if no majority of the clocks agrees",
				SECONDS, (replica) -> replica.statistics().clock().isAgreed()
						? seconds(replica.statistics().clock().errorNanos()) : Double.NaN);
		if (report.kind().keepsState()) {
			bindState(registry);
			bindCheckpoints(registry);
		}
		bindLog(registry);
		bindTransfer(registry);
		if (report.storage() != null) {
			bindJournal(registry);
		}
		for (Status status : Status.values()) {
			Gauge.builder("vr.status", this.node, (node) -> replica(node, (it) -> (it.status() == status) ? 1 : 0))
				.description("Whether the replica has this status")
				.tag("status", status.label())
				.register(registry);
		}
		counter(registry, "vr.view.changes", "Views entered since startup",
				(node) -> replica(node, (replica) -> replica.statistics().viewChanges()));
	}

	private void bindState(MeterRegistry registry) {
		gauge(registry, "vr.state.size", "Size of the replicated state", BaseUnits.BYTES,
				(replica) -> replica.statistics().quota().used().totalBytes());
		gauge(registry, "vr.state.quota", "State size above which commands that grow the state are rejected",
				BaseUnits.BYTES, (replica) -> limit(replica, replica.statistics().quota().quotaBytes()));
		for (StateArea area : StateArea.values()) {
			areaGauge(registry, "vr.state.area.size", "Size of an area of the replicated state", area,
					(replica) -> replica.statistics().quota().used().bytes(area));
			areaGauge(registry, "vr.state.area.limit", "Maximum size of an area of the replicated state", area,
					(replica) -> limit(replica, replica.statistics().quota().limitBytes(area)));
		}
	}

	private static double limit(ReplicaReport replica, long bytes) {
		return replica.statistics().quota().isEnforced() ? bytes : Double.NaN;
	}

	private void areaGauge(MeterRegistry registry, String name, String description, StateArea area,
			ToDoubleFunction<ReplicaReport> value) {
		Gauge.builder(name, this.node, (node) -> replica(node, value))
			.description(description)
			.baseUnit(BaseUnits.BYTES)
			.tag("area", area.label())
			.register(registry);
	}

	private void bindLog(MeterRegistry registry) {
		gauge(registry, "vr.log.entries", "Retained log entries",
				(replica) -> Math.max(0, replica.opNumber() - replica.statistics().firstOpNumber() + 1));
		gauge(registry, "vr.log.size", "Memory used by the log", BaseUnits.BYTES,
				(replica) -> replica.statistics().logBytes());
	}

	private void bindCheckpoints(MeterRegistry registry) {
		gauge(registry, "vr.checkpoint.op", "Op-number of the latest checkpoint",
				(replica) -> replica.statistics().checkpoints().opNumber());
		gauge(registry, "vr.checkpoint.age", "Time since the latest checkpoint was completed", SECONDS,
				(replica) -> (replica.statistics().checkpoints().digest() != null)
						? seconds(replica.statistics().checkpoints().ageNanos()) : Double.NaN);
		gauge(registry, "vr.checkpoint.pause.max", "Longest time that a checkpoint delayed commands", SECONDS,
				(replica) -> seconds(replica.statistics().checkpoints().longestPauseNanos()));
		counter(registry, "vr.checkpoints", "Checkpoints taken since startup",
				(node) -> replica(node, (replica) -> replica.statistics().checkpoints().taken()));
		counter(registry, "vr.divergence",
				"Times that the state of another member was found to differ from this replica's state",
				(node) -> replica(node, (replica) -> replica.statistics().checkpoints().divergences()));
	}

	private void bindTransfer(MeterRegistry registry) {
		gauge(registry, "vr.transfer.progress",
				"Fraction of the checkpoint received so far, or 1 if no transfer is in progress", RATIO,
				(replica) -> (replica.statistics().transfer() != null) ? replica.statistics().transfer().progress()
						: 1);
		FunctionCounter
			.builder("vr.transfer.bytes", this.node,
					(node) -> replica(node, (replica) -> replica.statistics().transferredBytes()))
			.description("Bytes of checkpoint pages received from other members since startup")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		counter(registry, "vr.transfer.pages", "Checkpoint pages received from other members since startup",
				(node) -> replica(node, (replica) -> replica.statistics().transferredPages()));
	}

	private void bindJournal(MeterRegistry registry) {
		Gauge.builder("vr.journal.size", this.node, (node) -> storage(node, StorageReport::journalBytes))
			.description("Size of the journal on disk")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		counter(registry, "vr.journal.syncs", "Journal syncs to disk since startup",
				(node) -> storage(node, StorageReport::syncCount));
		FunctionCounter
			.builder("vr.journal.sync.time", this.node,
					(node) -> storage(node, (storage) -> seconds(storage.totalSyncNanos())))
			.description("Time spent on journal syncs since startup")
			.baseUnit(SECONDS)
			.register(registry);
	}

	private void gauge(MeterRegistry registry, String name, String description, String unit,
			ToDoubleFunction<ReplicaReport> value) {
		Gauge.builder(name, this.node, (node) -> replica(node, value))
			.description(description)
			.baseUnit(unit)
			.register(registry);
	}

	private void gauge(MeterRegistry registry, String name, String description, ToDoubleFunction<ReplicaReport> value) {
		Gauge.builder(name, this.node, (node) -> replica(node, value)).description(description).register(registry);
	}

	private void bindTransport(MeterRegistry registry) {
		counter(registry, "vr.transport.sent", "Messages sent", (node) -> node.report().counters().sent());
		counter(registry, "vr.transport.received", "Messages received", (node) -> node.report().counters().received());
		counter(registry, "vr.transport.dropped", "Messages dropped because a queue was full or a connection was down",
				(node) -> node.report().counters().dropped());
		counter(registry, "vr.transport.malformed", "Frames and handshakes that were rejected",
				(node) -> node.report().counters().malformed());
	}

	private void counter(MeterRegistry registry, String name, String description, ToDoubleFunction<VrNode> value) {
		FunctionCounter.builder(name, this.node, value).description(description).register(registry);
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
