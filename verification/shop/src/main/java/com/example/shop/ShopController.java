package com.example.shop;

import java.security.Principal;
import java.util.Map;

import org.springframework.http.ResponseEntity;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP API for the user and the prices.
 */
@RestController
class ShopController {

	private final Prices prices;

	ShopController(Prices prices) {
		this.prices = prices;
	}

	@GetMapping("/me")
	Map<String, String> me(Principal user, CsrfToken csrf) {
		return Map.of("name", user.getName(), "csrf", csrf.getToken());
	}

	@GetMapping("/prices/{name}")
	ResponseEntity<Long> price(@PathVariable String name) {
		return ResponseEntity.of(this.prices.find(name));
	}

	@PutMapping("/prices/{name}")
	void setPrice(@PathVariable String name, @RequestParam long price) {
		this.prices.set(name, price);
	}

}
