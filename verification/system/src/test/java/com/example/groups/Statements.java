package com.example.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import com.example.groups.Wallets.Booked;

import org.springframework.util.Assert;

class Statements {

	private final Set<UUID> received = new HashSet<>();

	private final Map<String, Map<Long, Booked>> bookings = new HashMap<>();

	synchronized void receive(UUID id, Booked event) {
		if (this.received.contains(id)) {
			return;
		}
		Booked earlier = bookingsOf(event.wallet()).putIfAbsent(event.number(), event);
		Assert.state(earlier == null, "The sender was restored from a backup, and repeats its numbers");
		this.received.add(id);
	}

	/** Return the bookings in order, up to the first that has not arrived. */
	synchronized List<Booked> of(String wallet) {
		return Stream.iterate(1L, (number) -> number + 1)
			.map(bookingsOf(wallet)::get)
			.takeWhile(Objects::nonNull)
			.toList();
	}

	private Map<Long, Booked> bookingsOf(String wallet) {
		return this.bookings.computeIfAbsent(wallet, (key) -> new HashMap<>());
	}

}
