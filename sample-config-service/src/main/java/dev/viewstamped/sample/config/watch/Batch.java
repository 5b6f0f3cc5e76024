package dev.viewstamped.sample.config.watch;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.sample.config.store.AuditRecord;
import dev.viewstamped.sample.config.store.ChangeLog.ChangePage;
import dev.viewstamped.sample.config.store.KeyChange;
import org.jspecify.annotations.Nullable;

/**
 * All changes between two revisions, which one query has read for all watchers. Events
 * are formatted once for each distinct selection. It is not thread-safe.
 */
class Batch {

	private final long after;

	private final ChangePage page;

	private final Position latest;

	private final Map<EventKey, byte[]> events = new HashMap<>();

	/**
	 * Create a batch.
	 * @param after the revision after which the page was requested
	 * @param page the page
	 * @param latest the position of the state from which it was read
	 */
	Batch(long after, ChangePage page, Position latest) {
		this.after = after;
		this.page = page;
		this.latest = latest;
	}

	Position latest() {
		return this.latest;
	}

	Position end() {
		List<AuditRecord> records = this.page.records();
		return this.page.hasMore() ? this.latest.at(records.get(records.size() - 1).revision()) : this.latest;
	}

	/**
	 * Return why a watcher cannot continue from a position, or {@code null} if it can.
	 */
	@Nullable ResetReason resetReason(Position position, Selection selection) {
		if (!position.isInGroupOf(this.latest)) {
			return ResetReason.OTHER_GROUP;
		}
		boolean missing = this.page.missingThrough()
			.entrySet()
			.stream()
			.anyMatch((lost) -> position.revision() < lost.getValue()
					&& selection.applications().includes(lost.getKey()));
		return missing ? ResetReason.CHANGES_MISSING : null;
	}

	/**
	 * Return whether this batch takes a watcher further from a position, without a gap.
	 */
	boolean continues(Position position) {
		return position.revision() >= this.after && position.revision() < end().revision();
	}

	List<byte[]> eventsAfter(Position position, Selection selection) {
		return this.page.records()
			.stream()
			.filter((record) -> record.revision() > position.revision())
			.map((record) -> this.events.computeIfAbsent(new EventKey(record.revision(), selection),
					(key) -> format(record, selection)))
			.filter((event) -> event.length > 0)
			.toList();
	}

	private byte[] format(AuditRecord record, Selection selection) {
		List<KeyChange> changes = selection.changesOf(record);
		String event = changes.isEmpty() ? ""
				: Events.change(this.latest.at(record.revision()), record, changes, selection.showsAuthorOf(changes));
		return event.getBytes(StandardCharsets.UTF_8);
	}

	private record EventKey(long revision, Selection selection) {
	}

}
