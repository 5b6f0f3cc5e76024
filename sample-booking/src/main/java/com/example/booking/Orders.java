package com.example.booking;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.CursorPage;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

/**
 * Holds and sells seats. A hold is an order with a time to live, so its seats become free
 * again unless the customer confirms it.
 */
@Service
class Orders {

	static final Duration HOLD_TIME = Duration.ofMinutes(15);

	private static final Logger logger = LoggerFactory.getLogger(Orders.class);

	private final ReplicatedMap<UUID, Order> orders;

	private final ReplicatedIndex<Seat, UUID, Order> bySeat;

	private final ReplicatedIndex<Purchase, UUID, Order> byPurchase;

	private final Shows shows;

	private final Customers customers;

	private final CommandContext context;

	Orders(ReplicatedState state, Shows shows, Customers customers, CommandContext context) {
		this.orders = state.map("orders", UUID.class, Order.class);
		this.bySeat = this.orders.uniqueMultiIndex("seat", Seat.class,
				(order) -> order.seats().stream().map((number) -> new Seat(order.show(), number)).toList());
		this.byPurchase = this.orders.index("purchase", Purchase.class,
				(order) -> (order.confirmed() != null) ? new Purchase(order.customer(), order.confirmed()) : null);
		this.shows = shows;
		this.customers = customers;
		this.context = context;
	}

	@ReplicatedCommand("orders.hold")
	@PreAuthorize("isAuthenticated()")
	public Order hold(@IdempotencyKey String key, UUID showId,
			@NotEmpty @Size(max = 10) Set<@NotNull @Positive Integer> seats) {
		Show show = this.shows.get(showId);
		int seatsLeft = show.capacity() - (int) this.bySeat.startingWith(showId).keys().count();
		if (seatsLeft < seats.size()) {
			throw new SoldOutException(show, seatsLeft);
		}
		if (seats.stream().anyMatch((number) -> number > show.capacity())) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such seat");
		}
		Order order = new Order(this.context.id(), customer(), showId, seats, null);
		this.orders.put(order.id(), order, HOLD_TIME);
		return order;
	}

	@ReplicatedCommand("orders.confirm")
	@PreAuthorize("isFullyAuthenticated()")
	@PostAuthorize("returnObject.customer == authentication.name")
	public Order confirm(UUID id) {
		Order order = get(id);
		if (order.confirmed() == null) {
			order = order.confirmedAt(this.context.time());
			this.orders.put(id, order);
			String email = this.customers.find(order.customer()).orElseThrow().email();
			this.context.publish(new OrderConfirmed(id, email, this.shows.get(order.show()).title()));
			logger.info("Confirming order {}", id);
		}
		return order;
	}

	@ReplicatedQuery("orders.get")
	@PreAuthorize("isAuthenticated()")
	@PostAuthorize("returnObject.customer == authentication.name")
	public Order get(UUID id) {
		Order order = this.orders.get(id);
		if (order == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such order, or its hold has expired");
		}
		return order;
	}

	@ReplicatedQuery("orders.newest")
	@PreAuthorize("isAuthenticated()")
	public CursorPage<Order> newest(@Nullable String cursor, @Min(1) @Max(100) int size) {
		return this.byPurchase.startingWith(customer()).descending().page(cursor, size);
	}

	private String customer() {
		return this.context.principal().name();
	}

	record Seat(UUID show, int number) {
	}

	record Purchase(String customer, Instant time) {
	}

}
