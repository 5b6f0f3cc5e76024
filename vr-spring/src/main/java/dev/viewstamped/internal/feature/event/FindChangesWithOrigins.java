package dev.viewstamped.internal.feature.event;

import java.util.List;

import dev.viewstamped.internal.handler.execution.ChangeOrigin;
import dev.viewstamped.internal.spi.LongPoll;

/**
 * Variant of {@link FindChanges} whose result has the origin of each change. Replicas
 * that only support protocol 1 do not know it.
 */
record FindChangesWithOrigins(FindChanges query) implements LongPoll<FindChangesWithOrigins.PageWithOrigins> {

	@Override
	public List<String> maps() {
		return this.query.maps();
	}

	@Override
	public long waitMillis() {
		return this.query.waitMillis();
	}

	@Override
	public boolean isReady(PageWithOrigins result) {
		return result.page().isReady();
	}

	/** A page, and the origins of its changes in the same order. */
	record PageWithOrigins(FindChanges.Page page, List<ChangeOrigin> origins) {
	}

}
