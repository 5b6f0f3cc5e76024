package dev.viewstamped.internal.feature.event;

import java.util.List;

import dev.viewstamped.internal.service.common.LongPoll;
import dev.viewstamped.internal.service.execution.EncodedChange;
import org.jspecify.annotations.Nullable;

/**
 * Long-poll query by which a client-only application fetches the changes to replicated
 * maps after a given op-number.
 *
 * @param maps names of the maps
 * @param after position in the log after which changes are wanted, -1 if none are known
 * @param waitMillis how long the answer may take while there are none
 */
record FindChanges(List<String> maps, long after, long waitMillis) implements LongPoll<FindChanges.Page> {

	@Override
	public boolean isNews(Page page) {
		return page.isNews();
	}

	/**
	 * Some of the changes that a replica has, whole commands at a time.
	 *
	 * @param missed whether the replica has not all that were asked for: anything may
	 * have changed then
	 * @param upTo position in the log from which to go on
	 * @param changes the changes, in the order of the log
	 * @param unknown the maps that the replica's release does not have, and tells nothing
	 * of; {@code null} if there are none
	 */
	record Page(boolean missed, long upTo, List<EncodedChange> changes, @Nullable List<String> unknown) {

		boolean isNews() {
			return this.missed || !this.changes.isEmpty();
		}

	}

}
