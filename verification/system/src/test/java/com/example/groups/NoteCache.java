package com.example.groups;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;

import org.springframework.stereotype.Component;

@Component
class NoteCache {

	private final VrOperations vr;

	final Map<String, String> notes = new ConcurrentHashMap<>();

	NoteCache(VrOperations vr) {
		this.vr = vr;
	}

	@ReplicatedEventListener(map = "notes", delivery = Delivery.EVERY_INSTANCE)
	void changed(MapChange<String, String> change) {
		this.notes.compute(change.key(), (key, before) -> change.after());
	}

	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void missed(EventsMissed missed) {
		Set<String> removed = new HashSet<>(this.notes.keySet());
		this.vr.queryAllInPages(new AllNotes()).forEach((page) -> {
			this.notes.putAll(page);
			page.keySet().forEach(removed::remove);
		});
		removed.forEach(this.notes::remove);
	}

	record AllNotes() implements Query<Map<String, String>> {
	}

}
