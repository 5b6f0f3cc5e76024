package dev.viewstamped.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.Discoverer;
import dev.viewstamped.internal.protocol.discovery.DiscoveryMemory;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.LocalState;
import dev.viewstamped.internal.protocol.discovery.Observations;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.ProcessHistory;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.discovery.StoredReplica;
import dev.viewstamped.internal.protocol.replica.ForcedRecoveryControl.Retained;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * The values that a {@link Node} with discovery keeps across its states. Only the node
 * replaces them, on its loop. The public methods read them on any thread, in order to
 * send and answer probes. There, a {@code null} report stands for a process that runs no
 * replica.
 */
public final class NodeDiscovery {

	private static final int MAX_CALLERS = 32;

	private final PolicySettings settings;

	private final AutopilotOptions autopilot;

	private final UUID processId;

	/** The replicas with state that have probed this process since its last round. */
	private final Set<String> callers = ConcurrentHashMap.newKeySet();

	private volatile DiscoveryMemory memory = DiscoveryMemory.of(ProcessHistory.EMPTY);

	/**
	 * The state of an earlier incarnation, kept in memory in case no other replica has
	 * state. It is dropped once a later incarnation reaches normal status.
	 */
	private volatile @Nullable Retained retained;

	/** What the directory held at the start, until the node gives that replica up. */
	private volatile @Nullable StoredReplica stored;

	private volatile LocalState.@Nullable Shutdown shutdown;

	/** The addresses that the latest round has probed. */
	private List<String> targets = List.of();

	public NodeDiscovery(ReplicaOptions options, UUID processId) {
		this.settings = options.policy();
		this.autopilot = Objects.requireNonNull(options.autopilot());
		this.processId = processId;
	}

	public DiscoveryMemory memory() {
		return this.memory;
	}

	/**
	 * Return the DNS name that identifies this deployment, or an empty string if unknown.
	 */
	public String installation() {
		return this.memory.history().installation();
	}

	public long intervalNanos(@Nullable ReplicaReport report) {
		StoredReplica idle = this.stored;
		boolean watches = GroupSummary.of(report) != null || (idle != null && idle.group().stopped());
		return (watches && this.shutdown == null) ? PolicyTiming.WATCH_INTERVAL_NANOS
				: PolicyTiming.SEARCH_INTERVAL_NANOS;
	}

	public Probe probe(String ownAddress, @Nullable ReplicaReport report) {
		return new Probe(hasState(report) ? ownAddress : "", installation());
	}

	/**
	 * Return this instance's answer to a probe. A caller with state is probed in return,
	 * so two groups find each other even if DNS lists only one of them.
	 */
	public ProbeResult answer(Probe probe, String ownAddress, @Nullable ReplicaReport report) {
		DiscoveryMemory known = this.memory;
		ProcessHistory history = known.history();
		if (Probe.differ(history.installation(), probe.installation())) {
			return new ProbeResult.OtherInstallation(history.installation());
		}
		if (!probe.caller().isEmpty() && this.callers.size() < MAX_CALLERS) {
			this.callers.add(probe.caller());
		}
		StoredReplica own = withState(report);
		if (own != null) {
			// Show the group to no instance that may belong to another installation
			return history.cannotPlace(probe)
					? new ProbeResult.Unknown("has not resolved its name yet", ProbeResult.Unknown.Cause.STARTING)
					: new ProbeResult.InGroup(ownAddress, own.memberId(), own.group());
		}
		Retained copy = this.retained;
		return new ProbeResult.NoGroup(ownAddress, this.processId, report != null,
				report != null && report.condition() instanceof Condition.Fetching, history.refuses(), known.plan(),
				this.autopilot.location(), (copy != null) ? copy.position() : null);
	}

	public boolean hasState(@Nullable ReplicaReport report) {
		return withState(report) != null;
	}

	private @Nullable StoredReplica withState(@Nullable ReplicaReport report) {
		GroupSummary group = GroupSummary.of(report);
		return (report != null && group != null) ? new StoredReplica(report.memberId(), group) : this.stored;
	}

	public @Nullable StoredReplica stored() {
		return this.stored;
	}

	void setStored(@Nullable StoredReplica replica) {
		this.stored = replica;
	}

	void recordUsedDirectory(@Nullable UUID groupId) {
		this.memory = memory().withUsedDirectory(groupId);
	}

	Set<String> startRound(String name, List<String> answer, NodeState state) {
		List<String> addresses = new ArrayList<>(this.callers);
		addresses.forEach(this.callers::remove);
		addresses.addAll(answer);
		LocalState local = local(state);
		DiscoveryMemory remembered = memory().afterLookup(name, answer, local);
		this.memory = remembered;
		Set<String> probed = Discoverer.targets(remembered, addresses, local, this.settings);
		this.targets = List.copyOf(probed);
		return probed;
	}

	List<String> targets() {
		return this.targets;
	}

	Decision finishRound(Round round, NodeState state, long nowNanos, long wallClockNanos) {
		Observations seen = new Observations(this.settings, this.autopilot, round, local(state), nowNanos,
				wallClockNanos);
		DiscoveryMemory remembered = Discoverer.remember(this.memory, seen);
		Decision decision = Discoverer.decide(remembered, seen);
		this.memory = remembered.afterAction(decision.action(), nowNanos);
		return decision;
	}

	private LocalState local(NodeState state) {
		if (state instanceof NodeState.WithReplica it) {
			ReplicaReport report = it.replica().report();
			return new LocalState(false, report, report.memberId(), GroupSummary.of(report),
					it.replica().forcedRecovery().voters(),
					it instanceof NodeState.Suspended && it.replica().forcedRecovery().mayLoseCommands(),
					this.shutdown);
		}
		StoredReplica own = this.stored;
		if (own != null) {
			return new LocalState(false, null, own.memberId(), own.group(), List.of(), false, this.shutdown);
		}
		Retained copy = this.retained;
		return new LocalState(!(state instanceof NodeState.Joining), null, Node.NO_MEMBER, null, List.of(),
				copy != null && copy.mayLoseCommands(), this.shutdown);
	}

	/**
	 * Keep what is worth keeping of an incarnation that ends.
	 */
	void outlive(Replica ending, IncarnationEnd transition, long nowNanos) {
		this.memory = memory().afterIncarnation(ending.report(), transition == IncarnationEnd.REPAIRED, nowNanos);
		this.stored = null;

		Retained copy = (transition.retainsState() && this.settings.continues()) ? ending.forcedRecovery().retain()
				: null;
		if (copy != null) {
			this.retained = copy;
		}
		LocalState.Shutdown begun = this.shutdown;
		if (begun != null && transition == IncarnationEnd.RECOVERED) {
			this.shutdown = new LocalState.Shutdown(begun.sinceNanos(), true);
		}
	}

	/**
	 * Begin the attempt to start a group from the retained state, and return that state.
	 */
	Retained continueFromCopy(long nowNanos) {
		this.memory = memory().afterAction(new Action.Continue(), nowNanos);
		return Objects.requireNonNull(this.retained);
	}

	void dropCopy() {
		if (this.retained != null) {
			this.retained = null;
		}
	}

	void beginShutdown(long nowNanos) {
		if (this.shutdown == null) {
			this.shutdown = new LocalState.Shutdown(nowNanos, false);
		}
	}

	LocalState.@Nullable Shutdown shutdown() {
		return this.shutdown;
	}

}
