package dev.viewstamped.simulator.autopilot.fleet;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.PlatformRules;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.ProbeResult.Unknown.Cause;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.simulator.PolicyCoverage;
import dev.viewstamped.simulator.process.SimulatedBackground;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * Looks up and probes the addresses for one {@link Instance}. Each probe takes time, and
 * is answered at some moment in between.
 */
public final class Prober {

	private static final long CONNECT_TIMEOUT_NANOS = 2 * SECOND;

	private final Fleet fleet;

	private final Instance instance;

	private final NodeDiscovery discovery;

	private long nextRoundNanos;

	private boolean inProgress;

	private boolean slow;

	/** The answer of the latest finished round. */
	private List<String> answer = List.of();

	private long answerNanos;

	/** When the latest round began that the process has handled without a replica. */
	private long decidingNanos;

	/** The latest round that the node has handled. */
	private @Nullable Round handled;

	Prober(Fleet fleet, Instance instance, NodeDiscovery discovery) {
		this.fleet = fleet;
		this.instance = instance;
		this.discovery = discovery;
	}

	public NodeDiscovery discovery() {
		return this.discovery;
	}

	/**
	 * Accept the connections of probes from now on, but answer none in time.
	 */
	public void answerSlowly() {
		this.slow = true;
	}

	public void hurry() {
		this.nextRoundNanos = 0;
	}

	public void pause(long nanos) {
		this.nextRoundNanos = this.fleet.nowNanos() + nanos;
	}

	/**
	 * Return whether the latest round has asked an address, and has begun after the given
	 * time.
	 */
	boolean hasAsked(String address, long sinceNanos) {
		return this.answerNanos > sinceNanos && this.answer.contains(address);
	}

	/**
	 * Return whether the round that led to the process's replica began before a time.
	 */
	boolean hasDecidedBefore(long nanos) {
		return this.decidingNanos < nanos;
	}

	/** Return whether the latest lookup has begun after a time, and has succeeded. */
	boolean hasLookedUpSince(long nanos) {
		return this.answerNanos >= nanos && !this.answer.isEmpty();
	}

	/**
	 * Return whether the node's latest round cannot be told apart from one after a real
	 * loss. Every listed instance has answered that it has no group, and one of them has
	 * no permission to form one.
	 */
	boolean mustAssumeLoss() {
		Round round = this.handled;
		return round != null && round.lookupProblem() == null && round.answer().contains(this.instance.address())
				&& round.answer()
					.stream()
					.allMatch((address) -> round.results().get(address) instanceof ProbeResult.NoGroup)
				&& this.fleet.instances()
					.stream()
					.anyMatch((it) -> round.answer().contains(it.address()) && !it.mayForm());
	}

	void tick() {
		if (!this.inProgress && this.fleet.nowNanos() >= this.nextRoundNanos) {
			this.inProgress = true;
			startRound();
		}
	}

	private void startRound() {
		long startNanos = this.fleet.nowNanos();
		long ownNanos = this.instance.process().clock().monotonicNanos();
		List<String> addresses = this.fleet.dns().lookUp(this.instance.installation());
		afterLookup(() -> {
			Set<String> targets = this.instance.process()
				.node()
				.onLookup(addresses.isEmpty() ? "" : this.instance.installation(), addresses);
			probe(targets,
					(results) -> completeWithPods(new Round(ownNanos, addresses,
							addresses.isEmpty() ? "the name does not resolve" : null, this.instance.address(), results),
							(round) -> finish(round, startNanos)));
		});
	}

	private void completeWithPods(Round round, Consumer<Round> next) {
		Platform platform = this.instance.pods();
		if (platform == null || this.discovery.hasState(report()) || !PlatformRules.needsInstances(round)) {
			next.accept(round);
			return;
		}
		List<String> pods;
		try {
			pods = platform.prepareBootstrap(round.ownAddress());
		}
		catch (IllegalStateException ex) {
			afterLookup(() -> next.accept(PlatformRules.withProblem(round, ex.toString())));
			return;
		}
		afterLookup(
				() -> probe(pods.stream().filter((pod) -> !round.results().containsKey(pod)).toList(), (further) -> next
					.accept(PlatformRules.withInstances(round, pods, further, platform.hasRecordedGroup()))));
	}

