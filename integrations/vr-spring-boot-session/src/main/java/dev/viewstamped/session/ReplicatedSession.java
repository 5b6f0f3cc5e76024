package dev.viewstamped.session;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.viewstamped.internal.feature.session.ProviderLogin;
import dev.viewstamped.internal.feature.session.SessionAttribute;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionCommands.Loaded;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveResult;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.feature.session.StoredSession;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.ReactiveFindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.util.Assert;

/**
 * One request's working copy of an HTTP {@link Session}. It tracks changes so that only
 * those are saved to the replica group. Thread-safe, because an asynchronous request uses
 * it from several threads.
 */
public final class ReplicatedSession implements Session {

	/** More would take seconds to serialize, only to exceed the limit of size. */
	private static final int MAX_ATTRIBUTES = 20_000;

	/** Each web stack has its own name for the index of users, and for its attribute. */
	static final List<String> PRINCIPAL_INDEXES = List.of(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME,
			ReactiveFindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME);

	private static final PrincipalNameIndexResolver<Session> PRINCIPAL_RESOLVER = new PrincipalNameIndexResolver<>();

	/** An access is recorded at least this often, regardless of the timeout. */
	private static final Duration MAX_ACCESS_INTERVAL = Duration.ofMinutes(3);

	private final SessionFactory factory;

	private final Object saveMonitor = new Object();

	private volatile UUID key;

	private final Instant createdAt;

	private final Map<String, SessionAttribute> attributes = new ConcurrentHashMap<>();

	/**
	 * The state stored in the group, or {@code null} if the session has not been saved
	 * yet.
	 */
	private volatile @Nullable Saved saved;

	/** Completes when the latest asynchronous save ends. The next save waits for it. */
	private final AtomicReference<CompletableFuture<Void>> latestSave = new AtomicReference<>(
			CompletableFuture.completedFuture(null));

	private volatile String id;

	private volatile Instant usedAt;

	private volatile Duration timeout;

	/** The login at an identity provider, if this request has made one. */
	private volatile @Nullable ProviderLogin provider;

	private volatile @Nullable ProviderLogin savedProvider;

	ReplicatedSession(SessionFactory factory, String id, Instant now, Duration timeout) {
		this.factory = factory;
		this.key = UUID.randomUUID();
		this.createdAt = now;
		this.id = id;
		this.usedAt = now;
		this.timeout = timeout;
	}

	ReplicatedSession(SessionFactory factory, String id, FoundSession found) {
		this.factory = factory;
		this.key = found.session();
		this.createdAt = found.createdAt();
		this.id = id;
		this.usedAt = found.usedAt();
		this.timeout = Duration.ofMillis(found.timeoutMillis());
		found.attributes().forEach((name, bytes) -> this.attributes.put(name, factory.attribute(name, bytes)));
		this.saved = new Saved(id, this.usedAt, this.timeout, found.superseded(), found.logouts());
	}

	/** Return the session key, which stays the same when the ID changes. */
	public UUID key() {
		return this.key;
	}

	@Override
	public String getId() {
		return this.id;
	}

