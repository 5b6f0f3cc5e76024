package com.example.sessions;

import java.time.Duration;

import dev.viewstamped.VrOperations;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.session.SessionRepository;

@Configuration(proxyBeanMethods = false)
class SessionConfiguration {

	@Bean
	ReplicatedSessionRepository replicatedSessions(VrOperations vr) {
		ReplicatedSessionRepository sessions = new ReplicatedSessionRepository(vr);
		sessions.setDefaultMaxInactiveInterval(Duration.ofHours(1));
		return sessions;
	}

	@Bean
	@Primary
	SessionRepository<ReplicatedSession> auditedSessions(ReplicatedSessionRepository sessions) {
		return new AuditedSessions<>(sessions);
	}

}
