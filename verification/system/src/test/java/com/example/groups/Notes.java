package com.example.groups;

import java.util.Map;
import java.util.stream.Collectors;

import com.example.groups.NoteCache.AllNotes;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

@Component
class Notes {

	private final PartitionedMap<String, String> notes;

	Notes(ReplicatedState state) {
		this.notes = state.partitionedMap("notes", String.class, String.class);
		state.partitionedMap("pages", PageKey.class, String.class);
	}

	@ReplicatedCommand("notes.write")
	public void write(@PartitionKey String key, int length) {
		this.notes.put(key, "n".repeat(length));
	}

	@ReplicatedQuery("notes.all")
	Map<String, String> all(AllNotes query) {
		return this.notes.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	record PageKey(long book, int page) {
	}

}
