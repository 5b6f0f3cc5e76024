package com.example.booking;

import java.util.Optional;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import jakarta.validation.Valid;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

/**
 * The registered users, by name.
 */
@Service
class Customers {

	private final ReplicatedMap<String, Customer> customers;

	Customers(ReplicatedState state) {
		this.customers = state.map("customers", String.class, Customer.class);
		this.customers.uniqueIndex("email", String.class, Customer::email);
	}

	@ReplicatedCommand("customers.register")
	public void register(@Valid Customer customer) {
		if (this.customers.putIfAbsent(customer.name(), customer) != null) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "This name is taken");
		}
	}

	@ReplicatedQuery("customers.find")
	public Optional<Customer> find(String name) {
		return Optional.ofNullable(this.customers.get(name));
	}

}
