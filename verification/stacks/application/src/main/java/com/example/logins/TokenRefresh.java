package com.example.logins;

import java.time.Instant;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;

@Configuration(proxyBeanMethods = false)
@SuppressWarnings("try")
public class TokenRefresh {

	@Bean
	OAuth2AuthorizedClientManager authorizedClientManager(ClientRegistrationRepository registrations,
			OAuth2AuthorizedClientRepository clients, OAuth2AuthorizedClientService tokens, ReplicatedLocks locks) {
		OAuth2AuthorizedClientManager manager = new DefaultOAuth2AuthorizedClientManager(registrations, clients);
		return (request) -> {
			String registration = request.getClientRegistrationId();
			String user = request.getPrincipal().getName();
			OAuth2AuthorizedClient stored = tokens.loadAuthorizedClient(registration, user);
			if (stored == null || stored.getRefreshToken() == null) {
				return manager.authorize(request);
			}
			// The manager refreshes a token 60 s before it expires
			if (stored.getAccessToken().getExpiresAt().isAfter(Instant.now().plusSeconds(60))) {
				return stored;
			}
			try (HeldLock lock = locks.lock("refresh:" + registration + ":" + user)) {
				// This reads the tokens again, so only the first request refreshes them
				return manager.authorize(request);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException(ex);
			}
		};
	}

}
