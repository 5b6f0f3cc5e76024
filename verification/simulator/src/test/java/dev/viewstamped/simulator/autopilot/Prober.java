package dev.viewstamped.simulator.autopilot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.protocol.discovery.Discoverer;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;

/**
 * Looks up and probes the addresses for one {@link Instance}. Each probe takes time, and
 * is answered at some moment in between.
 */
final class Prober {

	private final Fleet fleet;

	private final Instance instance;

	private final Discoverer discoverer;

	private long nextRoundNanos;

	private boolean inProgress;

	/** The answer of the latest finished round. */
	private List<String> answer = List.of();

	private long answerNanos;

	Prober(Fleet fleet, Instance instance, Discoverer discoverer) {
		this.fleet = fleet;
		this.instance = instance;
		this.discoverer = discoverer;
	}

	Discoverer discoverer() {
		return this.discoverer;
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
		List<String> addresses = this.fleet.lookUp();
		String caller = hasState() ? this.instance.address() : "";
		long timeoutNanos = 2 * SECOND;
		Map<String, ProbeResult> results = new HashMap<>();
		long roundNanos = 0;
		for (String target : this.discoverer.targets(addresses, report())) {
			long nanos = (this.fleet.reach(this.instance, target) != null) ? this.fleet.probeNanos() : 2 * SECOND;
			results.put(target, new ProbeResult.Unknown("no answer"));
			if (nanos < timeoutNanos) {
				this.fleet.events().after(this.fleet.random().nextLong(nanos + 1), () -> {
					Instance other = this.fleet.reach(this.instance, target);
					if (other != null) {
						results.put(target, other.prober().answer(caller));
					}
				});
			}
			roundNanos = Math.max(roundNanos, Math.min(nanos, timeoutNanos));
		}
		this.fleet.events().after(roundNanos + 1, () -> {
			this.inProgress = false;
			this.answer = addresses;
			this.answerNanos = startNanos;
			this.nextRoundNanos = this.fleet.nowNanos() + (hasState() ? 2 * SECOND : SECOND / 2);
			if (!this.instance.isStopping()) {
				this.instance.process()
					.command(
							(node) -> node.onRound(new Round(addresses, null, this.instance.address(), results), true));
			}
		});
	}

	private ProbeResult answer(String caller) {
		if (!caller.isEmpty()) {
			this.discoverer.onProbedBy(caller);
		}
		return this.discoverer.answer(this.instance.address(), report());
	}

	private boolean hasState() {
		ReplicaReport report = report();
		return report != null && GroupSummary.of(report) != null;
	}

	private @Nullable ReplicaReport report() {
		return (this.instance.memberId() >= 0) ? this.instance.report() : null;
	}

}
