package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for how timers, callers and listeners share the outbox, which holds about 100
 * events here.
 */
class OutboxShareTests {

	private final ServiceReplica group = ServiceReplica.withBeans((replica) -> {
		Outbox outbox = new Outbox(replica.maps(), 1);
		replica.events()
			.observe((command, publication, index) -> outbox.store(
					publication.events().get(index).json().contains("mails") ? "mails" : "audit", command, publication,
					index, (_, _) -> 0));
		return List.of(outbox, new OutboxOperations(outbox, (_) -> {
		}), new Shop());
	});

	private long opNumber;

	@BeforeEach
	void setQuota() {
		this.group.quotaBytes = 10_000_000;
	}

	@Test
	void backlogOfOneListenerDoesNotRefuseTheEventsOfAnother() {
		publishUntilRefused("mails");
		assertThat(pending("mails")).isBetween(90L, 100L);
		publishUntilRefused("audit");
		assertThat(pending("audit")).as("until it has a backlog of its own").isBetween(20L, 26L);
	}

	@Test
	void timersLeaveHalfOfTheShareToCallers() {
		for (int i = 0; i < 150; i++) {
			this.group.run(++this.opNumber, new PublishLater("mails"));
		}
		runTimers();
		assertThat(pending("mails")).isBetween(45L, 51L);
		publishUntilRefused("mails");
		assertThat(pending("mails")).isBetween(90L, 100L);

		assertThat(this.group.run(++this.opNumber, new DiscardEvents("mails"))).isGreaterThan(90);
		this.group.clockOffsetNanos += TimeUnit.SECONDS.toNanos(2);
		runTimers();
		assertThat(pending("mails")).as("the timers have waited").isBetween(45L, 51L);
		assertThat(this.group.timers().failedAttempts()).isZero();
	}

	@Test
	void timersLeaveRoomBesideTheBacklogOfAnotherListener() {
		publishUntilRefused("mails");
		for (int i = 0; i < 50; i++) {
			this.group.run(++this.opNumber, new PublishLater("audit"));
		}
		runTimers();
		assertThat(pending("audit")).isBetween(10L, 13L);
		this.group.run(++this.opNumber, new Publish("audit"));
	}

	private void runTimers() {
		for (int i = 0; i < 150; i++) {
			this.group.runTimer(++this.opNumber);
		}
	}

	private void publishUntilRefused(String listener) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> {
			for (int i = 0; i < 200; i++) {
				this.group.run(++this.opNumber, new Publish(listener));
			}
		}).withMessageContaining("'outbox' share");
	}

	private long pending(String listener) {
		return Objects.requireNonNull(this.group.query(new CountEvents()))
			.stream()
			.filter((counts) -> counts.listener().equals(listener))
			.mapToLong(EventCounts::pending)
			.sum();
	}

	record Publish(String listener) implements Command<Void> {
	}

	record PublishLater(String listener) implements Command<Void> {
	}

	record Published(String listener, String text) {
	}

	static class Shop {

		@ReplicatedCommand
		void publish(Publish command, CommandContext context) {
			context.publish(new Published(command.listener(), "x".repeat(10_000)));
		}

		@ReplicatedCommand
		void publishLater(PublishLater command, CommandContext context) {
			context.schedule(Instant.EPOCH, new Publish(command.listener()));
		}

	}

}
