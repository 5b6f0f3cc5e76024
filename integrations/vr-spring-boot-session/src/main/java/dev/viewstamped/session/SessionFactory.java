package dev.viewstamped.session;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.internal.feature.session.AttributeSerializer;
import dev.viewstamped.internal.feature.session.ReplicatedSessionEvent;
import dev.viewstamped.internal.feature.session.SessionAttribute;
import dev.viewstamped.internal.feature.session.SessionCommands.FoundSession;
import org.jspecify.annotations.Nullable;

import org.springframework.core.convert.ConversionService;
import org.springframework.session.MapSession;
import org.springframework.session.SaveMode;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Creates the sessions of a repository, and holds the settings that they share.
 */
final class SessionFactory {

	private final AttributeSerializer serializer;

	private final SessionIdGenerator idGenerator;

	private final Clock clock;

	private final Listener listener;

	private Duration defaultTimeout = MapSession.DEFAULT_MAX_INACTIVE_INTERVAL;

	private SaveMode saveMode = SaveMode.ON_GET_ATTRIBUTE;

	SessionFactory(ConversionService serializer, SessionIdGenerator idGenerator, Clock clock, Listener listener) {
		this.serializer = new AttributeSerializer(serializer);
		this.idGenerator = idGenerator;
		this.clock = clock;
		this.listener = listener;
	}

	void setDefaultTimeout(Duration defaultTimeout) {
		this.defaultTimeout = defaultTimeout;
	}

	void setSaveMode(SaveMode saveMode) {
		this.saveMode = saveMode;
	}

	ReplicatedSession create() {
		return new ReplicatedSession(this, generateId(), now(), this.defaultTimeout);
	}

	ReplicatedSession restore(String id, FoundSession found) {
		return new ReplicatedSession(this, id, found);
	}

	AbstractSessionEvent toEvent(ReplicatedSessionEvent event, Object source) {
		ReplicatedSession session = restore(event.id(), event.session());
		return switch (event.kind()) {
			case CREATED -> new SessionCreatedEvent(source, session);
			case DELETED -> new SessionDeletedEvent(source, session);
			case EXPIRED -> new SessionExpiredEvent(source, session);
		};
	}

	SessionAttribute attribute(String name, byte @Nullable [] saved) {
		return new SessionAttribute(name, this.serializer, saved);
	}

	boolean tracksReadAttributes() {
		return this.saveMode != SaveMode.ON_SET_ATTRIBUTE;
	}

	String generateId() {
		return this.idGenerator.generate();
	}

	Instant now() {
		return this.clock.instant();
	}

	Listener listener() {
		return this.listener;
	}

	/**
	 * Callback for each change to a session.
	 */
	@FunctionalInterface
	interface Listener {

		/**
		 * Called after a change.
		 * @param storedIdChanged whether the change is a new ID for a stored session
		 */
		void onChange(ReplicatedSession session, boolean storedIdChanged);

	}

}
