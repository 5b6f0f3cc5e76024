package com.example.names;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.reactive.ReactiveVrOperations;
import reactor.core.publisher.Mono;

import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class NamesController {

	private final ReactiveVrOperations vr;

	NamesController(ReactiveVrOperations vr) {
		this.vr = vr;
	}

	@PostMapping("/names/{name}")
	Mono<Void> claim(@PathVariable String name) {
		return this.vr.execute(new Claim(name));
	}

	@GetMapping("/names/{name}")
	Mono<String> owner(@PathVariable String name) {
		return this.vr.query(new FindOwner(name));
	}

	record Claim(String name) implements Command<Void> {
	}

	record FindOwner(String name) implements Query<String> {
	}

	@Service
	static class Names {

		private final ReplicatedMap<String, String> owners;

		Names(ReplicatedState state) {
			this.owners = state.map("owners", String.class, String.class);
		}

		@ReplicatedCommand
		void claim(Claim claim) {
			Authentication user = SecurityContextHolder.getContext().getAuthentication();
			this.owners.putIfAbsent(claim.name(), user.getName());
		}

		@ReplicatedQuery
		String find(FindOwner query) {
			return this.owners.get(query.name());
		}

	}

}
