package com.example.data;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.FeedEvent;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class OrderArchive {

	private final JdbcTemplate jdbc;

	OrderArchive(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@ReplicatedEventListener(map = "orders", delivery = Delivery.ONE_INSTANCE, id = "orders.archive",
			includeExisting = true)
	@Transactional
	void archive(List<MapChange<UUID, Order>> changes) {
		for (MapChange<UUID, Order> change : changes) {
			if (addToHistory(change)) {
				apply(change);
			}
		}
	}

	/** Return false if the change has arrived before. */
	private boolean addToHistory(MapChange<UUID, Order> change) {
		Order order = change.after();
		return this.jdbc.update("insert into order_history values (?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
				change.id(), change.key(), Timestamp.from(change.time()), change.cause().name(), change.command(),
				change.user(), (order != null) ? order.cents() : null) == 1;
	}

	private void apply(MapChange<UUID, Order> change) {
		Order order = change.after();
		if (order == null) {
			this.jdbc.update("delete from orders where id = ?", change.key());
			return;
		}
		this.jdbc.update("""
				insert into orders values (?, ?, ?, ?) on conflict (id) do update
				set customer = excluded.customer, cents = excluded.cents, seen = excluded.seen""", change.key(),
				order.customer(), order.cents(), Timestamp.from(change.time()));
	}

	@ReplicatedEventListener(map = "orders", delivery = Delivery.ONE_INSTANCE, id = "orders.archive")
	void deleteTheRest(FeedEvent event) {
		if (event.kind() == FeedEvent.Kind.EXISTING_ENDED) {
			this.jdbc.update("delete from orders where seen < ?", Timestamp.from(event.since()));
		}
	}

}
