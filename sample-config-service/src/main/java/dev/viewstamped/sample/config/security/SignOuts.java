package dev.viewstamped.sample.config.security;

import java.time.Duration;

import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.sample.config.store.AuditLog;

import org.springframework.stereotype.Component;

/**
 * Remembers the latest session that each user has signed out of, so that no replica
 * accepts a copy of its cookie, or of an earlier one.
 */
@Component
class SignOuts {

	private final ReplicatedMap<String, Long> sessionStartMillis;

	private final AuditLog audit;

	SignOuts(ReplicatedState state, AuditLog audit) {
		this.audit = audit;
		this.sessionStartMillis = state.map("sign-outs", String.class, Long.class);
	}

	@ReplicatedCommand("security.sign-out")
	void signOut(String user, long startMillis, Duration sessionTimeout) {
		this.audit.makeRoom(null);
		long latest = Math.max(startMillis, this.sessionStartMillis.getOrDefault(user, 0L));
		this.sessionStartMillis.put(user, latest, sessionTimeout);
	}

	@ReplicatedQuery("security.signed-out")
	boolean isSignedOut(IsSignedOut query) {
		return query.startMillis() <= this.sessionStartMillis.getOrDefault(query.user(), 0L);
	}

	record IsSignedOut(String user, long startMillis) implements Query<Boolean> {

	}

}
