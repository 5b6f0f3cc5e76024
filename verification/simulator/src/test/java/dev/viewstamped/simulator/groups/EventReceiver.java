package dev.viewstamped.simulator.groups;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.feature.event.Publication;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Ledger.Appended;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks what a receiver of events relies on, whichever groups have published them: no
 * two have the same ID, and the numbers of each key have neither gaps nor repetitions.
 */
final class EventReceiver {

	private static final String NAME = "S20-EVENTS";

	private final Set<UUID> ids = new HashSet<>();

	private final Map<String, Integer> numbers = new HashMap<>();

	/**
	 * Continue with the lists of a restored state.
	 */
	void restore(Map<String, List<Integer>> lists) {
		this.ids.clear();
		lists.forEach((key, list) -> this.numbers.put(key, list.size()));
	}

	/**
	 * Receive the events of a committed entry, if it has any.
	 */
	void applied(StoredGroup before, StoredGroup now) {
		byte[] stored = now.lastPublication();
		if (stored == null || Arrays.equals(stored, before.lastPublication())) {
			return;
		}
		Publication publication = JsonMapper.shared().readValue(stored, Publication.class);
		for (int index = 0; index < publication.events().size(); index++) {
			Appended event = JsonMapper.shared().readValue(publication.events().get(index).json(), Appended.class);
			InvariantViolation.check(this.ids.add(EventPublisher.idOf(publication, index)), NAME,
					"%s has the ID of an earlier event", event);
			int expected = this.numbers.merge(event.key(), 1, Integer::sum);
			InvariantViolation.check(event.number() == expected, NAME, "%s should have the number %d", event, expected);
		}
	}

}
