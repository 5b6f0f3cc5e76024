package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.service.common.Publication;
import dev.viewstamped.internal.service.execution.ServiceReplica;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OutboxTests {

	private final ServiceReplica group = ServiceReplica.of((state) -> {
		Outbox outbox = new Outbox(state, 1);
		return List.of(outbox, new Shop(outbox));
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
						new Publication.Event("Ordered", "x".repeat(command.characters()), null), null, null, null));
		}

	}

}
