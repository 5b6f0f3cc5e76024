package com.example.booking;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;

import org.springframework.http.HttpStatus;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * What a browser needs before it can log in.
 */
@RestController
class CustomerController {

	private final Customers customers;

	private final PasswordEncoder encoder;

	CustomerController(Customers customers, PasswordEncoder encoder) {
		this.customers = customers;
		this.encoder = encoder;
	}

	@GetMapping("/csrf")
	CsrfToken csrf(CsrfToken token) {
		return token;
	}

	@PostMapping("/customers")
	@ResponseStatus(HttpStatus.CREATED)
	void register(@RequestBody @Valid Registration form) {
		// Hashing is slow on purpose, so it does not belong in a command
		this.customers.register(new Customer(form.name(), form.email(), this.encoder.encode(form.password())));
	}

	record Registration(String name, String email, @NotNull @Size(min = 8, max = 64) String password) {
	}

}
