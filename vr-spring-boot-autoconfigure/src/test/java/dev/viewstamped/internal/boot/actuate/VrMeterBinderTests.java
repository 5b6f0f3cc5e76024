package dev.viewstamped.internal.boot.actuate;

import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.ControllerReport.Blocked;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class VrMeterBinderTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private double gauge(String name, String... tags) {
		return this.registry.get(name).tags(tags).gauge().value();
	}

	private double counter(String name) {
		return this.registry.get(name).functionCounter().count();
	}

	@Test
	void metersOfReplicaReadItsReport() {
		new VrMeterBinder(Reports::primary, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.view")).isEqualTo(6);
		assertThat(gauge("vr.epoch")).isZero();
		assertThat(gauge("vr.op")).isEqualTo(128);
		assertThat(gauge("vr.commit")).isEqualTo(126);
		assertThat(gauge("vr.applied")).isEqualTo(125);
		assertThat(gauge("vr.status", "status", "normal")).isEqualTo(1);
		assertThat(gauge("vr.status", "status", "view-change")).isZero();
		assertThat(gauge("vr.requests.pending")).isEqualTo(2);
		assertThat(gauge("vr.sessions")).isEqualTo(9);
		assertThat(gauge("vr.log.size")).isEqualTo(4096);
		assertThat(gauge("vr.quorum.reachable")).isEqualTo(2);
		assertThat(gauge("vr.peer.connected", "peer", "1")).as("connected, but out of contact").isZero();
		assertThat(gauge("vr.peer.connected", "peer", "2")).isZero();
		assertThat(gauge("vr.peer.lag", "peer", "1")).isEqualTo(3);
		assertThat(gauge("vr.peer.lag", "peer", "2")).isNaN();
		assertThat(gauge("vr.clock.error")).isNaN();
		assertThat(counter("vr.view.changes")).isEqualTo(4);
		assertThat(counter("vr.transport.sent")).isEqualTo(11);
		assertThat(counter("vr.transport.received")).isEqualTo(12);
		assertThat(counter("vr.transport.dropped")).isEqualTo(13);
		assertThat(counter("vr.transport.malformed")).isEqualTo(14);
	}

	@Test
	void quorumMetersDistinguishCommitsFromViewChanges() {
		VrNode node = () -> Reports.withLimit(new QuorumReport(2, 4, 3, true));
		new VrMeterBinder(node, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.quorum.needed")).isEqualTo(4);
		assertThat(gauge("vr.quorum.replication")).isEqualTo(2);
		Reference.reachabilityFence(node);
	}

	@Test
	void metersOfClocksReadTheReport() {
		new VrMeterBinder(Reports::withFastClock, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.clock.error")).isEqualTo(0.0241);
		assertThat(gauge("vr.peer.clock.offset", "peer", "1")).isEqualTo(3.5);
		assertThat(gauge("vr.peer.clock.ahead", "peer", "1")).isEqualTo(3.499);
		assertThat(gauge("vr.peer.clock.rate", "peer", "1")).isEqualTo(1.200004);
		assertThat(gauge("vr.peer.clock.offset", "peer", "2")).isNaN();
		assertThat(gauge("vr.peer.clock.ahead", "peer", "2")).isZero();
		assertThat(gauge("vr.peer.clock.rate", "peer", "2")).isNaN();
	}

	@Test
	void metersOfTheGroupReadTheReport() {
		new VrMeterBinder(Reports::reconfigured, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.epoch")).isEqualTo(1);
		assertThat(gauge("vr.members")).isEqualTo(3);
		assertThat(gauge("vr.standbys")).isEqualTo(1);
		assertThat(gauge("vr.quorum.needed")).isEqualTo(2);
		assertThat(gauge("vr.upgrade.pending")).isEqualTo(1);
		assertThat(gauge("vr.reconfiguration.phase", "phase", "complete")).isEqualTo(1);
		assertThat(gauge("vr.reconfiguration.phase", "phase", "warming")).isZero();
		assertThat(gauge("vr.peer.lag", "peer", "5")).isEqualTo(70);
	}

	@Test
	void groupMetersAreUndefinedForJoiningReplica() {
		new VrMeterBinder(Reports::joining, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.epoch")).isNaN();
		assertThat(gauge("vr.members")).isNaN();
		assertThat(gauge("vr.peers")).isZero();
		assertThat(gauge("vr.status", "status", "recovering")).isEqualTo(1);
	}

	@Test
	void metersOfPeersFollowTheGroup() {
		OperatedNode node = new OperatedNode();
		node.setReport(Reports.primary());
		new VrMeterBinder(node, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.peers")).isEqualTo(2);
		node.setReport(Reports.reconfigured());
		assertThat(gauge("vr.peers")).isEqualTo(3);
		assertThat(gauge("vr.peer.lag", "peer", "3")).isEqualTo(3);
		assertThat(gauge("vr.peer.connected", "peer", "4")).isZero();
		assertThat(this.registry.find("vr.peer.connected").tag("peer", "1").gauge()).isNull();
		assertThat(this.registry.find("vr.peer.lag").tag("peer", "1").gauge()).isNull();
	}

	@Test
	void formerMemberIsNoPeer() {
		NodeReport group = Reports.reconfigured();
		VrNode node = () -> new NodeReport("config", group.replica(), 0, null,
				List.of(new ConnectionReport(1, "localhost:8081", false, "connection refused"),
						new ConnectionReport(3, "localhost:8083", true, null)),
				group.counters(), null);
		new VrMeterBinder(node, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(this.registry.find("vr.peer.connected").tag("peer", "1").gauge()).isNull();
		assertThat(gauge("vr.peer.connected", "peer", "3")).isOne();
		Reference.reachabilityFence(node);
	}

	@Test
	void peerWithASilentConnectionDoesNotRespond() {
		VrNode node = () -> new NodeReport("config", null, 0, null,
				List.of(new ConnectionReport(5, "localhost:8085", true, null, 180, true)), Reports.primary().counters(),
				null);
		new VrMeterBinder(node, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.peer.connected", "peer", "5")).isZero();
		Reference.reachabilityFence(node);
	}

	@Test
	void conditionHasItsMeter() {
		new VrMeterBinder(Reports::noQuorum, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.condition", "code", "no-quorum")).isOne();
		assertThat(gauge("vr.condition", "code", "stuck-loop")).isZero();
	}

	@Test
	void warningIsAHealthDetailAndAMeter() {
		NodeReport report = Reports.replica(Role.PRIMARY, Status.NORMAL, 2, null,
				new ClockReport(0, 0, Duration.ofDays(2).toNanos(), Duration.ofDays(2).toNanos(), 1, List.of()));
		Warnings warnings = new Warnings(() -> report, null);
		warnings.bindTo(new Meters(this.registry));
		assertThat(warnings.details()).containsOnlyKeys("clockWarning");
		assertThat(gauge("vr.warning", "kind", "clock")).isOne();
		assertThat(gauge("vr.warning", "kind", "quota")).isZero();
	}

	@Test
	void onlyCallsForTheApplicationAreTimed() {
		CommandTimers timers = new CommandTimers(() -> this.registry);
		timers.afterSingletonsInstantiated();
		List.of("vr.maps.inventory", "vr.timer.count", "vr.session.expire-due", "vr.session.save")
			.forEach((name) -> timers.completed(name, "success", 1));
		assertThat(this.registry.get("vr.request").timers()).extracting((timer) -> timer.getId().getTag("command"))
			.containsExactly("vr.session.save");
	}

	@Test
	void metersOfMemoryAndDiskReadTheReport() {
		new VrMeterBinder(Reports::durable, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.log.entries")).isEqualTo(100);
		assertThat(gauge("vr.checkpoint.op")).isEqualTo(100);
		assertThat(gauge("vr.checkpoint.age")).isEqualTo(2.5);
		assertThat(gauge("vr.checkpoint.pause.max")).isEqualTo(0.0015);
		assertThat(counter("vr.checkpoints")).isEqualTo(7);
		assertThat(counter("vr.divergence")).isEqualTo(3);
		assertThat(gauge("vr.transfer.progress")).isEqualTo(0.4567);
		assertThat(counter("vr.transfer.bytes")).isEqualTo(99_000);
		assertThat(counter("vr.transfer.pages")).isEqualTo(21);
		assertThat(gauge("vr.journal.size")).isEqualTo(1 << 20);
		assertThat(counter("vr.journal.syncs")).isEqualTo(42);
	}

	@Test
	void memoryModeHasNoJournal() {
		new VrMeterBinder(Reports::primary, List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(this.registry.find("vr.journal.size").gauge()).isNull();
		assertThat(gauge("vr.checkpoint.op")).isZero();
		assertThat(gauge("vr.checkpoint.age")).isNaN();
		assertThat(gauge("vr.transfer.progress")).isEqualTo(1);
	}

	@Test
	void clientHasNoMetersOfAReplica() {
		new VrMeterBinder(() -> Reports.client(0), List::of, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(this.registry.find("vr.view").gauge()).isNull();
		assertThat(gauge("vr.peer.connected", "peer", "1")).isEqualTo(1);
		assertThat(counter("vr.transport.sent")).isEqualTo(11);
	}

	@Test
	void requestsAreTimedByCommandAndOutcome() {
		CommandTimers timers = new CommandTimers(() -> this.registry);
		timers.afterSingletonsInstantiated();
		timers.completed("config.put", "success", 1_000_000);
		timers.completed("config.put", "success", 3_000_000);
		timers.completed("config.put", "rejected", 1_000);
		Timer timer = this.registry.get("vr.request").tags("command", "config.put", "outcome", "success").timer();
		assertThat(timer.count()).isEqualTo(2);
		assertThat(timer.totalTime(TimeUnit.MILLISECONDS)).isEqualTo(4);
	}

	@Test
	void blockedControllersAreShown() {
		List<ControllerReport> reports = new ArrayList<>(
				List.of(new ControllerReport("membership", null, new Blocked("size-even", "use 3 or 5")),
						new ControllerReport("rollout", "evicted pod vr-2", null)));
		new VrMeterBinder(Reports::primary, () -> reports, StandardLayout.DEFAULT).bindTo(this.registry);
		assertThat(gauge("vr.controller.blocked", "controller", "membership")).isEqualTo(1);
		assertThat(gauge("vr.controller.blocked", "controller", "rollout")).isZero();
		reports.clear();
		assertThat(gauge("vr.controller.blocked", "controller", "membership")).isZero();
	}

}
