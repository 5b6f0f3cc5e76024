package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.ReplicatedSessionEvent.Kind;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSessionsOfUser;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionCommands.Loaded;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveResult;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveResult.Outcome;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.group.FeatureLayout.Maps;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.handler.execution.InternalCommandContext;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Replica-side store for HTTP sessions. Handles the commands and queries that save, find,
 * delete and expire sessions in replicated maps. Only the group decides when a session
 * has expired, based on replicated time, so an instance with a wrong clock cannot log
 * users out.
 */
public final class SessionStore implements GroupExtension {

	/**
	 * Keeps a session small enough for one log entry to carry its content when it ends.
	 */
	private static final int MAX_ATTRIBUTE_BYTES = 4 * 1024 * 1024;

	/** Bounds the cost of a lookup for a user who has many sessions. */
	private static final int MAX_COMPARED_SESSIONS = 16;

	/** A lower bound for the size of a session in the state, excluding its attributes. */
	private static final int MIN_SESSION_BYTES = 256;

	/** The smallest UUID in key order. */
	private static final UUID MIN_UUID = new UUID(0, 0);

	private final ReplicatedMap<UUID, StoredSession> sessions;

	private final ReplicatedMap<String, UUID> ids;

	private final ReplicatedMap<AttributeKey, byte[]> attributes;

	private final ReplicatedMap<UserKey, Boolean> users;

	private final AnonymousSessions anonymous;

	private final transient AtomicLong evictions = new AtomicLong();

	/**
	 * Create a new store.
	 * @param state the replicated state that holds the maps
	 */
	public SessionStore(ReplicatedState state) {
		this.sessions = state.map("vr.sessions", UUID.class, StoredSession.class);
		this.ids = state.map("vr.session.ids", String.class, UUID.class);
		this.attributes = state.map("vr.session.attributes", AttributeKey.class, byte[].class);
		this.users = state.map("vr.session.users", UserKey.class, Boolean.class);
		this.anonymous = new AnonymousSessions(state);
	}

	/**
	 * Declare the maps of sessions, with their share of the quota.
	 */
	public static List<Maps> maps(int percent) {
		return List.of(new Maps("vr.session",
				new StateArea(1, "sessions", percent, Reserve.ALWAYS, false,
						"anonymous sessions are evicted, and new sessions are rejected if there are none to evict",
						"Store less data in sessions, shorten their timeout"),
				true));
	}

	/**
	 * Return the number of anonymous sessions that were evicted while this replica was
	 * the primary.
	 */
	public long evictions() {
		return this.evictions.get();
	}

	@Override
	public List<Object> handlers() {
		return List.of(this);
	}

	@ReplicatedCommand("vr.session.save")
	SaveResult save(SaveSession command, CommandContext context) {
		UUID key = command.session();
		StoredSession before = this.sessions.get(key);
		Loaded loaded = command.loaded();
		SaveResult ignored = new SaveResult(Outcome.ID_NOT_SAVED, (loaded != null) ? loaded.logouts() : 0);
		if (before == null) {
			// A logout takes precedence over requests that are still in flight
			return (command.createdAt() == null || command.id() == null) ? ignored
					: new SaveResult(Outcome.SAVED, apply(command, new StoredSession(command.id(), command.createdAt(),
							Instant.EPOCH, 0, "", 0, 0, null, null), context));
		}
		if (before.hasExpired(context.time())) {
			// The expiry timer is overdue
			end(Kind.EXPIRED, key, before, context);
			return ignored;
		}
		if (loaded != null && loaded.logouts() != before.logouts()) {
			return ignored;
		}
		// The same ID is no conflict, but the retry of a save with an unknown outcome
		boolean idConflict = loaded != null && command.id() != null && !before.id().equals(loaded.id())
				&& !before.id().equals(command.id());
		if (idConflict && command.setsLogin()) {
			return new SaveResult(Outcome.NEEDS_NEW_SESSION, before.logouts());
		}
		removeFromIndexes(key, before);
		return idConflict ? new SaveResult(Outcome.ID_NOT_SAVED, apply(command.withoutId(), before, context))
				: new SaveResult(Outcome.SAVED, apply(command, before, context));
	}

