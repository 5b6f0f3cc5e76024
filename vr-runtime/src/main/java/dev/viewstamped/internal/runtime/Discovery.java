package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.ConflictText;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.Discoverer;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.PlatformRules;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.discovery.StoredReplica;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import dev.viewstamped.internal.status.Timeline;
import dev.viewstamped.internal.status.TimelineEvent;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.ReplicaTransport;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Does the I/O for a replica's {@link Discoverer}. Its thread looks up and probes the
 * addresses, the event loop decides on each round, and the web server's threads answer
 * the probes of others.
 */
final class Discovery {

	private static final int MAX_PARALLEL_PROBES = 32;

	private static final Log logger = NonBlockingLog.of(Discovery.class);

	private final DiscoverySettings settings;

	private final PolicySettings policy;

	private final NodeDiscovery state;

	private final Time time;

	/** Has a permit if the next round is to start without a pause. */
	private final Semaphore hurry = new Semaphore(0);

	private final AddressLookup lookup;

	private final ReplicaTransport transport;

	private final Probes probes;

	private final Supplier<NodeReport> reports;

	private final Mailbox mailbox;

	private final Timeline timeline;

	private final Worker worker;

	private final ThreadPoolExecutor probers;

	/** The IDs of other groups of the same name that the latest probes found. */
	private Set<UUID> otherGroups = Set.of();

	/** The ID of the group last logged as lost, so that it is logged only once. */
	private @Nullable UUID lostGroup;

	private volatile String ownAddress;

	private volatile boolean started;

	Discovery(DiscoverySettings settings, PolicySettings policy, NodeDiscovery state, ReplicaTransport transport,
			Supplier<NodeReport> reports, Mailbox mailbox, Timeline timeline, Time time, GroupThreads threads) {
		this.settings = settings;
		this.policy = policy;
		this.state = state;
		this.time = time;
		this.lookup = new AddressLookup(settings.lookup());
		this.transport = transport;
		this.probes = transport.probes();
		this.reports = reports;
		this.mailbox = mailbox;
		this.timeline = timeline;
		this.worker = new Worker(threads, "discovery");
		this.probers = threads.fixedPool("discovery", MAX_PARALLEL_PROBES);
		this.ownAddress = Objects.requireNonNullElse(settings.address(), "");
	}

	/**
	 * Return the address of this instance, which is empty until it is known, and then
	 * never changes.
	 */
	String ownAddress() {
		return this.ownAddress;
	}

	NodeDiscovery state() {
		return this.state;
	}

	/**
	 * Start sending and answering probes. Called after the stored state has been loaded.
	 */
	void start() {
		this.started = true;
		this.worker.startRepeating(() -> {
			Round round = round();
			this.mailbox.put(new LoopEvent.Discovered((node) -> decide(node, round)));
			if (this.hurry.tryAcquire(this.state.intervalNanos(replica()), TimeUnit.NANOSECONDS)) {
				this.hurry.drainPermits();
			}
			return Duration.ZERO;
		});
	}

	void close() {
		if (this.policy.durable()) {
			// The directory is about to be unlocked, and its next process is no duplicate
			this.started = false;
		}
		this.worker.stop();
		this.probers.shutdownNow().forEach((probe) -> ((Future<?>) probe).cancel(false));
	}

	void startRoundSoon() {
		this.hurry.release();
	}

	Probes.Response answer(String request) {
		return this.started
				? this.probes.answer(request, (probe) -> this.state.answer(probe, this.ownAddress, replica()))
				: new Probes.Response(Probes.Response.STARTING);
	}

	private Round round() throws InterruptedException {
		long startedNanos = this.time.monotonicNanos();
		List<String> answer = this.lookup.addresses();
		if (this.ownAddress.isEmpty()) {
			this.ownAddress = ((this.lookup.problem() != null) ? storedAddresses() : answer).stream()
				.sorted()
				.filter(this.settings.isOwn())
				.findFirst()
				.orElse("");
		}
		Set<String> targets = targets(this.lookup.name(), answer);
		this.transport.setInstallation(this.state.installation());
		Round round = new Round(startedNanos, answer, this.lookup.problem(), this.ownAddress, probe(targets));
		Platform platform = this.settings.platform();
		return (platform != null && !hasState() && PlatformRules.needsInstances(round))
				? withAllInstances(round, platform) : round;
	}

	/**
	 * Return the addresses with which a durable group of several can resume while DNS is
	 * down.
	 */
	private List<String> storedAddresses() {
		StoredReplica stored = this.state.stored();
		return (stored != null && stored.group().voters() > 1) ? stored.group().addresses() : List.of();
	}

	/**
	 * Ask the event loop which addresses to probe. A loop that stops interrupts the wait.
	 */
	private Set<String> targets(String name, List<String> answer) throws InterruptedException {
		BlockingQueue<Set<String>> reply = new ArrayBlockingQueue<>(1);
		this.mailbox.put((LoopEvent.ForNode) (node) -> reply.add(node.onLookup(name, answer)));
		return reply.take();
	}

