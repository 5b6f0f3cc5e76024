package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

import dev.viewstamped.Command;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.spi.CandidateBean;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@link Subscriber} that hears several groups.
 */
class SubscriberTests {

	private final AtomicReference<ReplicatedMap<String, Integer>> declared = new AtomicReference<>();

	private final ServiceReplica replica = ServiceReplica.of((state) -> {
		this.declared.set(state.map("stock", String.class, Integer.class));
		return List.of();
	});

	private final ReplicatedMap<String, Integer> stock = Objects.requireNonNull(this.declared.get());

	private final ChangeRings rings = new ChangeRings(0, 1000);

	private final List<String> received = new ArrayList<>();

	private long nowNanos;

	private final Subscriber subscriber = new Subscriber("bean", this.rings, this.replica.events(), new LongAdder(),
			() -> this.nowNanos);

	SubscriberTests() {
		BeanMethod
			.find(List.of(CandidateBean.of("bean", new Recorder(this.received))), ReplicatedEventListener.class,
					"a listener")
			.forEach((method) -> this.subscriber.add(new ListenerMethod(method)));
	}

	@Test
	void lateChangeOfTheOldOwnerIsFollowedByAReload() {
		change(1, 5);
		assertThat(deliver()).containsExactly("group 1 op 5");
		change(0, 70);
		this.rings.own().slotsMovedAway(71);
		assertThat(deliver()).containsExactly("group 0 op 70", "missed group 0 op 71");
	}

	@Test
	void movesAreCoalescedWithoutHoldingUpChanges() {
		this.rings.own().slotsMovedAway(1);
		assertThat(deliver()).containsExactly("missed group 0 op 1");
		this.rings.own().slotsMovedAway(2);
		this.rings.own().slotsMovedAway(3);
		change(0, 4);
		assertThat(deliver()).containsExactly("group 0 op 4");
		assertThat(this.subscriber.isDue()).isFalse();
		assertThat(this.subscriber.isDueSoon()).isTrue();
		assertThat(this.subscriber.isSettled()).isFalse();
		this.nowNanos += Subscriber.MOVE_INTERVAL_NANOS;
		assertThat(deliver()).containsExactly("missed group 0 op 3");
		assertThat(this.subscriber.isSettled()).isTrue();
	}

	@Test
	void gapInOneGroupLeavesTheOthersAlone() {
		change(0, 1);
		change(2, 1);
		this.rings.of(2).restart(9);
		assertThat(deliver()).containsExactly("group 0 op 1", "missed group 2 op 9");
	}

	@Test
	void otherGroupsShareOneSizeLimit() {
		List.of(1, 2, 3, 4).forEach(this.rings::of);
		for (int opNumber = 1; opNumber <= 10; opNumber++) {
			change(0, opNumber);
			change(1, opNumber);
		}
		assertThat(this.rings.own().droppedNumber()).isZero();
		assertThat(this.rings.of(1).droppedNumber()).isEqualTo(8);
	}

	@Test
	void changesOfAMapWithAnotherKeyTypeAreNotDelivered() {
		ServiceReplica old = new ServiceReplica((state) -> new OldStock(state.map("stock", Long.class, Integer.class)));
		old.apply(1, old.execute(1, new Restock()));
		this.replica.service().restore(1, old.service().snapshot());
		change(0, 2);
		assertThat(deliver()).isEmpty();
	}

	private void change(int group, long opNumber) {
		this.rings.of(group)
			.add(Change.of(this.stock, group, new EncodedChange("stock", opNumber, new byte[100], null, null), null));
	}

	private List<String> deliver() {
		this.received.clear();
		assertThat(this.subscriber.isDue()).isTrue();
		this.subscriber.run();
		return this.received;
	}

	record Restock() implements Command<Void> {
	}

	record OldStock(ReplicatedMap<Long, Integer> stock) {

		@ReplicatedCommand
		void restock(Restock command) {
			this.stock.put(1L, 1);
		}

	}

	record Recorder(List<String> received) {

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, Integer> change) {
			this.received.add("group %s op %s".formatted(change.group(), change.opNumber()));
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void missed(EventsMissed missed) {
			this.received.add("missed group %s op %s".formatted(missed.group(), missed.opNumber()));
		}

	}

}