	/**
	 * Change the session ID. In a servlet application, a session that is already stored
	 * is saved immediately, so that the old ID stops working and the new one can be used
	 * to find or delete the session.
	 * <p>
	 * If another request has changed the ID since this one loaded the session, the new ID
	 * is not valid, because it could give access to that request's login. The new ID
	 * becomes that of a separate session if this request saves a login itself.
	 */
	@Override
	public String changeSessionId() {
		this.id = this.factory.generateId();
		if (this.saved != null) {
			this.factory.listener().onChange(this, true);
		}
		return this.id;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T getAttribute(String name) {
		SessionAttribute attribute = this.attributes.get(name);
		return (attribute != null) ? (T) attribute.get(this.factory.tracksReadAttributes()) : null;
	}

	@Override
	public Set<String> getAttributeNames() {
		return this.attributes.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().exists())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/**
	 * Set an attribute.
	 * @throws IllegalArgumentException if the value cannot be serialized and
	 * deserialized, or if the session already has 20,000 attributes
	 */
	@Override
	public void setAttribute(String name, @Nullable Object value) {
		if (value instanceof ProviderLogin login) {
			// Do not save yet. Spring Security sets the security context next, and the
			// provider login is saved together with it
			this.provider = login;
			return;
		}
		Assert.isTrue(value == null || this.attributes.size() < MAX_ATTRIBUTES || this.attributes.containsKey(name),
				() -> "The session attribute '%s' was not set, because a session has at most %s. Keep related values in one collection"
					.formatted(UserText.of(name), MAX_ATTRIBUTES));
		this.attributes.computeIfAbsent(name, (absent) -> this.factory.attribute(absent, null)).set(value);
		this.factory.listener().onChange(this, false);
	}

	@Override
	public void removeAttribute(String name) {
		setAttribute(name, null);
	}

	@Override
	public Instant getCreationTime() {
		return this.createdAt;
	}

	@Override
	public Instant getLastAccessedTime() {
		return this.usedAt;
	}

	@Override
	public void setLastAccessedTime(Instant lastAccessedTime) {
		this.usedAt = lastAccessedTime;
		this.factory.listener().onChange(this, false);
	}

	@Override
	public Duration getMaxInactiveInterval() {
		return this.timeout;
	}

	@Override
	public void setMaxInactiveInterval(Duration interval) {
		this.timeout = interval;
		this.factory.listener().onChange(this, false);
	}

	@Override
	public boolean isExpired() {
		Instant end = StoredSession.expiry(this.usedAt, this.timeout);
		return end != null && !end.isAfter(this.factory.now());
	}

	/**
	 * Send any changes made since the last save, and wait for the result.
	 * @param sender executes a command
	 * @throws IllegalArgumentException if an attribute cannot be serialized
	 */
	void save(Function<SaveSession, SaveResult> sender) {
		synchronized (this.saveMonitor) {
			Changes changes = new Changes();
			for (SaveSession command = changes.first(); command != null;) {
				command = changes.next(sender.apply(command));
			}
		}
	}

	/**
	 * Send any unsaved changes without blocking, after the previous save has ended.
	 * @param sender submits a command
	 */
	CompletableFuture<Void> saveLater(Function<SaveSession, CompletableFuture<SaveResult>> sender) {
		CompletableFuture<Void> ended = new CompletableFuture<>();
		return this.latestSave.getAndSet(ended).thenCompose((_) -> {
			Changes changes = new Changes();
			return send(changes.first(), changes, sender);
		}).whenComplete((_, _) -> ended.complete(null));
	}

	/**
	 * Return the session ID as last loaded or saved, or {@code null} if never saved.
	 */
	@Nullable String savedId() {
		Saved current = this.saved;
		return (current != null) ? current.id : null;
	}

	private @Nullable String user() {
		String named = getAttribute(ReactiveFindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME);
		return (named != null) ? named : PRINCIPAL_RESOLVER.resolveIndexValueFor(this);
	}

	private static CompletableFuture<Void> send(@Nullable SaveSession command, Changes changes,
			Function<SaveSession, CompletableFuture<SaveResult>> sender) {
		return (command == null) ? CompletableFuture.completedFuture(null)
				: sender.apply(command).thenCompose((result) -> send(changes.next(result), changes, sender));
	}

	/**
	 * The changes since the last save, and the commands that save them.
	 */
	private final class Changes {

		private final String id = getId();

		private final Instant usedAt = getLastAccessedTime();

		private final Duration timeout = getMaxInactiveInterval();

		private final Map<String, byte @Nullable []> changed = new HashMap<>();

		private @Nullable ProviderLogin provider = ReplicatedSession.this.provider;

		private UUID key = key();

		/**
		 * Return the command that starts saving the HTTP session's changes, or
		 * {@code null} if nothing has changed.
		 */
		@Nullable SaveSession first() {
			ReplicatedSession.this.attributes.forEach((_, attribute) -> attribute.addChangeTo(this.changed));
			return command(ReplicatedSession.this.saved, this.changed);
		}

		/**
		 * Process a save's result, and return the next command, or {@code null} if done.
		 */
		@Nullable SaveSession next(SaveResult result) {
			Map<String, SessionAttribute> attributes = ReplicatedSession.this.attributes;
			if (result.outcome() == SaveResult.Outcome.NEEDS_NEW_SESSION) {
				Map<String, byte @Nullable []> all = new HashMap<>();
				attributes.forEach((name, attribute) -> all.put(name, attribute.stored()));
				all.putAll(this.changed);
				this.provider = (this.provider != null) ? this.provider : result.provider();
				this.key = UUID.randomUUID();
				return command(null, all);
			}
			this.changed.forEach((name, bytes) -> Objects.requireNonNull(attributes.get(name)).saved(bytes));
			ReplicatedSession.this.key = this.key;
			ReplicatedSession.this.savedProvider = this.provider;
			Saved before = ReplicatedSession.this.saved;
			String savedId = (before == null || result.outcome() == SaveResult.Outcome.SAVED) ? this.id : before.id;
			ReplicatedSession.this.saved = new Saved(savedId, this.usedAt, this.timeout, false, result.logouts());
			return null;
		}

		private @Nullable SaveSession command(@Nullable Saved before, Map<String, byte @Nullable []> attributes) {
			boolean sameId = before != null && this.id.equals(before.id);
			boolean sameTimeout = before != null && this.timeout.equals(before.timeout);
			boolean sameProvider = this.provider == null
					|| (before != null && this.provider == ReplicatedSession.this.savedProvider);
			if (before != null && sameId && sameTimeout && sameProvider && attributes.isEmpty()
					&& !before.isOutdatedBy(this.usedAt)) {
				return null;
			}
			boolean sameUser = !attributes.containsKey(StoredSession.SECURITY_CONTEXT)
					&& PRINCIPAL_INDEXES.stream().noneMatch(attributes::containsKey);
			String user = sameUser ? null : user();
			long idleMillis = Math.max(0,
					Duration.between(this.usedAt, ReplicatedSession.this.factory.now()).toMillis());
			return new SaveSession(this.key, (before == null) ? getCreationTime() : null, sameId ? null : this.id,
					idleMillis, sameTimeout ? null : this.timeout.toMillis(), (sameUser || user != null) ? user : "",
					attributes, (before != null) ? new Loaded(sameId ? null : before.id, before.logouts) : null,
					sameProvider ? null : this.provider);
		}

	}

	/**
	 * The metadata as of the last load or save.
	 */
	private record Saved(String id, Instant usedAt, Duration timeout, boolean superseded, int logouts) {

		private long timeoutMillis() {
			return this.timeout.toMillis();
		}

		/**
		 * Return whether an access must be recorded, either to postpone expiry or because
		 * it changes which of the user's sessions was used most recently. An access time
		 * long before the recorded one is recorded too, because the local clock may be
		 * behind.
		 */
		private boolean isOutdatedBy(Instant access) {
			Duration since = Duration.between(this.usedAt, access).abs();
			if (since.isZero()) {
				return false;
			}
			return this.superseded || since.compareTo(MAX_ACCESS_INTERVAL) >= 0
					|| (timeoutMillis() > 0 && since.compareTo(StoredSession.useInterval(this.timeout)) >= 0);
		}

	}

}
