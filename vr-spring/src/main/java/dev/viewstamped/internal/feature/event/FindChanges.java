package dev.viewstamped.internal.feature.event;

import java.util.List;

import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.spi.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * Long-poll query with which a client or a member of another group fetches the changes to
 * replicated maps after a given op-number.
 *
 * @param maps the names of the maps
 * @param after the op-number after which to return changes, or -1 if the client has none
 * yet
 * @param waitMillis the maximum time to wait if there are no changes
 */
record FindChanges(List<String> maps, long after, long waitMillis) implements LongPoll<FindChanges.Page> {

	@Override
	public boolean isReady(Page page) {
		return page.isReady();
	}

	/**
	 * A page of a replica's buffered changes. The changes of one command are never split
	 * across pages.
	 *
	 * @param missed whether the replica lacks some of the requested changes, in which
	 * case anything may have changed
	 * @param upTo the op-number after which the next query should continue
	 * @param changes the changes, in log order
	 * @param unknown the requested maps that do not exist in the replica's release, or
	 * {@code null} if there are none
	 * @param partitioned the partitioned maps of the application, or {@code null} if
	 * there are none
	 * @param moved {@code true} if the group has given up slots within this page, and
	 * otherwise {@code null}
	 */
	record Page(boolean missed, long upTo, List<EncodedChange> changes, @Nullable List<String> unknown,
			@Nullable List<String> partitioned, @Nullable Boolean moved) {

		boolean isReady() {
			return this.missed || !this.changes.isEmpty() || this.moved != null;
		}

	}

}
