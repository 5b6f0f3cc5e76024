package com.example.demo;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class EntriesController {

	private final Entries entries;

	EntriesController(Entries entries) {
		this.entries = entries;
	}

	@PutMapping("/entries/{key}")
	void put(@PathVariable String key, @RequestBody String value) {
		this.entries.put(key, value);
	}

	@GetMapping("/entries/{key}")
	ResponseEntity<String> find(@PathVariable String key) {
		return ResponseEntity.of(this.entries.find(key));
	}

}
