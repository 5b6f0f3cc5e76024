package dev.viewstamped.session;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.ReplicatedSessionEvent;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSessionsOfUser;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import dev.viewstamped.internal.feature.session.SessionRequest;
import dev.viewstamped.internal.spi.JavaSerialization;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.core.convert.ConversionService;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.FlushMode;
import org.springframework.session.SaveMode;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.util.ClassUtils;

/**
 * Spring Session {@link FindByIndexNameSessionRepository repository} that stores HTTP
 * sessions in the replica group. Every replica holds all sessions, and each request sees
 * everything that earlier requests saved.
 * <p>
 * Saving sends a command only if the session has changed, or if the last recorded access
 * is older than a tenth of the timeout or three minutes. An idle session therefore
 * expires after its timeout plus at most one tenth. An access that changes which of a
 * user's sessions was used most recently is always recorded.
 * <p>
 * The methods throw the same exceptions as {@link VrOperations}.
 */
public final class ReplicatedSessionRepository
		implements FindByIndexNameSessionRepository<ReplicatedSession>, ApplicationEventPublisherAware {

	private final VrOperations vr;

	private final SessionFactory sessions;

	private FlushMode flushMode = FlushMode.ON_SAVE;

	private ApplicationEventPublisher publisher = (_) -> {
	};

	/**
	 * Create a repository with Java serialization and random IDs, for an application that
	 * declares or wraps the repository itself.
	 * @param vr sends commands and queries to the group
	 */
	public ReplicatedSessionRepository(VrOperations vr) {
		this(vr, new JavaSerialization(ClassUtils.getDefaultClassLoader()), UuidSessionIdGenerator.getInstance(),
				Clock.systemUTC());
	}

	/**
	 * Create a repository. The replicas of the group must have the auto-configured
	 * repository, which provides the storage.
	 * @param vr sends commands and queries to the group
	 * @param serializer converts attributes from {@code Object} to {@code byte[]} and
	 * back
	 * @param idGenerator generates unguessable session IDs
	 * @param clock the clock that sets the times of sessions
	 */
	public ReplicatedSessionRepository(VrOperations vr, ConversionService serializer, SessionIdGenerator idGenerator,
			Clock clock) {
		this.vr = vr;
		this.sessions = new SessionFactory(serializer, idGenerator, clock, this::onChange);
	}

	/**
	 * Set the maximum inactive interval for new sessions. Defaults to 30 minutes.
	 * @param defaultMaxInactiveInterval the timeout, or zero or a negative value if
	 * sessions never expire
	 */
	public void setDefaultMaxInactiveInterval(Duration defaultMaxInactiveInterval) {
		this.sessions.setDefaultTimeout(defaultMaxInactiveInterval);
	}

	/**
	 * Set when changes are sent to the group. Defaults to {@link FlushMode#ON_SAVE}.
	 * @param flushMode the flush mode
	 */
	public void setFlushMode(FlushMode flushMode) {
		this.flushMode = flushMode;
	}

	/**
	 * Set which attributes are checked for changes. The default,
	 * {@link SaveMode#ON_GET_ATTRIBUTE}, detects changes made in place.
	 * {@link SaveMode#ON_SET_ATTRIBUTE} checks only attributes that were set. No mode
	 * sends an unchanged attribute.
	 * @param saveMode the mode
	 */
	public void setSaveMode(SaveMode saveMode) {
		this.sessions.setSaveMode(saveMode);
	}

	@Override
	public void setApplicationEventPublisher(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	@Override
	public ReplicatedSession createSession() {
		ReplicatedSession session = this.sessions.create();
		SessionRequest.current().onCreated(session);
		onChange(session, false);
		return session;
	}

	@Override
	public void save(ReplicatedSession session) {
		SessionRequest request = SessionRequest.current();
		if (!request.isReportingFailure()) {
			String before = session.savedId();
			request.write(() -> session
				.save((command) -> Objects.requireNonNull(request.send(() -> this.vr.execute(command)))));
			request.onIdChanged(before, session.savedId());
		}
	}

	/** Load the stored session, even if the current request has a modified copy. */
	@Override
	public @Nullable ReplicatedSession findById(String id) {
		return SessionRequest.current().find(id, this::findUnexpired);
	}

	private @Nullable ReplicatedSession findUnexpired(String id) {
		ReplicatedSession session = find(id);
		if (session == null || !session.isExpired()) {
			return session;
		}
		// Either the expiry timer is overdue or the local clock is ahead, so let the
		// group's time decide
		SessionRequest.current().send(() -> this.vr.execute(new ExpireSession(session.key())));
		return find(id);
	}

	private @Nullable ReplicatedSession find(String id) {
		FoundSession found = query(new FindSession(id));
		return (found != null) ? this.sessions.restore(id, found) : null;
	}

	@Override
	public void deleteById(String id) {
		SessionRequest request = SessionRequest.current();
		DeleteSession command = new DeleteSession(id, request.forget(id));
		request.write(() -> request.send(() -> this.vr.execute(command)));
		request.onIdChanged(id, null);
	}

	private <R extends @Nullable Object> @Nullable R query(Query<R> query) {
		return SessionRequest.current().send(() -> this.vr.query(query, ReadOptions.lease()));
	}

	@Override
	public Map<String, ReplicatedSession> findByIndexNameAndIndexValue(String indexName, String indexValue) {
		Map<String, ReplicatedSession> sessions = new HashMap<>();
		if (ReplicatedSession.PRINCIPAL_INDEXES.contains(indexName)) {
			for (String id : Objects.requireNonNull(query(new FindSessionsOfUser(indexValue)))) {
				ReplicatedSession session = findUnexpired(id);
				if (session != null) {
					sessions.put(id, session);
				}
			}
		}
		return sessions;
	}

	/**
	 * Publish Spring Session's event on every instance, because any instance may hold
	 * resources for the session.
	 */
	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void on(ReplicatedSessionEvent event) {
		this.publisher.publishEvent(this.sessions.toEvent(event, this));
	}

	private void onChange(ReplicatedSession session, boolean storedIdChanged) {
		if (storedIdChanged || this.flushMode == FlushMode.IMMEDIATE) {
			save(session);
		}
	}

}
