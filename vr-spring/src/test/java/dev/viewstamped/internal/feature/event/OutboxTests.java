package dev.viewstamped.internal.feature.event;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.feature.event.Outbox.Consequence;
import dev.viewstamped.internal.feature.event.Outbox.Failed;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Handled;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.CountEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.EventCounts;
import dev.viewstamped.internal.feature.event.OutboxOperations.RetryEvent;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.state.StateSize;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OutboxTests {

	private final ServiceReplica group = ServiceReplica.of((state) -> {
		Outbox outbox = new Outbox(state, 1);
		return List.of(outbox, new OutboxOperations(outbox, (_) -> {
		}), new Shop(outbox));
	});

	@Test
	void largeEventsAreReturnedInSmallBatches() {
		List<Long> written = new ArrayList<>();
		for (long opNumber = 1; opNumber <= 5; opNumber++) {
			this.group.run(opNumber, new Order(400_000));
			written.add(opNumber);
		}
		List<Long> found = new ArrayList<>();
		Key last = Outbox.first("mails");
		for (List<Next> batch = find(last); !batch.isEmpty(); batch = find(last)) {
			assertThat(batch).hasSizeLessThan(4);
			batch.forEach((next) -> found.add(next.key().opNumber()));
			last = batch.get(batch.size() - 1).key();
		}
		assertThat(found).isEqualTo(written);
	}

	@Test
	void eventKeepsWaitingWhenTooManyAreParked() {
		this.group.run(1, new Order(1));
		this.group.run(2, new Order(1));
		assertThat(this.group.run(3, lastAttempt(1))).isEqualTo(Consequence.PARKED);
		assertThat(this.group.run(4, lastAttempt(1))).as("repeated").isEqualTo(Consequence.PARKED);
		assertThat(this.group.run(5, lastAttempt(2))).isEqualTo(Consequence.TOO_MANY_PARKED);
		assertThat(this.group.query(new CountEvents()))
			.containsExactly(new EventCounts("mails", 1, 1, Instant.EPOCH, 3));
		StateSize used = this.group.service().quota(Long.MAX_VALUE).used();
		assertThat(used.bytes(ServiceReplica.areaOf("vr.outbox"))).isEqualTo(used.totalBytes());
		this.group.run(6, new DiscardEvent(key(1).toText()));
		assertThat(this.group.run(7, lastAttempt(2))).isEqualTo(Consequence.PARKED);
	}

	@Test
	void acknowledgementOfLaterEventsDoesNotRemoveARetriedOne() {
		this.group.run(1, new Order(1));
		this.group.run(2, new Order(1));
		this.group.run(3, lastAttempt(1));
		this.group.run(4, new RetryEvent(key(1).toText()));
		this.group.run(5, new Handled(key(2)));
		assertThat(find(key(2))).singleElement().satisfies((next) -> {
			assertThat(next.kept().opNumber(next.key())).isOne();
			assertThat(next.kept().usedAttempts()).isZero();
		});
	}

	@Test
	void keyOfAnyListenerFitsIntoAPath() {
		Key key = new Key("mail/ä?-1;", 42, 7);
		assertThat(key.toText()).matches("[\\w-]+");
		assertThat(Key.parse(key.toText())).isEqualTo(key);
	}

	private static Key key(long opNumber) {
		return new Key("mails", opNumber, 0);
	}

	private static Failed lastAttempt(long opNumber) {
		return new Failed(key(opNumber), 3, true, "code", "message");
	}

	private List<Next> find(Key after) {
		return Objects.requireNonNull(this.group.query(new FindNext(after)));
	}

	record Order(int characters) implements Command<Void> {

	}

	record Shop(Outbox outbox) {

		@ReplicatedCommand
		void order(Order command, CommandContext context) {
			this.outbox.events()
				.put(new Key("mails", context.opNumber(), 0), new StoredEvent(new UUID(0, 0),
						new Publication.Event("Ordered", "x".repeat(command.characters()), "Ordered"), 0, null, null));
		}

	}

}
