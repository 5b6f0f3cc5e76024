package dev.viewstamped.internal.boot.actuate;

import java.lang.ref.Reference;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.report.ArbiterReport;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.RecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.runtime.SystemTime;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import dev.viewstamped.internal.status.Timeline;
import dev.viewstamped.internal.status.TimelineEvent;
import dev.viewstamped.internal.transport.TransportCounters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests for what the operators of two voters see in the health, meters, log and timeline.
 */
@ExtendWith(OutputCaptureExtension.class)
class ArbiterStatusTests {

	private static final List<Member> PAIR = List.of(new Member(0, "a:1"), new Member(1, "b:1"));

	private static final ArbiterReport READY = new ArbiterReport(true, null, List.of(), false);

	private static final ArbiterReport UNCHECKED = new ArbiterReport(false, null, PAIR.subList(1, 2), false);

	private static final ArbiterReport FAILING = new ArbiterReport(true, "It is down", List.of(), false);

	private static final ArbiterReport LOST = new ArbiterReport(true, null, List.of(), true);

	private UUID groupId = new UUID(1, 1);

	private GroupAncestry ancestry = GroupAncestry.NONE;

	private boolean peerSilent;

	@Test
	void pairWithAReadyArbiterHasNoWarning() {
		assertThat(health(null)).containsKey("membersWarning").doesNotContainKey("arbiterWarning");
		assertThat(gauge("vr.arbiter.ready", null)).isNaN();
		assertThat(health(READY).keySet()).noneMatch((detail) -> detail.endsWith("Warning"));
		assertThat(gauge("vr.arbiter.ready", READY)).isEqualTo(1);
		assertThat(describe(READY)).containsEntry("arbiter", Map.of("ready", true, "lost", false))
			.doesNotContainKey("recovery");
	}

	@Test
	void eachProblemHasAWarning() {
		Map.of(UNCHECKED, "until the arbiter has been checked", FAILING, "fails. It is down", LOST, "has taken over",
				new ArbiterReport(true, null, PAIR.subList(1, 2), false), "[b:1], which have not confirmed")
			.forEach((arbiter, text) -> {
				assertThat(health(arbiter).get("arbiterWarning")).asString().contains(text);
				assertThat(describe(arbiter).get("arbiter")).asString().contains(text);
				assertThat(gauge("vr.arbiter.ready", arbiter)).isZero();
			});
	}

	@Test
	void onlyARecoveryThatMayHaveLostCommandsIsCountedAndWarnedOf() {
		succeed(true);
		assertThat(health(READY)).doesNotContainKey("recovery");
		assertThat(describe(READY).get("recovery")).asString().contains("takeover=true");
		assertThat(gauge("vr.recoveries", READY)).isZero();
		succeed(false);
		assertThat(health(READY)).containsKey("recovery");
		succeed(true);
		assertThat(gauge("vr.recoveries", READY)).isEqualTo(1);
	}

	@Test
	void logSaysOnceThatTheArbiterFailsAndThatItWorksAgain(CapturedOutput output) {
		NodeWatch watch = new NodeWatch(LogFactory.getLog(getClass()), 0);
		List.of(UNCHECKED, READY, FAILING, FAILING, UNCHECKED, FAILING).forEach((it) -> watch.accept(report(it), 0));
		assertThat(output).containsOnlyOnce("It is down").doesNotContain("works again", "no crash", "The group stops");
		List.of(READY, READY).forEach((it) -> watch.accept(report(it), 0));
		assertThat(output).containsOnlyOnce("The arbiter works again");
	}

	@Test
	void loserShowsTheTakeoverInItsConditionAndTimeline() {
		assertThat(health(LOST).get("message")).asString()
			.startsWith("The other voter has taken over")
			.contains("Do not stop")
			.doesNotContain("Stop a process");
		Timeline timeline = new Timeline(new SystemTime(Clock.systemUTC()));
		List.of(READY, LOST, LOST).forEach((it) -> timeline.accept(report(it)));
		succeed(true);
		List.of(READY, READY).forEach((it) -> timeline.accept(report(it)));
		assertThat(timeline.events()).filteredOn((event) -> event.type() == TimelineEvent.Type.RECOVERY)
			.map(TimelineEvent::message)
			.satisfiesExactly((it) -> assertThat(it).contains("joined the group after a takeover"),
					(it) -> assertThat(it).contains("has taken over"));
	}

	@Test
	void survivorNamesTheFailingArbiterInsteadOfAForcedRecovery() {
		this.peerSilent = true;
		assertThat(health(FAILING).get("message")).asString()
			.contains("the arbiter fails. It is down")
			.doesNotContain("recovery");
	}

	@Test
	void loserGetsNoTraffic() {
		ApplicationAvailability availability = mock();
		given(availability.getReadinessState()).willReturn(ReadinessState.ACCEPTING_TRAFFIC);
		ReplicaGroup group = mock(RETURNS_DEEP_STUBS);
		CatchUpReadiness readiness = new CatchUpReadiness(availability, group, () -> true);
		assertThat(List.of(READY, LOST, READY)).map((arbiter) -> {
			given(group.node().report()).willReturn(report(arbiter));
			return readiness.getState(availability) == ReadinessState.ACCEPTING_TRAFFIC;
		}).containsExactly(true, false, true);
	}

	private void succeed(boolean takeover) {
		UUID next = new UUID(1, this.groupId.getLeastSignificantBits() + 1);
		this.ancestry = this.ancestry.succeededBy(next, this.groupId, List.of(),
				new Succession(Viewstamp.ZERO, takeover, 0, false, takeover));
		this.groupId = next;
	}

	private Map<String, Object> health(@Nullable ArbiterReport arbiter) {
		VrNode node = () -> report(arbiter);
		return new VrHealthIndicator(node, List.of(), () -> null, new Warnings(node, null)).health().getDetails();
	}

	private Map<String, Object> describe(ArbiterReport arbiter) {
		return new NodeDescription(report(arbiter), List.of(), null).describe(List.of());
	}

	private double gauge(String name, @Nullable ArbiterReport arbiter) {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		VrNode node = () -> report(arbiter);
		new VrMeterBinder(node, List::of, StandardLayout.DEFAULT).bindTo(registry);
		double value = registry.get(name).gauge().value();
		Reference.reachabilityFence(node);
		return value;
	}

	private NodeReport report(@Nullable ArbiterReport arbiter) {
		Condition condition = (LOST.equals(arbiter) || this.peerSilent) ? new Condition.NoQuorum(1, 2, true, List.of())
				: null;
		AutopilotReport autopilot = new AutopilotReport(new AutopilotOptions(3, 1, 1, "", false, null, null),
				new TreeMap<>(), AutopilotReport.Drain.UNANNOUNCED, null, false, Viewstamp.ZERO, Map.of());
		MembershipReport membership = new MembershipReport(false,
				new GroupChange(0, GroupChange.Phase.NONE, List.of(), null), null, List.of(), Versions.FIRST,
				UpgradeReport.NONE, false, null, WitnessReport.NONE, new RecoveryReport(this.ancestry, null, arbiter),
				autopilot);
		return new NodeReport("shop",
				new ReplicaReport(this.groupId, 0, Role.PRIMARY, Status.NORMAL, 0, 0, 9, 9, 9,
						new Configuration(0, PAIR), new QuorumReport(2, (condition != null) ? 1 : 2), condition,
						List.of(), ReplicaStatistics.NONE, membership),
				0, (condition != null) ? new Diagnosis(condition) : null, List.of(), new TransportCounters(0, 0, 0, 0),
				null);
	}

}
