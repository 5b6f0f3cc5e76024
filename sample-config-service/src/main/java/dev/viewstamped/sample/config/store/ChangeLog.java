package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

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
		long missingThrough = this.audit.discardedThrough();
		Iterator<AuditRecord> later = this.audit.after(Math.max(query.after(), missingThrough)).iterator();
		List<AuditRecord> found = new ArrayList<>();
		long bytes = 0;
		while (later.hasNext() && bytes < PAGE_BYTES) {
			AuditRecord next = later.next();
			found.add(next);
			bytes += AuditLog.sizeOf(next);
		}
		return new ChangePage(found, later.hasNext(), missingThrough);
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
	 * @param records the records after both the requested revision and
	 * {@code missingThrough}, oldest first
	 * @param hasMore whether later records exist
	 * @param missingThrough the latest revision whose record was discarded, or 0
	 */
	public record ChangePage(List<AuditRecord> records, boolean hasMore, long missingThrough) {
	}

}
