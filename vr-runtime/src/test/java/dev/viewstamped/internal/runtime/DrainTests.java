package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.node.DrainRule;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.status.DiagnosisTests;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class DrainTests {

	private final AtomicLong nanos = new AtomicLong();

	private final AtomicInteger leadershipTransfers = new AtomicInteger();

	private final Deque<Status> statuses = new ArrayDeque<>();

	private boolean running = true;

	@AfterEach
	void clearInterrupt() {
		Thread.interrupted();
	}

	@Test
	void awaitReturnsWhenReplicaHasRetired(CapturedOutput output) {
		this.statuses.addAll(List.of(Status.TRANSITIONING, Status.TRANSITIONING, Status.RETIRED));
		assertThat(drain(() -> false).await(Duration.ofHours(1))).isTrue();
		assertThat(output).containsOnlyOnce("is draining and waits until the group has removed it")
			.contains("its status is retired");
	}

	@Test
	void awaitReturnsOnTimeout(CapturedOutput output) {
		this.statuses.add(Status.TRANSITIONING);
		assertThat(drain(() -> false).await(Duration.ofSeconds(20))).isFalse();
		assertThat(output)
			.contains("is stopping because 'vr.drain.timeout' (20000 ms) elapsed while it was still waiting until");
	}

	@Test
	void awaitReturnsWhenReplicaStopsByItself() {
		this.statuses.add(Status.TRANSITIONING);
		this.running = false;
		assertThat(drain(() -> false).await(Duration.ofHours(1))).isFalse();
	}

	@Test
	void awaitReturnsWhenInterrupted() {
		this.statuses.add(Status.TRANSITIONING);
		Thread.currentThread().interrupt();
		assertThat(drain(() -> false).await(Duration.ofHours(1))).isFalse();
		assertThat(Thread.currentThread().isInterrupted()).isTrue();
	}

	private Drain drain(Departure departure) {
		return new Drain(this::report, this.leadershipTransfers::incrementAndGet,
				new DrainRule(1, departure::isExpected), () -> this.running,
				() -> this.nanos.addAndGet(Duration.ofSeconds(1).toNanos()));
	}

	private NodeReport report() {
		Status status = (this.statuses.size() > 1) ? this.statuses.remove() : this.statuses.element();
		ReplicaReport replica = DiagnosisTests.replica(status, 3, null);
		return new NodeReport("test", replica, -1, null, List.of(), new TransportCounters(0, 0, 0, 0), null);
	}

}