	private void finish(Round round, long startNanos) {
		this.inProgress = false;
		this.answer = round.answer();
		this.answerNanos = startNanos;
		this.nextRoundNanos = this.fleet.nowNanos() + this.discovery.intervalNanos(report());
		this.instance.hearsay().onRound(round);
		this.instance.process().command((node) -> {
			this.handled = round;
			if (!(node.state() instanceof NodeState.WithReplica)) {
				this.decidingNanos = startNanos;
			}
			Decision decision = node.onRound(round);
			if (decision.action() instanceof Action.Yield it && node.state() instanceof NodeState.Fenced) {
				this.fleet.group(it.condition().ownGroupId()).checkYield(it.condition());
			}
			if (decision.action() instanceof Action.Resume) {
				this.fleet.copies().onResumed(this.instance, round);
			}
			if (!(decision.action() instanceof Action.Defer)) {
				PolicyCoverage.reach(decision.rule());
			}
		});
	}

	private void afterLookup(Runnable next) {
		long nanos = this.fleet.dns().lookupNanos();
		if (nanos == 0) {
			next.run();
		}
		else {
			later(nanos, next);
		}
	}

	private void probe(Collection<String> targets, Consumer<Map<String, ProbeResult>> next) {
		Probe probe = this.discovery.probe(this.instance.address(), report());
		Map<String, ProbeResult> results = new HashMap<>();
		long nanos = 0;
		for (String target : targets) {
			nanos = Math.max(nanos, ask(target, probe, results));
		}
		later(nanos + 1, () -> next.accept(results));
	}

	private void later(long nanos, Runnable next) {
		this.fleet.events().after(nanos, () -> {
			if (this.instance.isUp()) {
				next.run();
			}
		});
	}

	/**
	 * List and probe all pods at one instant.
	 * @see #delayingInventories
	 */
	Set<InstanceInventory.Instance> inventory() {
		Probe probe = this.discovery.probe(this.instance.address(), report());
		Map<String, ProbeResult> results = new HashMap<>();
		for (String pod : Objects.requireNonNull(this.instance.pods()).instances(this.instance.address())) {
			Instance other = this.fleet.endpoints().reach(this.instance, pod);
			results.put(pod, (other != null) ? answerOf(other, probe) : new ProbeResult.Unknown("no connection"));
		}
		return PlatformRules.inventory(results);
	}

	/**
	 * Let an inventory age by the time of a lookup and a probe before the replica gets
	 * it.
	 */
	BackgroundExecutor delayingInventories(BackgroundExecutor background) {
		return new BackgroundExecutor() {

			@Override
			public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
				background.run(work, (result) -> {
					if (result instanceof Set) {
						long nanos = Prober.this.fleet.dns().lookupNanos() + Prober.this.fleet.probeNanos();
						background.run(new SimulatedBackground.Slow<>(nanos, () -> result), done, failed);
					}
					else {
						done.accept(result);
					}
				}, failed);
			}

			@Override
			public BackgroundExecutor forQueries() {
				return background.forQueries();
			}

		};
	}

	private ProbeResult answerOf(Instance other, Probe probe) {
		if (!other.discovers()) {
			return new ProbeResult.Unknown("does not use discovery");
		}
		return (other.isBehindProxy() != this.instance.isBehindProxy()) ? new ProbeResult.Unmarked(403)
				: other.prober().discovery.answer(probe, other.address(), other.prober().report());
	}

	/**
	 * Send a probe.
	 * @return how long it takes
	 */
	private long ask(String target, Probe probe, Map<String, ProbeResult> results) {
		Instance reached = this.fleet.endpoints().reach(this.instance, target);
		if (reached == null) {
			boolean refused = this.fleet.endpoints().refuses(this.instance, target);
			results.put(target,
					(refused && this.fleet.endpoints().runsWithoutLibrary(target)) ? new ProbeResult.Unmarked(404)
							: new ProbeResult.Unknown("no connection", refused ? Cause.REFUSED : Cause.OTHER));
			return refused ? 0 : CONNECT_TIMEOUT_NANOS;
		}
		long timeoutNanos = this.discovery.memory().probeTimeout().toNanos();
		long nanos = reached.prober().slow ? timeoutNanos : this.fleet.probeNanos();
		results.put(target, new ProbeResult.Unknown("no answer", (nanos >= timeoutNanos) ? Cause.SLOW : Cause.OTHER));
		if (nanos < timeoutNanos) {
			this.fleet.events().after(this.fleet.random().nextLong(nanos + 1), () -> {
				Instance other = this.fleet.endpoints().reach(this.instance, target);
				if (other != null) {
					this.instance.hearsay().onAnswer(target, other.isStopping() && other.hasState());
					results.put(target, answerOf(other, probe));
				}
			});
		}
		return Math.min(nanos, timeoutNanos);
	}

	private @Nullable ReplicaReport report() {
		return (this.instance.memberId() >= 0) ? this.instance.report() : null;
	}

}
