package dev.viewstamped.session.autoconfigure;

import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.actuate.MeterContributor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration of the replicated store that the sessions of both web stacks use.
 */
@Configuration(proxyBeanMethods = false)
class SessionStoreConfiguration {

	@Bean
	GroupExtension.Factory vrSessionExtension() {
		return (group) -> new SessionStore(group.maps(), group.maxCommandBytes());
	}

	@Bean
	MeterContributor vrSessionMeters(ObjectProvider<GroupContext> groups) {
		return (meters) -> groups.stream()
			.filter(GroupContext::hasFullReplica)
			.flatMap((group) -> group.extension(SessionStore.class).stream())
			.forEach((sessions) -> meters.counter("vr.http.sessions.evicted",
					"Anonymous HTTP sessions that the state quota evicted while this replica was the primary", sessions,
					SessionStore::evictions));
	}

}
