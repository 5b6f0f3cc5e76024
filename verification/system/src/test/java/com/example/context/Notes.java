package com.example.context;

import java.util.Optional;

import dev.viewstamped.CallerContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Service;

@Service
class Notes {

	private final ReplicatedMap<Key, Note> notes;

	private final CallerContext caller;

	Notes(ReplicatedState state, CallerContext caller) {
		this.notes = state.map("notes", Key.class, Note.class);
		this.caller = caller;
	}

	@ReplicatedCommand("notes.write")
	@PreAuthorize("hasRole('AUTHOR') and isFullyAuthenticated()")
	public void write(String title, String text) {
		this.notes.put(keyOf(title), new Note(text, this.caller.principal().name()));
	}

	@ReplicatedQuery("notes.find")
	@PreAuthorize("isAuthenticated()")
	public Optional<Note> find(String title) {
		return Optional.ofNullable(this.notes.get(keyOf(title)));
	}

	private Key keyOf(String title) {
		return new Key(this.caller.headers().getOrDefault("tenant", ""), title);
	}

	record Key(String tenant, String title) {
	}

	record Note(String text, String author) {
	}

}
