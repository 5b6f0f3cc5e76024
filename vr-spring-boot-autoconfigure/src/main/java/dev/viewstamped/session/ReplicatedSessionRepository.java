package dev.viewstamped.session;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;

import org.springframework.core.convert.ConversionService;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.FlushMode;
import org.springframework.session.MapSession;
import org.springframework.session.SaveMode;
import org.springframework.session.SessionIdGenerator;

/**
 * Spring Session {@link FindByIndexNameSessionRepository repository} that stores HTTP
 * sessions in the replica group, by sending it commands and queries. All copies have all
 * sessions, and each request sees what every request before it has saved. Saving sends a
 * command only if the group has to know: of changed attributes, or of a use after a tenth
 * of the time-out. So a session ends when it was not used for its time-out and at most a
 * tenth of that.
 * <p>
 * Methods throw what {@link VrOperations} throws.
 */
public final class ReplicatedSessionRepository implements FindByIndexNameSessionRepository<ReplicatedSession> {

	private final VrOperations vr;

	private final ConversionService serializer;

	private final SessionIdGenerator idGenerator;

	private final Clock clock;

	private Duration defaultMaxInactiveInterval = MapSession.DEFAULT_MAX_INACTIVE_INTERVAL;

	private FlushMode flushMode = FlushMode.ON_SAVE;

	private SaveMode saveMode = SaveMode.ON_SET_ATTRIBUTE;

	/**
	 * Create a repository.
	 * @param vr sends commands and queries to the group, whose copies have a
	 * {@link SessionStore}
	 * @param serializer converts attributes from {@code Object} to {@code byte[]} and
	 * back
	 * @param idGenerator makes ids that nobody can guess
	 * @param clock the clock that sets the times of sessions
	 */
	public ReplicatedSessionRepository(VrOperations vr, ConversionService serializer, SessionIdGenerator idGenerator,
			Clock clock) {
		this.vr = vr;
		this.serializer = serializer;
		this.idGenerator = idGenerator;
		this.clock = clock;
	}

	/**
	 * Set how long new sessions are kept unused, 30 minutes unless set.
	 * @param defaultMaxInactiveInterval the time-out; negative for ever
	 */
	public void setDefaultMaxInactiveInterval(Duration defaultMaxInactiveInterval) {
		this.defaultMaxInactiveInterval = defaultMaxInactiveInterval;
	}

	/**
	 * Set when changes are sent to the group, {@link FlushMode#ON_SAVE} unless set.
	 * @param flushMode the mode
	 */
	public void setFlushMode(FlushMode flushMode) {
		this.flushMode = flushMode;
	}

	/**
	 * Set which attributes may have changed, {@link SaveMode#ON_SET_ATTRIBUTE} unless
	 * set. With the others, those that were read are compared with what the group has, so
	 * that changes inside them are found. What has not changed is sent in no mode.
	 * @param saveMode the mode
	 */
	public void setSaveMode(SaveMode saveMode) {
		this.saveMode = saveMode;
	}

	@Override
	public ReplicatedSession createSession() {
		ReplicatedSession session = new ReplicatedSession(this, generateId(), now(), this.defaultMaxInactiveInterval);
		changed(session);
		return session;
	}

	@Override
	public void save(ReplicatedSession session) {
		SaveSession changes = session.changes();
		if (changes != null) {
			this.vr.execute(changes);
			session.saved();
		}
	}

	@Override
	public @Nullable ReplicatedSession findById(String id) {
		ReplicatedSession session = find(id);
		if (session == null || !session.isExpired()) {
			return session;
		}
		// Its timer is late, or this copy's clock is early: the group's time decides
		this.vr.execute(new ExpireSession(session.key()));
		return find(id);
	}

	private @Nullable ReplicatedSession find(String id) {
		FoundSession found = this.vr.query(new FindSession(id), ReadOptions.lease());
		return (found != null) ? new ReplicatedSession(this, id, found) : null;
	}

	@Override
	public void deleteById(String id) {
		this.vr.execute(new DeleteSession(id));
	}

	@Override
	public Map<String, ReplicatedSession> findByIndexNameAndIndexValue(String indexName, String indexValue) {
		Map<String, ReplicatedSession> sessions = new HashMap<>();
		if (indexName.equals(PRINCIPAL_NAME_INDEX_NAME)) {
			for (String id : this.vr.query(new FindSessionsOfUser(indexValue), ReadOptions.lease())) {
				ReplicatedSession session = findById(id);
				if (session != null) {
					sessions.put(id, session);
				}
			}
		}
		return sessions;
	}

	/**
	 * A session has changed.
	 */
	void changed(ReplicatedSession session) {
		if (this.flushMode == FlushMode.IMMEDIATE) {
			save(session);
		}
	}

	SessionAttribute attribute(String name, byte @Nullable [] saved) {
		return new SessionAttribute(name, this.serializer, saved);
	}

	boolean savesWhatWasRead() {
		return this.saveMode != SaveMode.ON_SET_ATTRIBUTE;
	}

	String generateId() {
		return this.idGenerator.generate();
	}

	Instant now() {
		return this.clock.instant();
	}

}
