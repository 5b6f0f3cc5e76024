package dev.viewstamped.session;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.viewstamped.internal.feature.session.SessionAttribute;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.feature.session.StoredSession;
import org.jspecify.annotations.Nullable;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;

/**
 * One request's working copy of an HTTP {@link Session}. It tracks changes so that only
 * those are saved to the replica group. Thread-safe, because an asynchronous request uses
 * it from several threads.
 */
public final class ReplicatedSession implements Session {

	private static final Set<String> PRINCIPAL_ATTRIBUTES = Set
		.of(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "SPRING_SECURITY_CONTEXT");

	private static final PrincipalNameIndexResolver<Session> PRINCIPAL_RESOLVER = new PrincipalNameIndexResolver<>();

	/** An access is recorded at least this often, regardless of the timeout. */
	private static final Duration MAX_ACCESS_INTERVAL = Duration.ofMinutes(3);

	private final ReplicatedSessionRepository repository;

	private final Lock saveLock = new ReentrantLock();

	private final UUID key;

	private final Instant createdAt;

	private final Map<String, SessionAttribute> attributes = new ConcurrentHashMap<>();

	/**
	 * The state stored in the group, or {@code null} if the session has not been saved
	 * yet.
	 */
	private volatile @Nullable Saved saved;

	private volatile String id;

	private volatile Instant usedAt;

	private volatile Duration timeout;

	/**
	 * Create a new, unsaved session.
	 */
	ReplicatedSession(ReplicatedSessionRepository repository, String id, Instant now, Duration timeout) {
		this.repository = repository;
		this.key = UUID.randomUUID();
		this.createdAt = now;
		this.id = id;
		this.usedAt = now;
		this.timeout = timeout;
	}

	/**
	 * Create a session from its stored state.
	 */
	ReplicatedSession(ReplicatedSessionRepository repository, String id, FoundSession found) {
		this.repository = repository;
		this.key = found.session();
		this.createdAt = found.createdAt();
		this.id = id;
		this.usedAt = found.usedAt();
		this.timeout = Duration.ofMillis(found.timeoutMillis());
		found.attributes().forEach((name, bytes) -> this.attributes.put(name, repository.attribute(name, bytes)));
		this.saved = new Saved(id, this.usedAt, this.timeout, found.superseded());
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
	 * Change the session ID. A session that is already stored is saved immediately, so
	 * that the old ID stops working and the new one can be used to find or delete the
	 * session.
	 */
	@Override
	public String changeSessionId() {
		this.id = this.repository.generateId();
		if (this.saved != null) {
			this.repository.save(this);
		}
		return this.id;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T getAttribute(String name) {
		SessionAttribute attribute = this.attributes.get(name);
		return (attribute != null) ? (T) attribute.get(this.repository.tracksReadAttributes()) : null;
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
	 * @throws IllegalArgumentException if the value cannot be serialized and deserialized
	 */
	@Override
	public void setAttribute(String name, @Nullable Object value) {
		this.attributes.computeIfAbsent(name, (absent) -> this.repository.attribute(absent, null)).set(value);
		this.repository.onChange(this);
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
		this.repository.onChange(this);
	}

	@Override
	public Duration getMaxInactiveInterval() {
		return this.timeout;
	}

	@Override
	public void setMaxInactiveInterval(Duration interval) {
		this.timeout = interval;
		this.repository.onChange(this);
	}

	@Override
	public boolean isExpired() {
		Instant end = StoredSession.expiry(this.usedAt, this.timeout);
		return end != null && !end.isAfter(this.repository.now());
	}

	/**
	 * Send any changes made since the last save.
	 * @param sender executes the command
	 * @throws IllegalArgumentException if an attribute cannot be serialized
	 */
	void save(Consumer<SaveSession> sender) {
		this.saveLock.lock();
		try {
			Saved after = new Saved(this.id, this.usedAt, this.timeout, false);
			Map<String, byte @Nullable []> changed = new HashMap<>();
			this.attributes.forEach((name, attribute) -> attribute.addChangeTo(changed));
			SaveSession command = changes(after, changed);
			if (command != null) {
				sender.accept(command);
				changed.forEach((name, bytes) -> Objects.requireNonNull(this.attributes.get(name)).saved(bytes));
				this.saved = after;
			}
		}
		finally {
			this.saveLock.unlock();
		}
	}

	private @Nullable SaveSession changes(Saved after, Map<String, byte @Nullable []> changed) {
		Saved before = this.saved;
		boolean sameId = before != null && after.id.equals(before.id);
		boolean sameTimeout = before != null && after.timeout.equals(before.timeout);
		if (before != null && sameId && sameTimeout && changed.isEmpty() && !before.isOutdatedBy(after.usedAt)) {
			return null;
		}
		boolean sameUser = changed.keySet().stream().noneMatch(PRINCIPAL_ATTRIBUTES::contains);
		String user = sameUser ? null : PRINCIPAL_RESOLVER.resolveIndexValueFor(this);
		long idleMillis = Math.max(0, Duration.between(after.usedAt, this.repository.now()).toMillis());
		return new SaveSession(this.key, (before == null) ? this.createdAt : null, sameId ? null : after.id, idleMillis,
				sameTimeout ? null : after.timeoutMillis(), (sameUser || user != null) ? user : "", changed);
	}

	/**
	 * The metadata as of the last load or save.
	 */
	private record Saved(String id, Instant usedAt, Duration timeout, boolean superseded) {

		private long timeoutMillis() {
			return this.timeout.toMillis();
		}

		/**
		 * Return whether an access must be recorded, either to postpone expiry or because
		 * it changes which of the user's sessions was used most recently. An access time
		 * long before the recorded one indicates a clock that is behind.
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
