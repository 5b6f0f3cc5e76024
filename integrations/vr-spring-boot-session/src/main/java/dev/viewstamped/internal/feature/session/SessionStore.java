package dev.viewstamped.internal.feature.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.LoginCommands.ConsumeOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.DeleteProviderSessions;
import dev.viewstamped.internal.feature.session.LoginCommands.FindTokens;
import dev.viewstamped.internal.feature.session.LoginCommands.IssueOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.IssuedToken;
import dev.viewstamped.internal.feature.session.LoginCommands.SaveTokens;
import dev.viewstamped.internal.feature.session.ReplicatedSessionEvent.Kind;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSession;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSessions;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSessionsOfUser;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionCommands.Loaded;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveResult;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveResult.Outcome;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Replica-side store for HTTP sessions. Handles the commands and queries that save, find,
 * delete and expire sessions in replicated maps. Only the group decides when a session
 * has expired, based on replicated time, so an instance with a wrong clock cannot log
 * users out.
 */
public final class SessionStore implements GroupExtension {

	/** Anonymous HTTP sessions may use a third of the state quota for all sessions. */
	private static final int SHARE_PER_ANONYMOUS_SHARE = 3;

	/** The most sessions that one command ends, so that it does not hold up others. */
	private static final int MAX_BATCH_SESSIONS = 64;

	/**
	 * Limits the total attribute size of the HTTP sessions that one command ends, because
	 * each session's attributes are copied into an event.
	 */
	private static final int MAX_BATCH_BYTES = 128 * 1024;

	private static final String SESSIONS = "vr.sessions";

	/**
	 * How many of a user's other HTTP sessions a lookup examines to tell whether the
	 * requested session is the most recently used one.
	 */
	private static final int MAX_COMPARED_SESSIONS = 16;

	/** The smallest UUID in key order. */
	private static final UUID MIN_UUID = new UUID(0, 0);

	private final ReplicatedMap<UUID, StoredSession> sessions;

	private final ReplicatedMap<String, SessionKey> ids;

	private final ReplicatedMap<UUID, StoredAttributes> attributes;

	private final ReplicatedMap<UserKey, Boolean> users;

	private final AnonymousSessions anonymous;

	private final SessionExpiry expiry;

	private final ReplicatedMap<TagKey, Boolean> tags;

	private final UserTokens tokens;

	private final OneTimeTokens oneTimeTokens;

	private final int maxChangeBytes;

	private final transient AtomicLong evictions = new AtomicLong();

	/**
	 * Create a new store.
	 * @param state the replicated state that holds the maps
	 * @param maxChangeBytes the limit for the uncompressed changes of one request
	 */
	public SessionStore(ReplicatedState state, int maxChangeBytes) {
		this.sessions = state.map(SESSIONS, UUID.class, StoredSession.class);
		this.ids = state.map("vr.session.ids", String.class, SessionKey.class);
		this.attributes = state.map("vr.session.attributes", UUID.class, StoredAttributes.class);
		this.users = state.map("vr.session.users", UserKey.class, Boolean.class);
		this.anonymous = new AnonymousSessions(state);
		this.expiry = new SessionExpiry(state);
		this.tags = state.map("vr.session.tags", TagKey.class, Boolean.class);
		this.tokens = new UserTokens(state);
		this.oneTimeTokens = new OneTimeTokens(state);
		this.maxChangeBytes = maxChangeBytes;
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
					: new SaveResult(Outcome.SAVED, apply(command, null, context));
		}
		if (before.hasExpired(context.time())) {
			// The expiry timer is overdue
			end(Kind.EXPIRED, key, before, context);
			return ignored;
		}
		if (loaded != null && loaded.logouts() != before.logouts()) {
			return ignored;
		}
		// Detect whether another request has changed the session ID since this one loaded
		// it. If the session already has the requested ID, this is a retry and no
		// conflict
		boolean idConflict = loaded != null && command.id() != null && !before.id().equals(loaded.id())
				&& !before.id().equals(command.id());
		if (idConflict && command.setsLogin()) {
			return new SaveResult(Outcome.NEEDS_NEW_SESSION, before.logouts(), before.provider());
		}

