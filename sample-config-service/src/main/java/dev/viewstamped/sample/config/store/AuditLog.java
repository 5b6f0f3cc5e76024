package dev.viewstamped.sample.config.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.autoconfigure.VrProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Who did what, in the order of the revisions. A record is committed together with the
 * changes that it describes. When the log reaches its size, the oldest records are
 * discarded.
 */
@Component
public class AuditLog {

	private static final int MAX_COMMENT_LENGTH = 500;

	/** Approximate size of a record, without its texts and changes. */
	private static final int RECORD_BYTES = 200;

	/** Approximate size of a change, without its names. */
	private static final int CHANGE_BYTES = 100;

	/** Limits the work of one command after the bound has been lowered. */
	private static final int MAX_EVICTIONS = 5000;

	/** Limits the size of a page and the work of a query. */
	private static final int MAX_SCANNED_BYTES = 2 * 1024 * 1024;

	/**
	 * Enough for a remembered idempotency key or a sign-out, and for errors of the
	 * estimates.
	 */
	private static final int ROOM_BYTES = 1024;

	private final ReplicatedMap<Long, AuditRecord> records;

	private final ReplicatedValue<Extent> extent;

	private final CommandContext context;

	private final long maxBytes;

	AuditLog(ReplicatedState state, CommandContext context, StoreProperties properties, VrProperties vr) {
		this.records = state.map("audit", Long.class, AuditRecord.class);
		this.extent = state.value("audit-extent", Extent.class, new Extent(0, 0));
		this.context = context;
		this.maxBytes = StoreProperties.maxBytes(properties.audit().maxSize(), 10, vr);
	}

	@ReplicatedCommand("audit.record")
	void record(RecordAction command) {
		makeRoom();
		append(command.author(), command.action(), command.application(), command.description(), List.of());
	}

	@ReplicatedQuery("audit.page")
	AuditPage page(FindAuditRecords query) {
		List<AuditRecord> found = new ArrayList<>();
		Iterator<AuditRecord> older = this.records.range(null, query.before()).descending().values().iterator();
		long scannedBytes = 0;
		Long last = null;
		while (older.hasNext() && found.size() < query.size() && scannedBytes < MAX_SCANNED_BYTES) {
			AuditRecord next = older.next();
			next.within(query.scope()).ifPresent(found::add);
			scannedBytes += sizeOf(next);
			last = next.revision();
		}
		return new AuditPage(found, older.hasNext() ? last : null, discardedThrough());
	}

	void append(@Nullable String author, String action, @Nullable String application, @Nullable String comment,
			List<KeyChange> changes) {
		AuditRecord added = new AuditRecord(this.context.opNumber(), this.context.time(), author, action, application,
				(comment != null) ? abbreviate(comment) : null, changes);
		this.records.put(added.revision(), added);
		Extent before = this.extent.get();
		boolean full = FullState.isReported(this.context);
		long limitBytes = full ? Math.min(before.sizeBytes(), this.maxBytes) : this.maxBytes;
		// An action without changes leaves no other trace, so it never loses its own
		// record
		if (!full || changes.isEmpty()) {
			limitBytes = Math.max(limitBytes, sizeOf(added));
		}
		this.extent.set(evict(new Extent(before.sizeBytes() + sizeOf(added), before.discardedThrough()), limitBytes));
	}

	/**
	 * Discard a few of the oldest records if the {@linkplain FullState state is full}.
	 * Call this in the handler of a small command that must succeed at the quota.
	 */
	public void makeRoom() {
		if (FullState.isReported(this.context)) {
			Extent before = this.extent.get();
			this.extent.set(evict(before, Math.max(0, before.sizeBytes() - ROOM_BYTES)));
		}
	}

	private Extent evict(Extent extent, long limitBytes) {
		for (int evicted = 0; extent.sizeBytes() > limitBytes && evicted < MAX_EVICTIONS; evicted++) {
			AuditRecord oldest = this.records.values().findFirst().orElseThrow();
			this.records.remove(oldest.revision());
			extent = new Extent(extent.sizeBytes() - sizeOf(oldest), oldest.revision());
		}
		return extent;
	}

	private static String abbreviate(String comment) {
		return (comment.codePointCount(0, comment.length()) <= MAX_COMMENT_LENGTH) ? comment
				: comment.substring(0, comment.offsetByCodePoints(0, MAX_COMMENT_LENGTH)) + "…";
	}

	static long sizeOf(AuditRecord record) {
		long bytes = RECORD_BYTES + lengthOf(record.author()) + lengthOf(record.application())
				+ lengthOf(record.comment());
		for (KeyChange change : record.changes()) {
			bytes += CHANGE_BYTES + change.application().length() + change.profile().length() + change.key().length();
		}
		return bytes;
	}

	private static int lengthOf(@Nullable String text) {
		return (text != null) ? text.getBytes(StandardCharsets.UTF_8).length : 0;
	}

	@Nullable AuditRecord get(long revision) {
		return this.records.get(revision);
	}

	/**
	 * Return the records after the given revision, oldest first. Call this in a handler.
	 */
	public Stream<AuditRecord> after(long revision) {
		return this.records.range(revision + 1, null).values();
	}

	/**
	 * Return the revision of the latest record that was discarded, or 0 if there is none.
	 * Call this in a handler.
	 */
	public long discardedThrough() {
		return this.extent.get().discardedThrough();
	}

	/**
	 * Command that records an action that changes no entry.
	 *
	 * @param author the user name, if known
	 * @param action the kind of action
	 * @param application the application that the action concerns, or {@code null} for
	 * the whole service
	 * @param description what was done
	 */
	public record RecordAction(@Nullable String author, String action, @Nullable String application,
			String description) implements Command<Void> {

	}

	/**
	 * Query for a page of the audit log.
	 *
	 * @param scope the applications whose records are wanted
	 * @param before the revision before which the page starts, or {@code null} for the
	 * first page
	 * @param size the maximum number of records
	 */
	public record FindAuditRecords(Scope scope, @Nullable Long before, int size) implements Query<AuditPage> {

	}

	/**
	 * A page of the audit log.
	 *
	 * @param records the records, newest first. There can be fewer than requested
	 * although there is a next page
	 * @param nextBefore the start of the next page, or {@code null} if this is the last
	 * @param discardedThrough the revision of the latest record that was discarded, or 0
	 */
	public record AuditPage(List<AuditRecord> records, @Nullable Long nextBefore, long discardedThrough) {

	}

	record Extent(long sizeBytes, long discardedThrough) {

	}

}
