package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedQuery;

import org.springframework.stereotype.Component;

/**
 * Reads the audit log as the sequence of all changes.
 */
@Component
public class ChangeLog {

	/** A page ends with the record that reaches this size. */
	private static final int PAGE_BYTES = 64 * 1024;

	private final AuditLog audit;

	ChangeLog(AuditLog audit) {
		this.audit = audit;
	}

	@ReplicatedQuery("changes.page")
	ChangePage page(FindChanges query) {
		Iterator<AuditRecord> later = this.audit.after(query.after()).iterator();
		List<AuditRecord> found = new ArrayList<>();
		long bytes = 0;
		while (later.hasNext() && bytes < PAGE_BYTES) {
			AuditRecord next = later.next();
			found.add(next);
			bytes += AuditLog.sizeOf(next);
		}
		return new ChangePage(found, later.hasNext(), this.audit.discardedAfter(query.after()));
	}

	/**
	 * Query for the records that follow a revision.
	 *
	 * @param after the revision after which the page starts
	 */
	public record FindChanges(long after) implements Query<ChangePage> {
	}

	/**
	 * Result of {@link FindChanges}.
	 *
	 * @param records the records after the requested revision, oldest first
	 * @param hasMore whether later records exist
	 * @param missingThrough for each application that has lost such a record, the
	 * revision of the latest one
	 */
	public record ChangePage(List<AuditRecord> records, boolean hasMore, Map<String, Long> missingThrough) {
	}

}
