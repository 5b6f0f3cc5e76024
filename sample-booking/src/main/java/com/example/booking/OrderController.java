package com.example.booking;

import java.util.Set;
import java.util.UUID;

import dev.viewstamped.CursorPage;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP API for holds and orders.
 */
@RestController
class OrderController {

	private final Orders orders;

	OrderController(Orders orders) {
		this.orders = orders;
	}

	@PostMapping("/shows/{show}/holds")
	@ResponseStatus(HttpStatus.CREATED)
	Order hold(@RequestHeader("Idempotency-Key") String key, @PathVariable UUID show, @RequestBody Set<Integer> seats) {
		return this.orders.hold(key, show, seats);
	}

	@PutMapping("/orders/{id}/confirmation")
	Order confirm(@PathVariable UUID id) {
		return this.orders.confirm(id);
	}

	@GetMapping("/orders/{id}")
	Order get(@PathVariable UUID id) {
		return this.orders.get(id);
	}

	@GetMapping("/orders")
	CursorPage<Order> newest(@RequestParam @Nullable String cursor, @RequestParam(defaultValue = "20") int size) {
		return this.orders.newest(cursor, size);
	}

}
