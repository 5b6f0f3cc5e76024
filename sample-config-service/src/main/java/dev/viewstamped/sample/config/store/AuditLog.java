package dev.viewstamped.sample.config.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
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
 * changes that it describes. The applications {@linkplain Shares share} the log's size,
 * and each gives up its own oldest records. A record therefore has a part for each
 * application that it concerns.
 */
@Component
public class AuditLog {

	private static final int MAX_COMMENT_LENGTH = 500;

	/** Approximate size of a record, without its texts and changes. */
	private static final int RECORD_BYTES = 260;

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

	/** Stands for the application of an action that concerns the whole service. */
	private static final String SERVICE = "";

	private final ReplicatedMap<PartKey, Part> parts;

	/** The keys of {@link #parts}, by application. */
	private final ReplicatedMap<Age, Boolean> ages;

	/** The revision of the latest discarded part of each application. */
	private final ReplicatedMap<String, Long> discarded;

	private final ReplicatedValue<Long> latestDiscarded;

	private final Shares shares;

	private final CommandContext context;

	AuditLog(ReplicatedState state, CommandContext context, StoreProperties properties, VrProperties vr) {
		this.parts = state.map("audit", PartKey.class, Part.class);
		this.ages = state.map("audit-ages", Age.class, Boolean.class);
		this.discarded = state.map("audit-discarded", String.class, Long.class);
		this.latestDiscarded = state.value("audit-latest-discarded", Long.class, 0L);
		this.shares = new Shares(state, "audit", StoreProperties.maxBytes(properties.audit().maxSize(), 10, vr));
		this.context = context;
	}

	@ReplicatedCommand("audit.record")
	void record(RecordAction command) {
		// A read must be recorded even if its application has nothing left to give up
		String application = command.application();
		makeRoom((application != null && this.shares.bytesOf(application) >= ROOM_BYTES) ? application : null);
		append(command.author(), command.action(), command.application(), command.description(), List.of());
	}

	@ReplicatedQuery("audit.page")
	AuditPage page(FindAuditRecords query) {
		List<AuditRecord> found = new ArrayList<>();
		Iterator<Long> older = this.parts
			.range(null, (query.before() != null) ? new PartKey(query.before(), SERVICE) : null)
			.descending()
			.keys()
			.map(PartKey::revision)
			.distinct()
			.iterator();
		long scannedBytes = 0;
		Long last = null;
		while (older.hasNext() && found.size() < query.size() && scannedBytes < MAX_SCANNED_BYTES) {
			last = older.next();
			AuditRecord next = merge(partsOf(last));
			next.within(query.scope()).ifPresent(found::add);
			scannedBytes += sizeOf(next);
		}
		long discardedThrough = discardedAfter(0).entrySet()
			.stream()
			.filter((latest) -> query.scope().includes(latest.getKey()))
			.mapToLong(Map.Entry::getValue)
			.max()
			.orElse(0);
		return new AuditPage(found, older.hasNext() ? last : null, discardedThrough);
	}

	void append(@Nullable String author, String action, @Nullable String application, @Nullable String comment,
			List<KeyChange> changes) {
		Map<String, List<KeyChange>> byApplication = changes.isEmpty()
				? Map.of(Objects.requireNonNullElse(application, SERVICE), changes) : changes.stream()
					.collect(Collectors.groupingBy(KeyChange::application, TreeMap::new, Collectors.toList()));
		byApplication.forEach(
				(owner, own) -> append(owner,
						new Part(
								new AuditRecord(this.context.opNumber(), this.context.time(), author, action,
										application, (comment != null) ? abbreviate(comment) : null, own),
								byApplication.size())));
	}

	private void append(String application, Part part) {
		long bytesBefore = this.shares.bytesOf(application);
		long addedBytes = sizeOf(part.record());
		this.parts.put(new PartKey(part.record().revision(), application), part);
		this.ages.put(new Age(application, part.record().revision()), true);
		this.shares.add(application, addedBytes);
		evictWhile(application, (bytes) -> bytes > addedBytes && this.shares.isExceededBy(application));
		if (FullState.isReported(this.context)) {
			// An action without changes leaves no other trace, so it never loses its own
			// record
			long limitBytes = part.record().changes().isEmpty() ? Math.max(bytesBefore, addedBytes) : bytesBefore;
			evictWhile(application, (bytes) -> bytes > limitBytes);
		}
	}