	/**
	 * Store a request's changes, and return the session's number of logouts.
	 */
	private int apply(SaveSession command, StoredSession before, CommandContext context) {
		UUID key = command.session();
		long attributeCount = this.attributes.size();
		int addedBytes = 0;
		for (Map.Entry<String, byte @Nullable []> attribute : command.attributes().entrySet()) {
			addedBytes += change(new AttributeKey(key, attribute.getKey()), attribute.getValue());
		}
		StoredSession after = before.changedBy(command, context.time(), addedBytes);
		Assert.state(after.attributeBytes() <= MAX_ATTRIBUTE_BYTES,
				() -> "The attributes of the session have %s bytes, but the limit is %s. Store large objects elsewhere"
					.formatted(after.attributeBytes(), MAX_ATTRIBUTE_BYTES));
		this.ids.put(after.id(), key);
		if (!after.user().isEmpty()) {
			this.users.put(new UserKey(after.user(), key), true);
		}
		else {
			this.anonymous.add(key, after);
		}
		if (command.createdAt() != null) {
			publish(Kind.CREATED, key, after, context);
		}
		storeOrExpire(key, after, context);
		InternalCommandContext internal = InternalCommandContext.of(context);
		boolean sameEntries = command.createdAt() == null && after.user().equals(before.user())
				&& this.attributes.size() <= attributeCount;
		if (sameEntries && addedBytes <= 0) {
			// An exhausted quota must not cause an active session to expire
			internal.exemptFromQuota();
		}
		else if (!evictFor(key, internal) && command.createdAt() == null && !before.user().isEmpty()) {
			internal.useQuotaReserve();
		}
		return after.logouts();
	}

	/**
	 * Evict anonymous sessions, oldest first, until the command's changes fit within the
	 * quota.
	 * @param key the session that needs the space
	 * @return whether the changes fit
	 */
	private boolean evictFor(UUID key, InternalCommandContext context) {
		long excessBytes = context.quotaExcessBytes();
		Iterator<UUID> oldest = Collections.emptyIterator();
		int evicted = 0;
		while (excessBytes > 0) {
			oldest = oldest.hasNext() ? oldest : this.anonymous.oldest(key).iterator();
			if (!oldest.hasNext()) {
				boolean fits = evicted > 0 && context.quotaExcessBytes() == 0;
				this.evictions.addAndGet(fits ? evicted : 0);
				return fits;
			}
			UUID victim = oldest.next();
			StoredSession session = Objects.requireNonNull(this.sessions.get(victim));
			end(Kind.EXPIRED, victim, session, context);
			// Attributes are stored in Base64
			excessBytes -= MIN_SESSION_BYTES + session.attributeBytes() * 4L / 3;
			evicted++;
		}
		this.evictions.addAndGet(evicted);
		return true;
	}

	@ReplicatedCommand("vr.session.delete")
	void delete(DeleteSession command, CommandContext context) {
		UUID key = (command.session() != null) ? command.session() : this.ids.get(command.id());
		StoredSession session = (key != null) ? this.sessions.get(key) : null;
		if (key != null && session != null) {
			end(Kind.DELETED, key, session, context);
		}
	}

	@ReplicatedCommand("vr.session.expire")
	void expire(ExpireSession command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		StoredSession session = this.sessions.get(command.session());
		if (session != null) {
			storeOrExpire(command.session(), session, context);
		}
	}

	@ReplicatedQuery("vr.session.find")
	@Nullable FoundSession find(FindSession query) {
		UUID key = this.ids.get(query.id());
		StoredSession session = (key != null) ? this.sessions.get(key) : null;
		return (key != null && session != null) ? withAttributes(key, session, isSuperseded(key, session)) : null;
	}

	@ReplicatedQuery("vr.session.find-by-user")
	List<String> find(FindSessionsOfUser query) {
		String user = query.user();
		try (Stream<Map.Entry<UserKey, Boolean>> found = this.users.range(new UserKey(user, MIN_UUID), null)
			.entries()) {
			return found.takeWhile((entry) -> entry.getKey().user().equals(user))
				.map((entry) -> Objects.requireNonNull(this.sessions.get(entry.getKey().session())).id())
				.toList();
		}
	}

