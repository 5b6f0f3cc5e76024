package com.example.demo;

import java.util.Optional;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class Entries {

	private final ReplicatedMap<String, String> entries;

	Entries(ReplicatedState state) {
		this.entries = state.map("entries", String.class, String.class);
	}

	@ReplicatedCommand("entries.put")
	public void put(String key, String value) {
		this.entries.put(key, value);
	}

	@ReplicatedQuery("entries.find")
	public Optional<String> find(String key) {
		return Optional.ofNullable(this.entries.get(key));
	}

}