	/**
	 * Discard a few of the oldest records if the {@linkplain FullState state is full}.
	 * Call this in the handler of a small command that must succeed at the quota.
	 * @param application the application that gives up records. With {@code null}, for a
	 * command of the whole service, it is the one that has the most
	 */
	public void makeRoom(@Nullable String application) {
		if (FullState.isReported(this.context)) {
			String owner = (application != null) ? application : this.shares.largest().orElse(SERVICE);
			long limitBytes = this.shares.bytesOf(owner) - ROOM_BYTES;
			evictWhile(owner, (bytes) -> bytes > limitBytes);
		}
	}

	private void evictWhile(String application, LongPredicate isTooLarge) {
		this.ages.startingWith(application)
			.keys()
			.limit(MAX_EVICTIONS)
			.takeWhile((age) -> isTooLarge.test(this.shares.bytesOf(application)))
			.forEach(this::remove);
	}

	private void remove(Age age) {
		PartKey key = new PartKey(age.revision(), age.application());
		this.shares.add(age.application(), -sizeOf(Objects.requireNonNull(this.parts.get(key)).record()));
		this.parts.remove(key);
		this.ages.remove(age);
		this.discarded.put(age.application(), age.revision());
		this.latestDiscarded.set(Math.max(this.latestDiscarded.get(), age.revision()));
	}

	private static String abbreviate(String comment) {
		return (comment.codePointCount(0, comment.length()) <= MAX_COMMENT_LENGTH) ? comment
				: comment.substring(0, comment.offsetByCodePoints(0, MAX_COMMENT_LENGTH)) + "…";
	}

	static long sizeOf(AuditRecord record) {
		long bytes = RECORD_BYTES + lengthOf(record.author()) + 3L * lengthOf(record.application())
				+ lengthOf(record.comment());
		for (KeyChange change : record.changes()) {
			bytes += CHANGE_BYTES + 3L * change.application().length() + change.profile().length()
					+ change.key().length();
		}
		return bytes;
	}

	private static int lengthOf(@Nullable String text) {
		return (text != null) ? text.getBytes(StandardCharsets.UTF_8).length : 0;
	}

	/**
	 * Return the record of a revision, or {@code null} unless all its parts are left.
	 */
	@Nullable AuditRecord get(long revision) {
		List<Part> found = partsOf(revision);
		return (!found.isEmpty() && found.size() == found.get(0).count()) ? merge(found) : null;
	}

	/**
	 * Return what is left of the records after the given revision, oldest first.
	 */
	Stream<AuditRecord> after(long revision) {
		return this.parts.range(new PartKey(revision + 1, SERVICE), null)
			.keys()
			.map(PartKey::revision)
			.distinct()
			.map(this::partsOf)
			.map(AuditLog::merge);
	}

	private List<Part> partsOf(long revision) {
		return this.parts.startingWith(revision).values().toList();
	}

	private static AuditRecord merge(List<Part> parts) {
		AuditRecord first = parts.get(0).record();
		return new AuditRecord(first.revision(), first.time(), first.author(), first.action(), first.application(),
				first.comment(), parts.stream().flatMap((part) -> part.record().changes().stream()).toList());
	}

	/**
	 * Return the applications that have lost a record after the given revision, each with
	 * the revision of the latest such record.
	 */
	Map<String, Long> discardedAfter(long revision) {
		return (this.latestDiscarded.get() <= revision) ? Map.of()
				: this.discarded.entries()
					.filter((latest) -> latest.getValue() > revision)
					.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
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
	 * @param discardedThrough the revision of the latest record of the requested
	 * applications that was discarded, or 0
	 */
	public record AuditPage(List<AuditRecord> records, @Nullable Long nextBefore, long discardedThrough) {

	}

	record PartKey(long revision, String application) {
	}

	record Age(String application, long revision) {
	}

	/**
	 * What a record says about one application.
	 *
	 * @param record the record with the changes of that application
	 * @param count the number of parts that the whole record had
	 */
	record Part(AuditRecord record, int count) {
	}

}