	/**
	 * Return whether another session of the same user may have been used more recently
	 * than this one.
	 */
	private boolean isSuperseded(UUID key, StoredSession session) {
		String user = session.user();
		if (user.isEmpty()) {
			return false;
		}
		try (Stream<Map.Entry<UserKey, Boolean>> found = this.users.range(new UserKey(user, MIN_UUID), null)
			.entries()) {
			List<UUID> others = found.takeWhile((entry) -> entry.getKey().user().equals(user))
				.map((entry) -> entry.getKey().session())
				.filter((other) -> !other.equals(key))
				.limit(MAX_COMPARED_SESSIONS)
				.toList();
			return others.size() == MAX_COMPARED_SESSIONS || others.stream()
				.map((other) -> Objects.requireNonNull(this.sessions.get(other)).usedAt())
				.anyMatch((usedAt) -> !usedAt.isBefore(session.usedAt()));
		}
	}

	/**
	 * Set or remove an attribute.
	 * @return the change in the session's size, in bytes
	 */
	private int change(AttributeKey key, byte @Nullable [] value) {
		byte[] before = this.attributes.get(key);
		if (value != null) {
			this.attributes.put(key, value);
		}
		else {
			this.attributes.remove(key);
		}
		return ((value != null) ? value.length : 0) - ((before != null) ? before.length : 0);
	}

	/**
	 * Return whether a pending timer fires no later than the session expires. An overdue
	 * timer does not count, because its command may have failed.
	 */
	private static boolean hasTimer(StoredSession session, Instant end, Instant now) {
		Instant due = session.timerAt();
		return due != null && due.isAfter(now) && !end.isBefore(due);
	}

	/**
	 * Store a session and make sure that it has an expiry timer, or end it if it has
	 * already expired. An access only postpones the expiry, so it needs no new timer.
	 */
	private void storeOrExpire(UUID key, StoredSession session, CommandContext context) {
		Instant end = session.expiry();
		if (session.hasExpired(context.time())) {
			end(Kind.EXPIRED, key, session, context);
		}
		else if (end != null && !hasTimer(session, end, context.time())) {
			cancelTimer(session, context);
			this.sessions.put(key, session.withTimer(context.schedule(end, new ExpireSession(key)), end));
		}
		else {
			this.sessions.put(key, session);
		}
	}

	private void end(Kind kind, UUID key, StoredSession session, CommandContext context) {
		publish(kind, key, session, context);
		cancelTimer(session, context);
		removeFromIndexes(key, session);
		attributesOf(key).keySet().forEach((name) -> this.attributes.remove(new AttributeKey(key, name)));
		this.sessions.remove(key);
	}

	private void publish(Kind kind, UUID key, StoredSession session, CommandContext context) {
		context.publish(new ReplicatedSessionEvent(kind, session.id(), withAttributes(key, session, false)));
	}

	private static void cancelTimer(StoredSession session, CommandContext context) {
		if (session.timer() != null) {
			context.cancel(session.timer());
		}
	}

	private void removeFromIndexes(UUID key, StoredSession session) {
		this.ids.remove(session.id());
		this.users.remove(new UserKey(session.user(), key));
		this.anonymous.remove(key, session);
	}

	private FoundSession withAttributes(UUID key, StoredSession session, boolean superseded) {
		return new FoundSession(key, session.createdAt(), session.usedAt(), session.timeoutMillis(), attributesOf(key),
				superseded, session.logouts());
	}

	private Map<String, byte[]> attributesOf(UUID key) {
		Map<String, byte[]> found = new HashMap<>();
		try (Stream<Map.Entry<AttributeKey, byte[]>> from = this.attributes.range(new AttributeKey(key, ""), null)
			.entries()) {
			from.takeWhile((entry) -> entry.getKey().session().equals(key))
				.forEach((entry) -> found.put(entry.getKey().name(), entry.getValue()));
		}
		return found;
	}

	/**
	 * Key of an attribute. The attributes of a session are adjacent in key order.
	 */
	record AttributeKey(UUID session, String name) {

	}

	/**
	 * Key of a session in the user index.
	 */
	record UserKey(String user, UUID session) {

	}

}
