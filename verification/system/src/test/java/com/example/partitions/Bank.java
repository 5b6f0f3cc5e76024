package com.example.partitions;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class Bank {

	private final PartitionedMap<String, Account> accounts;

	private final PartitionedMap<BookingKey, Booking> bookings;

	private final PartitionedMap<ReservationKey, Long> reservations;

	private final CommandContext context;

	Bank(ReplicatedState state, CommandContext context) {
		this.accounts = state.partitionedMap("accounts", String.class, Account.class);
		this.bookings = state.partitionedMap("bookings", BookingKey.class, Booking.class);
		this.reservations = state.partitionedMap("reservations", ReservationKey.class, Long.class);
		this.context = context;
	}

	@ReplicatedCommand("bank.deposit")
	public void deposit(@PartitionKey String account, long cents) {
		book(account, cents);
	}

	@ReplicatedCommand("bank.transfer")
	public void transfer(@PartitionKey String from, @PartitionKey String to, long cents) {
		book(to, cents);
		book(from, -cents);
		checkFunds(from);
	}

	@ReplicatedCommand("bank.reserve")
	public void reserve(@PartitionKey String account, long cents) {
		this.reservations.put(new ReservationKey(account, this.context.id()), cents, Duration.ofMinutes(15));
		checkFunds(account);
	}

	@ReplicatedQuery("bank.statement")
	public List<Booking> statement(@PartitionKey String account) {
		return this.bookings.startingWith(account).descending().values().limit(20).toList();
	}

	@ReplicatedQuery("bank.total")
	public long total(@PartitionKey Set<String> accounts) {
		return accounts.stream().mapToLong((account) -> find(account).cents()).sum();
	}

	@ReplicatedQuery("bank.count")
	long count(CountAccounts query) {
		return this.accounts.values().filter((account) -> account.cents() >= query.minCents()).count();
	}

	private Account find(String account) {
		return this.accounts.getOrDefault(account, new Account(0, 0));
	}

	private void book(String account, long cents) {
		Account before = find(account);
		this.accounts.put(account, new Account(before.cents() + cents, before.bookings() + 1));
		this.bookings.put(new BookingKey(account, before.bookings()), new Booking(this.context.time(), cents));
	}

	private void checkFunds(String account) {
		long reserved = this.reservations.partition(account).mapToLong(Map.Entry::getValue).sum();
		if (find(account).cents() < reserved) {
			throw new InsufficientFundsException(account);
		}
	}

	record Account(long cents, long bookings) {
	}

	record BookingKey(String account, long number) {
	}

	record Booking(Instant time, long cents) {
	}

	record ReservationKey(String account, UUID id) {
	}

	record CountAccounts(long minCents) implements Query<Long> {
	}

}