	/**
	 * Probe all instances that the platform lists, and use that list instead of the DNS
	 * answer. Called if no running group was found, because DNS may omit instances.
	 */
	private Round withAllInstances(Round round, Platform platform) throws InterruptedException {
		List<String> instances;
		try {
			instances = platform.prepareBootstrap(this.ownAddress);
		}
		catch (RuntimeException ex) {
			return PlatformRules.withProblem(round, String.valueOf(ex.getMessage()));
		}
		Set<String> unasked = new HashSet<>(instances);
		unasked.removeAll(round.results().keySet());
		return PlatformRules.withInstances(round, instances, probe(unasked), platform.hasRecordedGroup());
	}

	/**
	 * Let the replica use the platform's list of instances to prove that a member is
	 * gone, if there is a platform and the settings allow that.
	 */
	ReplicaOptions withInventory(ReplicaOptions options) {
		Platform platform = this.settings.platform();
		return (platform != null && this.policy.acceptsProof()) ? options.withAutopilot(
				Objects.requireNonNull(options.autopilot()).withInventory(() -> inventory(platform))) : options;
	}

	private Set<InstanceInventory.Instance> inventory(Platform platform) {
		try {
			return PlatformRules.inventory(probe(Set.copyOf(platform.instances(this.ownAddress))));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("This instance is stopping", ex);
		}
	}

	private Map<String, ProbeResult> probe(Set<String> targets) throws InterruptedException {
		Probe request = this.state.probe(this.ownAddress, replica());
		Duration timeout = this.state.memory().probeTimeout();
		Map<String, Future<ProbeResult>> pending = new HashMap<>();
		try {
			targets.forEach((target) -> pending.put(target,
					this.probers.submit(() -> this.probes.ask(target, request, timeout))));
		}
		catch (RejectedExecutionException _) {
			throw new InterruptedException("Discovery is closed");
		}
		Map<String, ProbeResult> results = new HashMap<>();
		for (Map.Entry<String, Future<ProbeResult>> probe : pending.entrySet()) {
			try {
				results.put(probe.getKey(), probe.getValue().get());
			}
			catch (ExecutionException ex) {
				results.put(probe.getKey(), new ProbeResult.Unknown(String.valueOf(ex.getCause())));
			}
		}
		return results;
	}

	/**
	 * Pass the results of a discovery round to the node. Called on the event loop.
	 */
	private void decide(Node node, Round round) {
		ReplicaReport replica = replica();
		if (replica != null && GroupSummary.of(replica) != null) {
			reportOtherGroups(round, replica);
		}

		Decision decision = node.onRound(round);
		if (logger.isTraceEnabled()) {
			logger.trace(decision + " after " + round);
		}
		if (decision.action() instanceof Action.Form) {
			reportLoss(node);
		}
	}

	private void reportLoss(Node node) {
		UUID lost = this.state.memory().groupId();
		if (lost != null && !lost.equals(this.lostGroup)) {
			this.lostGroup = lost;
			String message = (this.policy.durable()
					? "No instance has the state of group %s. " + ConditionText.CHECK_MOUNT
					: "The state of group %s is lost, because no instance has it any more")
				.formatted(Header.format(lost)) + ". A new group is forming";
			logger.error(NodeWatch.name(this.reports.get()) + ": " + message);
			this.timeline.add(TimelineEvent.Type.RECOVERY, node.report(), message + ".");
		}
	}

	private void reportOtherGroups(Round round, ReplicaReport replica) {
		Set<UUID> found = new HashSet<>(round.groups().keySet());
		found.remove(replica.groupId());
		for (UUID other : found) {
			if (!this.otherGroups.contains(other)) {
				reportOtherGroup(round, replica, Objects.requireNonNull(round.groups().get(other)));
			}
		}
		this.otherGroups = found;
	}

	/**
	 * Report another group. It is no error if one group has replaced the other without a
	 * loss, because the replicas of the old group then rejoin.
	 */
	private void reportOtherGroup(Round round, ReplicaReport replica, GroupSummary other) {
		String name = NodeWatch.name(this.reports.get()) + ": ";
		String found = "group %s at %s".formatted(Header.format(other.id()),
				String.join(", ", round.addressesOf(other.id())));
		GroupSummary local = Objects.requireNonNull(GroupSummary.of(replica));
		GroupSummary own = this.policy.continues() ? local : null;
		if (own != null && other.ancestry().hasInherited(own.id(), own.logPosition())) {
			logger.info(name + "Found " + found
					+ ", which has replaced this group with all its commands. This instance joins it");
		}
		else if (own == null || !own.ancestry().hasInherited(other.id(), other.logPosition())) {
			String message = "Found another group of the same name: %s. This is group %s. %s. One of them waits or yields, and keeps its state for the operator"
				.formatted(found, Header.format(local.id()), ConflictText.compare(local.comparedWith(other)));
			logger.error(name + message);
			this.timeline.add(TimelineEvent.Type.OTHER_GROUP, replica, message + ".");
		}
	}

	private boolean hasState() {
		return this.state.hasState(replica());
	}

	private @Nullable ReplicaReport replica() {
		ReplicaReport replica = this.reports.get().replica();
		return (replica != null && replica.memberId() != Node.NO_MEMBER) ? replica : null;
	}

}
