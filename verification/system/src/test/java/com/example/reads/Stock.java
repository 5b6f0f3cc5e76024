package com.example.reads;

import dev.viewstamped.Command;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import org.springframework.stereotype.Service;

record SetStock(String item, int count) implements Command<Void> {

}

@Service
class Stock {

	private final ReplicatedMap<String, Integer> counts;

	private final VrOperations vr;

	Stock(ReplicatedState state, VrOperations vr) {
		this.counts = state.map("stock", String.class, Integer.class);
		this.vr = vr;
	}

	@ReplicatedCommand("stock.set")
	void set(SetStock command) {
		this.counts.put(command.item(), command.count());
	}

	Integer countOf(String item) {
		return this.vr.read(() -> this.counts.get(item));
	}

	int total(ReadOptions options) {
		return this.vr.read(options, () -> this.counts.entries().mapToInt((entry) -> entry.getValue()).sum());
	}

}
