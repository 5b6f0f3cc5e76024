package dev.viewstamped.session;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.CommandResult;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.ReplicatedSessionEvent;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSessionsOfUser;
import dev.viewstamped.internal.feature.session.WebSessionRequest;
import dev.viewstamped.internal.spi.JavaSerialization;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.core.convert.ConversionService;
import org.springframework.session.ReactiveFindByIndexNameSessionRepository;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.SaveMode;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.WebSession;

/**
 * The counterpart of {@link ReplicatedSessionRepository} for WebFlux, with the same store
 * and guarantees. No method blocks. Results and errors are signaled on Reactor's parallel
 * scheduler, and the errors are those of {@link VrOperations}. Cancelling a save does not
 * stop it.
 */
public final class ReactiveReplicatedSessionRepository implements ReactiveSessionRepository<ReplicatedSession>,
		ReactiveFindByIndexNameSessionRepository<ReplicatedSession>, ApplicationEventPublisherAware {

	private final VrOperations vr;

	private final SessionFactory sessions;

	private ApplicationEventPublisher publisher = (_) -> {
	};

	/**
	 * Create a repository with Java serialization and random IDs, for an application that
	 * declares or wraps the repository itself.
	 * @param vr sends commands and queries to the group
	 */
	public ReactiveReplicatedSessionRepository(VrOperations vr) {
		this(vr, new JavaSerialization(ClassUtils.getDefaultClassLoader()), UuidSessionIdGenerator.getInstance(),
				Clock.systemUTC());
	}

	/**
	 * Create a repository. The replicas of the group must have an auto-configured
	 * repository, which provides the storage.
	 * @param vr sends commands and queries to the group
	 * @param serializer converts attributes from {@code Object} to {@code byte[]} and
	 * back
	 * @param idGenerator generates unguessable session IDs
	 * @param clock the clock that sets the times of sessions
	 */
	public ReactiveReplicatedSessionRepository(VrOperations vr, ConversionService serializer,
			SessionIdGenerator idGenerator, Clock clock) {
		this.vr = vr;
		this.sessions = new SessionFactory(serializer, idGenerator, clock, (_, _) -> {
		});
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
	 * Set which attributes are checked for changes.
	 * @param saveMode the mode
	 * @see ReplicatedSessionRepository#setSaveMode
	 */
	public void setSaveMode(SaveMode saveMode) {
		this.sessions.setSaveMode(saveMode);
	}

	@Override
	public void setApplicationEventPublisher(ApplicationEventPublisher publisher) {
		this.publisher = publisher;
	}

	@Override
	public Mono<ReplicatedSession> createSession() {
		// A secure random generator may block
		return Mono.fromSupplier(this.sessions::create)
			.subscribeOn(Schedulers.boundedElastic())
			.publishOn(Schedulers.parallel());
	}

	@Override
	public Mono<Void> save(ReplicatedSession session) {
		return WebSessionRequest.with((request) -> {
			WebSession own = request.own(session.getId());
			if (own != null && !own.isStarted() && session.savedId() == null) {
				// A gateway's SaveSession filter saves the session of every visitor
				return Mono.empty();
			}
			return request
				.write(WebSessionRequest.call(
						() -> session.saveLater((command) -> this.vr.submit(command).thenApply(CommandResult::value))))
				.doOnSuccess((_) -> request.onSaved(Objects.requireNonNull(session.savedId())));
		});
	}

	@Override
	public Mono<ReplicatedSession> findById(String id) {
		return WebSessionRequest.with((request) -> findUnexpired(id).doOnNext(request::onFound));
	}

	private Mono<ReplicatedSession> findUnexpired(String id) {
		// Either the expiry timer is overdue or the local clock is ahead, so let the
		// group's time decide
		return find(id).flatMap((session) -> session.isExpired()
				? WebSessionRequest.execute(this.vr, new ExpireSession(session.key())).then(find(id))
				: Mono.just(session));
	}

	private Mono<ReplicatedSession> find(String id) {
		return WebSessionRequest.query(this.vr, new FindSession(id)).map((found) -> this.sessions.restore(id, found));
	}

	@Override
	public Mono<Void> deleteById(String id) {
		return WebSessionRequest.with((request) -> request
			.write(WebSessionRequest.execute(this.vr, new DeleteSession(id, request.keyOf(id)))));
	}

	@Override
	public Mono<Map<String, ReplicatedSession>> findByIndexNameAndIndexValue(String indexName, String indexValue) {
		Flux<String> ids = ReplicatedSession.PRINCIPAL_INDEXES.contains(indexName)
				? WebSessionRequest.query(this.vr, new FindSessionsOfUser(indexValue)).flatMapMany(Flux::fromIterable)
				: Flux.empty();
		return ids.concatMap(this::findUnexpired).collectMap(ReplicatedSession::getId);
	}

	/**
	 * Publish Spring Session's event on every instance, because any instance may hold
	 * resources for the session.
	 */
	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void on(ReplicatedSessionEvent event) {
		this.publisher.publishEvent(this.sessions.toEvent(event, this));
	}

}
