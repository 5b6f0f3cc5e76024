package dev.viewstamped.session;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;

/**
 * One request's working copy of an HTTP {@link Session}, which tracks changes so that
 * only these are saved to the replica group.
 */
public final class ReplicatedSession implements Session {

	private static final Set<String> ATTRIBUTES_WITH_USER = Set
		.of(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "SPRING_SECURITY_CONTEXT");

	private static final PrincipalNameIndexResolver<Session> USER = new PrincipalNameIndexResolver<>();

	private final ReplicatedSessionRepository repository;

	private final UUID key;

	private final Instant createdAt;

	private final Map<String, SessionAttribute> attributes = new HashMap<>();

	/** What the group has; {@code null} if it has no such session yet. */
	private @Nullable Saved saved;

	private String id;

	private Instant usedAt;

	private Duration timeout;

	/**
	 * Create a session that the group does not have yet.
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
	 * Create a session of what the group has.
	 */
	ReplicatedSession(ReplicatedSessionRepository repository, String id, FoundSession found) {
		this.repository = repository;
		this.key = found.session();
		this.createdAt = found.createdAt();
		this.id = id;
		this.usedAt = found.usedAt();
		this.timeout = Duration.ofMillis(found.timeoutMillis());
		found.attributes().forEach((name, bytes) -> this.attributes.put(name, repository.attribute(name, bytes)));
		this.saved = new Saved(id, this.usedAt, this.timeout);
	}

	/** What stays the same when its id changes. */
	UUID key() {
		return this.key;
	}

	@Override
	public String getId() {
		return this.id;
	}

	@Override
	public String changeSessionId() {
		this.id = this.repository.generateId();
		return this.id;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T getAttribute(String name) {
		SessionAttribute attribute = this.attributes.get(name);
		return (attribute != null) ? (T) attribute.get(this.repository.savesWhatWasRead()) : null;
	}

	@Override
	public Set<String> getAttributeNames() {
		return this.attributes.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().exists())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	@Override
	public void setAttribute(String name, @Nullable Object value) {
		this.attributes.computeIfAbsent(name, (absent) -> this.repository.attribute(absent, null)).set(value);
		this.repository.changed(this);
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
		this.repository.changed(this);
	}

	@Override
	public Duration getMaxInactiveInterval() {
		return this.timeout;
	}

	@Override
	public void setMaxInactiveInterval(Duration interval) {
		this.timeout = interval;
		this.repository.changed(this);
	}

	@Override
	public boolean isExpired() {
		Instant end = StoredSession.end(this.usedAt, this.timeout);
		return end != null && !end.isAfter(this.repository.now());
	}

	/**
	 * What the group has to be told.
	 * @return the command; {@code null} if there is nothing
	 * @throws IllegalStateException if an attribute cannot be serialized
	 */
	@Nullable SaveSession changes() {
		Map<String, byte @Nullable []> changed = new HashMap<>();
		this.attributes.forEach((name, attribute) -> {
			if (attribute.isChanged()) {
				changed.put(name, attribute.current());
			}
		});
		Saved before = this.saved;
		boolean sameId = before != null && this.id.equals(before.id);
		boolean sameTimeout = before != null && this.timeout.equals(before.timeout);
		if (before != null && sameId && sameTimeout && changed.isEmpty() && !before.isOutdatedBy(this.usedAt)) {
			return null;
		}
		boolean sameUser = changed.keySet().stream().noneMatch(ATTRIBUTES_WITH_USER::contains);
		String user = sameUser ? null : USER.resolveIndexValueFor(this);
		long idleMillis = Math.max(0, Duration.between(this.usedAt, this.repository.now()).toMillis());
		return new SaveSession(this.key, (before == null) ? this.createdAt : null, sameId ? null : this.id, idleMillis,
				sameTimeout ? null : this.timeout.toMillis(), (sameUser || user != null) ? user : "", changed);
	}

	/**
	 * The group has been told.
	 */
	void saved() {
		this.attributes.values().forEach(SessionAttribute::saved);
		this.saved = new Saved(this.id, this.usedAt, this.timeout);
	}

	/**
	 * What the group has.
	 */
	private record Saved(String id, Instant usedAt, Duration timeout) {

		/**
		 * Whether the group has to hear of a use. One that was long before the last one
		 * is by a clock that is wrong.
		 */
		private boolean isOutdatedBy(Instant use) {
			Duration since = Duration.between(this.usedAt, use).abs();
			return !this.timeout.isNegative() && since.compareTo(StoredSession.useInterval(this.timeout)) >= 0;
		}

	}

}
