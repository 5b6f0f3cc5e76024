package dev.viewstamped.internal.feature.session;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Republishes replicated HTTP session events as Spring Session's application events on
 * every instance, since any of them may have something open for the session.
 */
public final class SessionEventPublisher {

	private final ReplicatedSessionRepository repository;

	private final ApplicationEventPublisher publisher;

	/**
	 * Create a publisher.
	 * @param repository the source of the events
	 * @param publisher publishes them in this application
	 */
	public SessionEventPublisher(ReplicatedSessionRepository repository, ApplicationEventPublisher publisher) {
		this.repository = repository;
		this.publisher = publisher;
	}

	@ReplicatedEventListener
	void on(ReplicatedSessionEvent event) {
		ReplicatedSession session = new ReplicatedSession(this.repository, event.id(), event.session());
		AbstractSessionEvent published = switch (event.kind()) {
			case CREATED -> new SessionCreatedEvent(this.repository, session);
			case DELETED -> new SessionDeletedEvent(this.repository, session);
			case EXPIRED -> new SessionExpiredEvent(this.repository, session);
		};
		this.publisher.publishEvent(published);
	}

}
