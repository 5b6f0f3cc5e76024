package com.example.shop.replicated;

import java.util.List;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP API for the counter and the job.
 */
@RestController
class ReplicatedController {

	private final Counter counter;

	private final Job job;

	ReplicatedController(Counter counter, Job job) {
		this.counter = counter;
		this.job = job;
	}

	@PostMapping("/counter")
	long increment() {
		return this.counter.increment();
	}

	@GetMapping("/counter")
	long counter() {
		return this.counter.get();
	}

	@GetMapping("/ticks")
	List<Long> ticks() {
		return this.job.ticks();
	}

}
