package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * Everything that the rules of discovery see at the end of a round, besides the
 * {@link DiscoveryMemory} of earlier rounds.
 */
public record Observations(PolicySettings settings, AutopilotOptions autopilot, Round round, LocalState local,
		long nowNanos, long wallClockNanos) {

	/** Return whether this process may take part in a new group now. */
	boolean mayBootstrap() {
		return this.settings.mayBootstrap() && !this.settings.awaitsBootstrapDate(this.wallClockNanos)
				&& this.autopilot.missingVolume() == null;
	}

	boolean isBootstrapDate() {
		return this.settings.isBootstrapDate(this.wallClockNanos);
	}

	/**
	 * Return what the local replica and each probed one say about their groups.
	 */
	List<GroupSummary> summaries() {
		return Stream
			.concat(Stream.ofNullable(this.local.group()), this.round.replicas().map(ProbeResult.InGroup::group))
			.toList();
	}

	/**
	 * Return why the local replica has yielded, if it may ever resume. It may not if a
	 * forced recovery has replaced its group, because the successor may have served.
	 */
	Optional<Condition.Yielded> resumableYield() {
		return (this.settings.continues() && this.local.condition() instanceof Condition.Yielded yielded
				&& yielded.reason() != Condition.Yielded.Reason.PREDECESSOR) ? Optional.of(yielded) : Optional.empty();
	}

}
