package com.example.shop.replicated;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP API for the counter, the job and a lock.
 */
@RestController
class ReplicatedController {

	private final Counter counter;

	private final Job job;

	private final ReplicatedLocks locks;

	ReplicatedController(Counter counter, Job job, ReplicatedLocks locks) {
		this.counter = counter;
		this.job = job;
		this.locks = locks;
	}

	@PostMapping("/counter")
	long increment() {
		return this.counter.increment();
	}

	@GetMapping("/counter")
	long counter() {
		return this.counter.get();
	}

	/**
	 * Return the fencing token of a new lock, or 0 if that is not granted at once.
	 */
	@GetMapping("/token")
	long token() throws InterruptedException {
		try (HeldLock lock = this.locks.tryLock(UUID.randomUUID().toString(), Duration.ZERO)) {
			return (lock != null) ? lock.fencingToken() : 0;
		}
	}

	@GetMapping("/ticks")
	List<Long> ticks() {
		return this.job.ticks();
	}

}
