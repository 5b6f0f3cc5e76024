package dev.viewstamped.internal.feature.activity;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

class ActivityTests {

	private static final long RESTORED = 1L << 50;

	private final Activity activity = new Activity();

	private long seconds;

	@Test
	void rateIgnoresRecoveryAndStateTransfer() {
		sample(Status.RECOVERING, 0, 0);
		sample(Status.NORMAL, RESTORED, 0);
		sample(Status.NORMAL, RESTORED + 50, 0);
		sample(Status.VIEW_CHANGE, RESTORED + 50, 0);
		sample(Status.NORMAL, RESTORED + 150, 0);
		sample(Status.NORMAL, RESTORED + 1_000_000, 7);
		sample(Status.NORMAL, RESTORED + 1_000_003, 7);
		assertThat(this.activity.samplesFrom(0)).extracting(Activity.Sample::commandsPerSecond)
			.containsExactly(null, null, 50L, 0L, 100L, null, 3L);
	}

	@Test
	void latencyIsThatOfTheApplicationsCallsInEachSecond() {
		for (int millis = 1; millis <= 100; millis++) {
			this.activity.completed("orders.place", "success", millis * 1_000_000L);
			this.activity.completed("vr.changes", "success", Long.MAX_VALUE);
		}
		sample(Status.NORMAL, 0, 0);
		sample(Status.NORMAL, 0, 0);
		Activity.Latency latency = Objects.requireNonNull(this.activity.samplesFrom(0).get(0).latency());
		assertThat(latency.medianNanos()).isCloseTo(50_000_000, withinPercentage(3.2));
		assertThat(latency.p99Nanos()).isCloseTo(99_000_000, withinPercentage(3.2));
		assertThat(this.activity.samplesFrom(0).get(1).latency()).isNull();
	}

	@Test
	void loadIsWhatHasGrownSinceThePreviousSample() {
		LoadMeter meter = new LoadMeter();
		meter.sample(new QueueReport(0, 0, 5), Map.of("a", 900L, "b", 0L, "c", 7L), 1000);
		assertThat(meter.sample(new QueueReport(3, 40, 12), Map.of("a", 1000L, "b", 750L, "c", 7L), 1000))
			.isEqualTo(new Activity.Load(40, 7, Map.of("a", 0.1, "b", 0.75)));
	}

	@Test
	void keepsTenMinutes() {
		for (int i = 0; i < 700; i++) {
			sample(Status.NORMAL, i, 0);
		}
		assertThat(this.activity.samplesFrom(0)).hasSize(600);
		assertThat(this.activity.samplesFrom(699_000)).extracting(Activity.Sample::epochMillis)
			.containsExactly(699_000L, 700_000L);
	}

	private void sample(Status status, long applied, long transferredPages) {
		this.seconds++;
		ReplicaStatistics statistics = new ReplicaStatistics(0, 0, 0, 1, 0, CheckpointReport.NONE, null,
				transferredPages, 0, ClockReport.NONE, StateQuota.NONE, QueueReport.NONE, List.of(), 0);
		this.activity.sample(new ReplicaReport(new UUID(1, 1), 0, Role.BACKUP, status, 0, 0, applied, applied, applied,
				new Configuration(0, List.of(new Member(0, "a:1"))), new QuorumReport(1, 1), null, List.of(),
				statistics, false), Map.of(), this.seconds * 1000, this.seconds * 1_000_000_000);
	}

}