		return idConflict ? new SaveResult(Outcome.ID_NOT_SAVED, apply(command.withoutId(), before, context))
				: new SaveResult(Outcome.SAVED, apply(command, before, context));
	}

	/**
	 * Store a request's changes.
	 * @param before the session, or {@code null} if it is new
	 * @return the session's number of logouts
	 */
	private int apply(SaveSession command, @Nullable StoredSession before, CommandContext context) {
		UUID key = command.session();
		StoredSession base = (before != null) ? before : StoredSession.createdBy(command);
		StoredSession after = base.changedBy(command, context.time(),
				command.attributes().isEmpty() ? base.attributeBytes() : changeAttributes(command));
		updateIndexes(key, before, after, context);
		if (before == null) {
			publish(Kind.CREATED, key, after, context);
		}
		storeOrExpire(key, after, context);
		InternalCommandContext internal = InternalCommandContext.of(context);
		if (before != null && after.user().equals(before.user()) && after.attributeBytes() <= before.attributeBytes()) {
			// An exhausted quota must not cause an active session to expire
			internal.exemptFromQuota();
		}
		else {
			makeRoom(key, before, after, internal);
		}
		return after.logouts();
	}

	private int changeAttributes(SaveSession command) {
		long changeBytes = StoredAttributes.plainBytes(command.attributes());
		if (changeBytes > this.maxChangeBytes) {
			throw new HandlerRefusal(
					("The changed attributes of the session have %s bytes, but 'vr.limits.command-size' "
							+ "is %s. Store large objects elsewhere")
						.formatted(changeBytes, this.maxChangeBytes),
					Reason.TOO_LARGE);
		}
		StoredAttributes changed = attributesOf(command.session()).with(command.attributes());
		long bytes = StoredAttributes.plainBytes(changed.packed());
		Assert.state(bytes <= PackedAttribute.MAX_SESSION_BYTES,
				() -> "The attributes of the session have %s bytes, but the limit is %s. Store large objects elsewhere"
					.formatted(bytes, PackedAttribute.MAX_SESSION_BYTES));
		this.attributes.put(command.session(), changed);
		return changed.storedBytes();
	}

	/**
	 * Evict anonymous HTTP sessions until a new or growing session fits into the state
	 * quota. If that is not enough, only the session of a user who is already logged in
	 * may use the part of the quota that is held in reserve.
	 */
	private void makeRoom(UUID key, @Nullable StoredSession before, StoredSession after,
			InternalCommandContext context) {
		long anonymousLimit = context.shareBytes(SESSIONS) / SHARE_PER_ANONYMOUS_SHARE;
		// Free the bytes by which anonymous sessions exceed their limit, but no more than
		// this command has added
		long excessBytes = Math.min(this.anonymous.bytes() - anonymousLimit,
				after.anonymousBytes() - ((before != null) ? before.anonymousBytes() : 0));
		List<UUID> evicted = new ArrayList<>();
		boolean wasLoggedIn = before != null && !before.isAnonymous();
		if (!evict(excessBytes, key, evicted, context) && !wasLoggedIn) {
			throw new HandlerRefusal(("An anonymous session of %s bytes exceeds the %s bytes that all of them may use. "
					+ "Store less data in it, or raise 'vr.limits.state-size'")
				.formatted(after.anonymousBytes(), anonymousLimit), Reason.STATE_FULL);
		}
		fitIntoQuota(after.user(), (bytes) -> evict(bytes, key, evicted, context), context);
		if (wasLoggedIn) {
			context.useQuotaReserve();
		}
		if (!evicted.isEmpty() && context.quotaExcessBytes() == 0) {
			this.evictions.addAndGet(evicted.size());
		}
	}

	/**
	 * Remove expired HTTP sessions, and then the OAuth2 tokens of users without a
	 * session, until the command's changes fit into the state quota.
	 * @param user the user who needs the space
	 * @param evictMore called last with the number of bytes still needed. Returns whether
	 * it has freed them
	 */
	private void fitIntoQuota(String user, LongPredicate evictMore, InternalCommandContext context) {
		if (context.quotaExcessBytes() == 0) {
			return;
		}
		// Remove expired sessions first, because their timer may be late or have failed
		expireDue(context);
		for (long left = context.quotaExcessBytes(); left > 0; left = context.quotaExcessBytes()) {
			for (long freed = 1; left > 0 && freed > 0; left -= freed) {
				freed = this.tokens.evictOldest(context.time(), user);
			}
			if (left > 0 && !evictMore.test(left)) {
				return;
			}
		}
	}

	/**
	 * End the oldest anonymous sessions, other than the one that needs the space.
	 * @param evicted receives their keys
	 * @return whether there were enough to free the bytes
	 */
	private boolean evict(long bytes, @Nullable UUID except, List<UUID> evicted, CommandContext context) {
		Iterator<UUID> oldest = Collections.emptyIterator();
		for (long left = bytes; left > 0;) {
			oldest = oldest.hasNext() ? oldest : this.anonymous.oldest(except).iterator();
			if (!oldest.hasNext()) {
				return false;
			}
			UUID victim = oldest.next();
			StoredSession session = Objects.requireNonNull(this.sessions.get(victim));
			end(Kind.EXPIRED, victim, session, context);
			left -= session.anonymousBytes();
			evicted.add(victim);
		}
		return true;
	}

	@ReplicatedCommand("vr.session.delete")
	void delete(DeleteSession command, CommandContext context) {
		UUID key = (command.session() != null) ? command.session() : keyOf(command.id());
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

	@ReplicatedCommand("vr.session.expire-due")
	void expire(ExpireSessions command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		expireDue(context);
		this.expiry.restart(context);
	}

	private void expireDue(CommandContext context) {
		forBatch(this.expiry.due(MAX_BATCH_SESSIONS, context), (key, session) -> storeOrExpire(key, session, context));
	}

	@ReplicatedCommand("vr.session.delete-by-provider")
	boolean delete(DeleteProviderSessions command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		return forBatch(command.tags()
			.stream()
			.flatMap((tag) -> this.tags.startingWith(tag).entries().limit(MAX_BATCH_SESSIONS))
			.map((entry) -> entry.getKey().session())
			.distinct()
			.limit(MAX_BATCH_SESSIONS)
			.toList(), (key, session) -> end(Kind.DELETED, key, session, context));
	}

	/**
	 * Apply an action to sessions until the batch's size limit is reached, and return
	 * whether more may remain.
	 */
	private boolean forBatch(List<UUID> keys, BiConsumer<UUID, StoredSession> action) {
		Iterator<UUID> left = keys.iterator();
		for (long bytes = 0; left.hasNext() && bytes < MAX_BATCH_BYTES;) {
			UUID key = left.next();
			StoredSession session = Objects.requireNonNull(this.sessions.get(key));
			action.accept(key, session);
			bytes += session.attributeBytes();
		}
		return left.hasNext() || keys.size() == MAX_BATCH_SESSIONS;
	}

	@ReplicatedCommand("vr.session.save-tokens")
	void save(SaveTokens command, CommandContext context) {
		InternalCommandContext internal = InternalCommandContext.of(context);
		boolean hasSession = hasSession(command.user());
		if (command.packed() == null || this.tokens.find(command.user(), command.client()) != null) {
			// Accept the removal or refresh of OAuth2 tokens even if the state quota is
			// full, because the provider may already have revoked the stored tokens
			internal.exemptFromQuota();
		}
		this.tokens.save(command, hasSession, context.time());
		// Do not evict the newest anonymous session, which probably belongs to this login
		UUID newest = this.anonymous.newest();
		fitIntoQuota(command.user(), (bytes) -> evict(bytes, newest, new ArrayList<>(), context), internal);
		if (hasSession) {
			internal.useQuotaReserve();
		}
	}

	@ReplicatedQuery("vr.session.find-tokens")
	byte @Nullable [] find(FindTokens query) {
		return this.tokens.find(query.user(), query.client());
	}

	@ReplicatedCommand("vr.session.issue-token")
	IssuedToken issue(IssueOneTimeToken command, CommandContext context) {
		InternalCommandContext internal = InternalCommandContext.of(context);
		IssuedToken token = this.oneTimeTokens.issue(command, context.time(), internal.shareBytes(SESSIONS));
		fitIntoQuota("", (_) -> false, internal);
		// A one-time token must not evict HTTP sessions to make room, so let it use the
		// part of the state quota that is held in reserve
		internal.useQuotaReserve();
		return token;
	}

	@ReplicatedCommand("vr.session.consume-token")
	@Nullable IssuedToken consume(ConsumeOneTimeToken command, CommandContext context) {
		return this.oneTimeTokens.consume(command.hash(), context.time());
	}

	@ReplicatedQuery("vr.session.find")
	@Nullable FoundSession find(FindSession query) {
		UUID key = keyOf(query.id());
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

	private @Nullable UUID keyOf(String id) {
		SessionKey found = this.ids.get(id);
		return (found != null) ? found.value() : null;
	}

	private void storeOrExpire(UUID key, StoredSession session, CommandContext context) {
		if (session.hasExpired(context.time())) {
			end(Kind.EXPIRED, key, session, context);
		}
		else {
			this.sessions.put(key, this.expiry.track(key, session, context));
		}
	}

	private void end(Kind kind, UUID key, StoredSession session, CommandContext context) {
		publish(kind, key, session, context);
		this.expiry.remove(key, session);
		updateIndexes(key, session, null, context);
		this.attributes.remove(key);
		this.sessions.remove(key);
	}

	private void publish(Kind kind, UUID key, StoredSession session, CommandContext context) {
		context.publish(ReplicatedSessionEvent.of(kind, session.id(), withAttributes(key, session, false)));
	}

	private void updateIndexes(UUID key, @Nullable StoredSession before, @Nullable StoredSession after,
			CommandContext context) {
		if (before == null || after == null || !before.id().equals(after.id())) {
			if (before != null) {
				this.ids.remove(before.id());
			}
			if (after != null) {
				this.ids.put(after.id(), new SessionKey(key));
			}
		}
		if (before == null || after == null || !before.user().equals(after.user())) {
			if (before != null && !before.isAnonymous()) {
				this.users.remove(new UserKey(before.user(), key));
				onSessionsChanged(before.user(), context);
			}
			if (after != null && !after.isAnonymous()) {
				this.users.put(new UserKey(after.user(), key), true);
				onSessionsChanged(after.user(), context);
			}
		}
		List<UUID> tagsBefore = (before != null) ? before.provider().tags() : List.of();
		List<UUID> tagsAfter = (after != null) ? after.provider().tags() : List.of();
		if (!tagsBefore.equals(tagsAfter)) {
			tagsBefore.forEach((tag) -> this.tags.remove(new TagKey(tag, key)));
			tagsAfter.forEach((tag) -> this.tags.put(new TagKey(tag, key), true));
		}
		this.anonymous.update(key, before, after);
	}

	private void onSessionsChanged(String user, CommandContext context) {
		if (this.tokens.hasAny(user)) {
			this.tokens.onSessionsChanged(user, hasSession(user), context.time());
		}
	}

	private boolean hasSession(String user) {
		return this.users.startingWith(user).entries().findFirst().isPresent();
	}

	private FoundSession withAttributes(UUID key, StoredSession session, boolean superseded) {
		return new FoundSession(key, session.createdAt(), session.usedAt(), session.timeoutMillis(),
				attributesOf(key).packed(), superseded, session.logouts());
	}

	private StoredAttributes attributesOf(UUID key) {
		return Objects.requireNonNullElse(this.attributes.get(key), StoredAttributes.NONE);
	}

	/** The key of the session that an ID belongs to. */
	record SessionKey(UUID value) implements BinaryValue {

		SessionKey(ByteReader in) throws MalformedDataException {
			this(in.readUuid());
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeUuid(this.value);
		}

	}

	/** Key of a session in the index of {@link ProviderLogin} tags. */
	record TagKey(UUID tag, UUID session) {
	}

	/**
	 * Key of a session in the user index.
	 */
	record UserKey(String user, UUID session) {

	}

}
