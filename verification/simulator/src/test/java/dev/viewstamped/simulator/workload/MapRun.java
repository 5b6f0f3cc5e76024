package dev.viewstamped.simulator.workload;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.check.Convergence;
import dev.viewstamped.simulator.check.MapChecker;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

/**
 * What the processes share in a run with {@link Items}: the checker of each group, and
 * whether the workload has ended.
 */
public final class MapRun {

	private final Cluster cluster;

	private final Map<UUID, MapChecker> checkers = new HashMap<>();

	private final Map<Integer, MapProcess> processes = new HashMap<>();

	private boolean stopped;

	public MapRun(Cluster cluster) {
		this.cluster = cluster;
	}

	void started(int memberId, MapProcess process) {
		this.processes.put(memberId, process);
	}

	/**
	 * End the workload. The background work goes on.
	 */
	public void stop() {
		this.stopped = true;
	}

	boolean isStopped() {
		return this.stopped;
	}

	MapChecker checker(UUID groupId) {
		return this.checkers.computeIfAbsent(groupId,
				(id) -> new MapChecker((opNumber) -> this.cluster.checker().timestampNanos(id, opNumber),
						this.cluster.progress()));
	}

	/**
	 * Run a check after the current step, whose commits are known by then. A replica or a
	 * future would also swallow its exception. Checks run in the order of these calls.
	 */
	void check(UUID groupId, Consumer<MapChecker> check) {
		this.cluster.events().after(0, () -> check.accept(checker(groupId)));
	}

	/**
	 * Tell the checker that a process has applied a command.
	 */
	public void applied(SimulatedReplica process, PayloadMapper mapper, Viewstamp viewstamp, WriteSet call) {
		UUID groupId = Objects.requireNonNull(this.cluster.checker().inside(process.memberId())).groupId();
		check(groupId, (checker) -> checker.applied(viewstamp, (command) -> mapper.decodeResult(call.reply(),
				mapper.typeOf(HandlerKind.COMMAND, command.getClass()))));
	}

	/**
	 * Return the background work that the primary has yet to complete.
	 * @return the shortfall, or {@code null} if there is none
	 */
	public Convergence.@Nullable Shortfall shortfall() {
		SimulatedReplica primary = this.cluster.primary();
		return (primary != null) ? Objects.requireNonNull(this.processes.get(primary.memberId())).shortfall()
				: new Convergence.Shortfall("L1-LIVENESS-ONE-VIEW", "there is no primary");
	}

}
