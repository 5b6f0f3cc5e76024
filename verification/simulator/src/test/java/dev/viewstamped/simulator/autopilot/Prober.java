package dev.viewstamped.simulator.autopilot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.ProbeResult.Unknown.Cause;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;

/**
 * Looks up and probes the addresses for one {@link Instance}. Each probe takes time, and
 * is answered at some moment in between.
 */
final class Prober {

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

	Prober(Fleet fleet, Instance instance, NodeDiscovery discovery) {
		this.fleet = fleet;
		this.instance = instance;
		this.discovery = discovery;
	}

	NodeDiscovery discovery() {
		return this.discovery;
	}

	/**
	 * Accept the connections of probes from now on, but answer none in time.
	 */
	void answerSlowly() {
		this.slow = true;
	}

	void hurry() {
		this.nextRoundNanos = 0;
	}

	void pause(long nanos) {
		this.nextRoundNanos = this.fleet.nowNanos() + nanos;
	}

	/**
	 * Return whether the latest round has asked an address, and has begun after the given
	 * time.
	 */
	boolean hasAsked(String address, long sinceNanos) {
		return this.answerNanos > sinceNanos && this.answer.contains(address);
	}

	void tick() {
		if (!this.inProgress && this.fleet.nowNanos() >= this.nextRoundNanos) {
			this.inProgress = true;
			startRound();
		}
	}

	private void startRound() {
		long startNanos = this.fleet.nowNanos();
		List<String> addresses = this.fleet.dns().lookUp(this.instance.installation());
		long lookupNanos = this.instance.process().clock().monotonicNanos();
		Set<String> targets = this.instance.process()
			.node()
			.onLookup(addresses.isEmpty() ? "" : this.instance.installation(), addresses);
		Probe probe = this.discovery.probe(this.instance.address(), report());
		Map<String, ProbeResult> results = new HashMap<>();
		long roundNanos = 0;
		for (String target : targets) {
			roundNanos = Math.max(roundNanos, ask(target, probe, results));
		}
		this.fleet.events().after(roundNanos + 1, () -> {
			this.inProgress = false;
			this.answer = addresses;
			this.answerNanos = startNanos;
			this.nextRoundNanos = this.fleet.nowNanos() + this.discovery.intervalNanos(report());
			Round round = new Round(lookupNanos, addresses, addresses.isEmpty() ? "the name does not resolve" : null,
					this.instance.address(), results);
			this.instance.hearsay().onRound(round);
			this.instance.process().command((node) -> node.onRound(round));
		});
	}

	/**
	 * Send a probe.
	 * @return how long it takes
	 */
	private long ask(String target, Probe probe, Map<String, ProbeResult> results) {
		Instance reached = this.fleet.reach(this.instance, target);
		if (reached == null) {
			boolean refused = this.fleet.refuses(this.instance, target);
			results.put(target, new ProbeResult.Unknown("no connection", refused ? Cause.REFUSED : Cause.OTHER));
			return refused ? 0 : CONNECT_TIMEOUT_NANOS;
		}
		long timeoutNanos = this.discovery.memory().probeTimeout().toNanos();
		long nanos = reached.prober().slow ? timeoutNanos : this.fleet.probeNanos();
		results.put(target, new ProbeResult.Unknown("no answer", (nanos >= timeoutNanos) ? Cause.SLOW : Cause.OTHER));
		if (nanos < timeoutNanos) {
			this.fleet.events().after(this.fleet.random().nextLong(nanos + 1), () -> {
				Instance other = this.fleet.reach(this.instance, target);
				if (other != null) {
					this.instance.hearsay().onAnswer(target, other.isStopping() && other.hasState());
					results.put(target,
							(other.isBehindProxy() != this.instance.isBehindProxy()) ? new ProbeResult.Unmarked(403)
									: other.prober().discovery.answer(probe, target, other.prober().report()));
				}
			});
		}
		return Math.min(nanos, timeoutNanos);
	}

	private @Nullable ReplicaReport report() {
		return (this.instance.memberId() >= 0) ? this.instance.report() : null;
	}

}
