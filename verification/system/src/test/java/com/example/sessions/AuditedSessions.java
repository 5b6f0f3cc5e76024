package com.example.sessions;

import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** A repository that wraps another. */
record AuditedSessions<S extends Session>(SessionRepository<S> delegate,
		AtomicInteger created) implements SessionRepository<S> {

	AuditedSessions(SessionRepository<S> delegate) {
		this(delegate, new AtomicInteger());
	}

	@Override
	public S createSession() {
		this.created.incrementAndGet();
		return this.delegate.createSession();
	}

	@Override
	public void save(S session) {
		this.delegate.save(session);
	}

	@Override
	public @Nullable S findById(String id) {
		return this.delegate.findById(id);
	}

	@Override
	public void deleteById(String id) {
		this.delegate.deleteById(id);
	}

}
