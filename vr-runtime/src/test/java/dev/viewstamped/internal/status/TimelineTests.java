package dev.viewstamped.internal.status;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.runtime.SystemTime;
import dev.viewstamped.internal.status.TimelineEvent.Type;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TimelineTests {

	private final Timeline timeline = new Timeline(new SystemTime(Clock.systemUTC()));

	private final List<ViewChangeReport> changes = new ArrayList<>();

	private long epoch;

	private int level;

	private @Nullable Status peer = Status.NORMAL;

	@Test
	void viewChangesBetweenTwoReportsAreListedOnceEach() {
		publish();
		this.changes.add(new ViewChangeReport(0, 1, 1, 0, Reason.LEADERSHIP_TRANSFER, List.of(), 5));
		this.changes.add(new ViewChangeReport(0, 3, 0, 1, Reason.PRIMARY_GONE, List.of(2), 7));
		publish();
		publish();
		assertThat(this.timeline.events()).extracting(TimelineEvent::message)
			.containsExactly(
					"The process of the primary, member 1, was gone. The view of member 2, the next in line, did not start. Member 0 is now the primary.",
					"Member 0 transferred leadership. Member 1 is now the primary.",
					"Member 0 formed the group. Member 0 is the primary.");
	}

	@Test
	void changesOfMembersAndVersionsAreListed() {
		publish();
		this.peer = null;
		publish();
		this.peer = Status.RECOVERING;
		publish();
		this.peer = Status.NORMAL;
		publish();
		this.epoch++;
		publish();
		this.level++;
		publish();
		assertThat(this.timeline.events()).extracting(TimelineEvent::type)
			.containsExactly(Type.UPGRADE, Type.RECONFIGURATION, Type.QUORUM_RESTORED, Type.MEMBER_UP, Type.QUORUM_LOST,
					Type.MEMBER_DOWN, Type.STARTED);
	}

	@Test
	void oldestEventsAreDropped() {
		for (; this.epoch < 500; this.epoch++) {
			publish();
		}
		assertThat(this.timeline.events()).hasSize(Timeline.MAX_EVENTS)
			.first()
			.extracting(TimelineEvent::epoch)
			.isEqualTo(499L);
	}

	private void publish() {
		Configuration members = new Configuration(this.epoch, List.of(new Member(0, "a:1"), new Member(1, "b:1")));
		ReplicaReport replica = new ReplicaReport(new UUID(1, 1), 0, Role.PRIMARY, Status.NORMAL, 0, 0, 9, 9, 9,
				members, new QuorumReport(2, (this.peer == Status.NORMAL) ? 2 : 1), null,
				List.of(new PeerReport(1, 0, 0, 0, false, Build.OLDEST, this.peer, Role.NONE)),
				new ReplicaStatistics(0, 0, 0, 1, 0, CheckpointReport.NONE, null, 0, 0, ClockReport.NONE,
						StateQuota.NONE, QueueReport.NONE, List.copyOf(this.changes), 0),
				new MembershipReport(true, new GroupChange(this.epoch, GroupChange.Phase.NONE, List.of(), null), null,
						List.of(), new Versions(Versions.NEWEST_PROTOCOL, this.level), UpgradeReport.NONE));
		this.timeline.accept(new NodeReport("test", replica, 0, null,
				List.of(new ConnectionReport(1, "b:1", true, null)), new TransportCounters(0, 0, 0, 0), null));
	}

}
