package com.example.booking;

import java.util.UUID;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP API for shows.
 */
@RestController
class ShowController {

	private final Shows shows;

	ShowController(Shows shows) {
		this.shows = shows;
	}

	@PostMapping("/shows")
	@ResponseStatus(HttpStatus.CREATED)
	UUID announce(@RequestBody Show show) {
		return this.shows.announce(show);
	}

	@GetMapping("/shows/{id}")
	Show get(@PathVariable UUID id) {
		return this.shows.get(id);
	}

}
