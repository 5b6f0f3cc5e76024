package dev.viewstamped.internal.boot.actuate;

import java.util.Set;
import java.util.function.ToDoubleFunction;

import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.status.NodeReport;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

/**
 * Micrometer gauges for each peer's connectivity, replication lag and clock. There is no
 * notification when members or standbys are added or removed. Instead, reading the peer
 * count gauge registers the meters for new peers and removes those of departed ones.
 */
final class PeerMeters {

	private static final double NANOS_PER_SECOND = 1e9;

	private final VrNode node;

	private final Meters meters;

	private final MultiGauge connected;

	private final MultiGauge lag;

	private final MultiGauge clockAhead;

	private final MultiGauge clockOffset;

	private final MultiGauge clockRate;

	private final MultiGauge roundTrip;

	private Set<Integer> known = Set.of();

	PeerMeters(VrNode node, Meters meters) {
		this.node = node;
		this.meters = meters;
		this.connected = meters.multiGauge("vr.peer.connected", "Whether the peer is connected and responds");
		this.lag = meters.multiGauge("vr.peer.lag",
				"Ops that the peer has not acknowledged (reported by the primary only)");
		this.roundTrip = meters.in("seconds").multiGauge("vr.peer.round.trip", "Round-trip time to the peer");
		this.clockOffset = meters.in("seconds")
			.multiGauge("vr.peer.clock.offset",
					"Offset of the peer's clock from the group's time: positive if ahead, negative if behind");
		this.clockRate = meters.multiGauge("vr.peer.clock.rate",
				"Rate of the peer's clock as a multiple of the median rate of the members");
		this.clockAhead = meters.in("seconds")
			.multiGauge("vr.peer.clock.ahead", "Offset of the peer's clock from "
					+ "the quorum's time: positive if ahead, negative if behind, 0 if negligible");
	}

	void bind() {
		refresh();
		this.meters.gauge("vr.peers", "Other members and standbys known to this replica", this::refresh);
	}

	private synchronized int refresh() {
		NodeReport report = this.node.report();
		Set<Integer> peers = report.peerIds();
		if (!peers.equals(this.known)) {
			this.known = peers;
			this.connected.register(peers.stream().map((peer) -> row(peer, (node) -> responds(node, peer))).toList());
			if (report.replica() != null) {
				this.lag.register(peers.stream().map((peer) -> row(peer, (node) -> lag(node, peer))).toList());
				this.roundTrip
					.register(peers.stream().map((peer) -> row(peer, (node) -> roundTrip(node, peer))).toList());
				registerClock(this.clockAhead, peers, (clock) -> clock.aheadNanos() / NANOS_PER_SECOND);
				registerClock(this.clockOffset, peers, PeerMeters::offsetSeconds);
				registerClock(this.clockRate, peers, MemberClock::rate);
			}
		}
		return peers.size();
	}

	private MultiGauge.Row<?> row(int peer, ToDoubleFunction<VrNode> value) {
		return MultiGauge.Row.of(Tags.of("peer", Integer.toString(peer)), this.node, value);
	}

	private static double responds(VrNode node, int peer) {
		PeerReport member = report(node, peer);
		if (member != null) {
			return node.report().reaches(member) ? 1 : 0;
		}
		return node.report()
			.connections()
			.stream()
			.filter((connection) -> connection.memberId() == peer)
			.mapToDouble((connection) -> connection.responds() ? 1 : 0)
			.max()
			.orElse(Double.NaN);
	}

	private static double lag(VrNode node, int peer) {
		PeerReport report = report(node, peer);
		return (report != null && report.lag() >= 0) ? report.lag() : Double.NaN;
	}

	private static double roundTrip(VrNode node, int peer) {
		PeerReport report = report(node, peer);
		return (report != null && report.roundTripNanos() >= 0) ? report.roundTripNanos() / NANOS_PER_SECOND
				: Double.NaN;
	}

	private void registerClock(MultiGauge gauge, Set<Integer> peers, ToDoubleFunction<MemberClock> value) {
		gauge.register(peers.stream().map((peer) -> row(peer, (node) -> {
			MemberClock clock = node.report().clock().of(peer);
			return (clock != null) ? value.applyAsDouble(clock) : Double.NaN;
		})).toList());
	}

	private static double offsetSeconds(MemberClock clock) {
		Long nanos = clock.offsetNanos();
		return (nanos != null) ? nanos / NANOS_PER_SECOND : Double.NaN;
	}

	private static @Nullable PeerReport report(VrNode node, int peer) {
		ReplicaReport replica = node.report().replica();
		return (replica == null) ? null
				: replica.peers().stream().filter((report) -> report.memberId() == peer).findFirst().orElse(null);
	}

}
