package dev.viewstamped.simulator.workload;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.SnapshotParts;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.HostedService;
import dev.viewstamped.simulator.process.ServiceProcess;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.process.WitnessService;
import org.jspecify.annotations.Nullable;

/**
 * Runs the recording service and the production service on the same log. The checkers of
 * the recording service treat the production service's entries as entries without a
 * command.
 */
public final class MixedStateMachine implements StateMachine, CallClassifier {

	private static final Set<String> RECORDED = Set.of(SimulatedHandler.VALUES, SimulatedHandler.HISTORY,
			SimulatedHandler.BALLAST);

	private final RecordingStateMachine recorder;

	private final HostedService process;

	private final StateMachine service;

	/** The service whose command is running off the event loop. */
	private @Nullable StateMachine running;

	public MixedStateMachine(RecordingStateMachine recorder, HostedService process) {
		this.recorder = recorder;
		this.process = process;
		this.service = process.service();
	}

	/**
	 * Create the state machine of a process.
	 * @param recorder the recording service, which is the only service in most runs
	 */
	public static StateMachine of(SimulatedReplica process, RecordingStateMachine recorder, Cluster cluster) {
		if (process.isWitness()) {
			boolean mixed = cluster.options().runsMaps() || cluster.options().runsService();
			return mixed ? new MixedStateMachine(recorder, new WitnessService(process, cluster)) : recorder;
		}
		if (cluster.options().runsMaps()) {
			return new MixedStateMachine(recorder, new MapProcess(process, cluster));
		}
		return cluster.options().runsService() ? new MixedStateMachine(recorder, new ServiceProcess(process, cluster))
				: recorder;
	}

	/**
	 * Select the service for a message. Production commands and queries start with the
	 * length of their envelope, which is short in all workloads, and the recorder's with
	 * a letter.
	 */
	private StateMachine of(byte[] message) {
		return (message[0] < ' ') ? this.service : this.recorder;
	}

	private StateMachine serviceForEntry(byte[] payload) {
		return isRecorded(payload) ? this.recorder : this.service;
	}

	private static boolean isRecorded(byte[] payload) {
		return WriteSet.decode(payload).command().contains(" ");
	}

	/**
	 * Return the entries that belong to the recording service.
	 */
	public static List<Entry> recorded(List<Entry> entries) {
		return entries.stream().filter((entry) -> isRecorded(entry.payload())).toList();
	}

	@Override
	public String nameOf(byte[] call) {
		return of(call).calls().nameOf(call);
	}

	@Override
	public boolean isEssential(String kind) {
		return this.service.calls().isEssential(kind);
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return of(command).calls().hasCommandHandler(command);
	}

	@Override
	public boolean canDecodeFully(byte[] command) {
		return of(command).calls().canDecodeFully(command);
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		this.running = of(command);
		if (this.running == this.service) {
			this.process.executing(invocation, command);
		}
		return this.running.execute(invocation, command);
	}

	@Override
	public byte[] abort() {
		return Objects.requireNonNull(this.running, "No command is running").abort();
	}

	@Override
	public boolean isAwaited() {
		return Objects.requireNonNull(this.running, "No command has run").isAwaited();
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		serviceForEntry(payload).appended(opNumber, payload);
	}

	@Override
	public void forgetAppended() {
		this.recorder.forgetAppended();
		this.service.forgetAppended();
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		byte[] reply = serviceForEntry(payload).apply(viewstamp, timestampNanos, payload);
		if (!isRecorded(payload)) {
			this.process.applied(viewstamp, timestampNanos, WriteSet.decode(payload));
		}
		return reply;
	}

	@Override
	public long nextExpiryNanos() {
		return this.service.nextExpiryNanos();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return of(query).answer(query, sinceOpNumber);
	}

	@Override
	public StateLayout layout() {
		return this.service.layout();
	}

	@Override
	public boolean isExpendable() {
		return this.recorder.isExpendable() && this.service.isExpendable();
	}

	@Override
	public Snapshot snapshot() {
		return SnapshotParts.union(this.recorder.snapshot(), this.service.snapshot());
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		this.recorder.reached(timestampNanos, versions);
		this.service.reached(timestampNanos, versions);
	}

	@Override
	public OldPages oldPages() {
		return this.recorder.oldPages();
	}

	@Override
	public void prepareFor(byte[] payload) {
		serviceForEntry(payload).prepareFor(payload);
	}

	@Override
	public void fetched(@Nullable CheckpointAssembly assembly) {
		this.recorder.fetched(assembly);
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.recorder.restore(opNumber, SnapshotParts.part(snapshot, RECORDED::contains));
		this.service.restore(opNumber, SnapshotParts.part(snapshot, (name) -> !RECORDED.contains(name)));
		this.process.restored();
	}

}
