package com.example.stacks;

import java.security.Principal;

import dev.viewstamped.reactive.ReactiveVrOperations;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The ledger in WebFlux.
 */
@RestController
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
public class ReactiveController {

	private final ReactiveVrOperations vr;

	public ReactiveController(ReactiveVrOperations vr) {
		this.vr = vr;
	}

	@PostMapping("/ledger/{number}")
	Mono<Integer> append(@PathVariable int number) {
		return this.vr.execute(new Ledger.Append(number));
	}

	@GetMapping("/ledger")
	Mono<String> entries() {
		return this.vr.query(new Ledger.Entries());
	}

	@GetMapping("/me")
	String me(Principal user) {
		return user.getName();
	}

	@GetMapping("/sleep")
	void sleep() throws InterruptedException {
		Thread.sleep(1);
	}

}
