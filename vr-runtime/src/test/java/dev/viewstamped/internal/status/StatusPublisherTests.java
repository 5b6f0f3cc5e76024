package dev.viewstamped.internal.status;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.transport.TransportCounters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StatusPublisher}.
 */
class StatusPublisherTests {

	private final Queue<Runnable> tasks = new ArrayDeque<>();

	private final StatusPublisher publisher = new StatusPublisher(report(0, 0, 3), this.tasks::add);

	private final List<GroupEvent> events = new ArrayList<>();

	private final Consumer<GroupEvent> listener = this.events::add;

	@BeforeEach
	void subscribe() {
		this.publisher.addListener(this.listener);
	}

	@Test
	void unchangedStatusPublishesNothing() {
		this.publisher.publish(report(0, 0, 2));
		assertThat(this.tasks).isEmpty();
	}

	@Test
	void failoverChangesViewAndRole() {
		this.publisher.publish(report(0, 1, 3));
		assertThat(this.publisher.status().role()).isEqualTo(GroupStatus.Role.BACKUP);
		assertThat(this.events).as("events on the publishing thread").isEmpty();
		deliver();
		assertThat(this.events).hasExactlyElementsOfTypes(GroupEvent.ViewChanged.class, GroupEvent.RoleChanged.class);
		assertThat(this.events.get(1).previous().isPrimary()).isTrue();
	}

	@Test
	void isolatedPrimaryIsNotPrimary() {
		this.publisher.publish(report(0, 0, 1));
		deliver();
		assertThat(this.publisher.status().role()).isEqualTo(GroupStatus.Role.PRIMARY);
		assertThat(this.publisher.status().isPrimary()).isFalse();
		assertThat(this.events).hasExactlyElementsOfTypes(GroupEvent.RoleChanged.class,
				GroupEvent.ConditionChanged.class, GroupEvent.AvailabilityChanged.class);
	}

	@Test
	void reconfigurationChangesMembership() {
		this.publisher.publish(report(1, 0, 3));
		deliver();
		assertThat(this.events).hasExactlyElementsOfTypes(GroupEvent.MembershipChanged.class);
	}

	@Test
	void slowListenerGetsBoundedUnbrokenHistory() {
		for (int view = 3; view <= 3000; view += 3) {
			this.publisher.publish(report(0, view, 3));
		}
		assertThat(this.tasks).hasSize(1);
		deliver();
		assertThat(this.events).hasSize(StatusPublisher.MAX_PENDING_CHANGES);
		for (int i = 1; i < this.events.size(); i++) {
			assertThat(this.events.get(i).previous()).isEqualTo(this.events.get(i - 1).current());
		}
		assertThat(this.events.get(this.events.size() - 1).current()).isEqualTo(this.publisher.status());
	}

	@Test
	void failingListenerStillGetsLaterEvents() {
		this.publisher.removeListener(this.listener);
		this.publisher.addListener(this.listener.andThen((event) -> {
			throw new IllegalStateException("expected");
		}));
		this.publisher.publish(report(0, 1, 3));
		deliver();
		assertThat(this.events).hasSize(2);
	}

	@Test
	void removedListenerDoesNotGetPendingEvents() {
		this.publisher.publish(report(0, 1, 3));
		this.publisher.removeListener(this.listener);
		deliver();
		assertThat(this.events).isEmpty();
	}

	@Test
	void stopPublishesAFinalStatus() {
		this.publisher.stop(Duration.ZERO);
		this.publisher.publish(report(0, 0, 3));
		deliver();
		assertThat(this.publisher.status().isPrimary()).isFalse();
		assertThat(this.events).hasExactlyElementsOfTypes(GroupEvent.ViewChanged.class, GroupEvent.RoleChanged.class,
				GroupEvent.AvailabilityChanged.class);
	}

	@Test
	void stopWaitsForPendingEvents() {
		StatusPublisher threaded = new StatusPublisher(report(0, 0, 3), (task) -> new Thread(task).start());
		threaded.addListener(this.listener);
		threaded.stop(Duration.ofMinutes(1));
		assertThat(this.events).hasSize(3);
	}

	private void deliver() {
		while (!this.tasks.isEmpty()) {
			this.tasks.remove().run();
		}
	}

	private static NodeReport report(long epoch, int view, int reachable) {
		Configuration members = new Configuration(epoch,
				List.of(new Member(0, "a:1"), new Member(1, "b:1"), new Member(2, "c:1")));
		int primary = view % 3;
		ReplicaReport replica = new ReplicaReport(new UUID(1, 1), 0, (primary == 0) ? Role.PRIMARY : Role.BACKUP,
				Status.NORMAL, view, primary, 0, 0, 0, members, new QuorumReport(2, reachable), null, List.of(),
				ReplicaStatistics.NONE, false);
		return new NodeReport("config", replica, primary, Diagnosis.ofReplica(replica, List.of(), null, 1), List.of(),
				new TransportCounters(0, 0, 0, 0), null);
	}

}
