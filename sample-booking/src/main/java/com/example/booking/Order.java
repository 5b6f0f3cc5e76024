package com.example.booking;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The seats that a customer holds or has bought.
 *
 * @param confirmed when the customer bought the seats, or {@code null} while they are
 * only held
 */
record Order(UUID id, String customer, UUID show, Set<Integer> seats, @Nullable Instant confirmed) {

	Order confirmedAt(Instant time) {
		return new Order(this.id, this.customer, this.show, this.seats, time);
	}

}
