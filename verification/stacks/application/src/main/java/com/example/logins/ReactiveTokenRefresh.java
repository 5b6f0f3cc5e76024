package com.example.logins;

import java.time.Instant;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientProviderBuilder;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.RefreshTokenReactiveOAuth2AuthorizedClientProvider;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultReactiveOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.web.server.ServerOAuth2AuthorizedClientRepository;

@Configuration(proxyBeanMethods = false)
public class ReactiveTokenRefresh {

	@Bean
	ReactiveOAuth2AuthorizedClientManager authorizedClientManager(ReactiveClientRegistrationRepository registrations,
			ServerOAuth2AuthorizedClientRepository clients, ReactiveOAuth2AuthorizedClientService tokens,
			ReplicatedLocks locks) {
		var manager = new DefaultReactiveOAuth2AuthorizedClientManager(registrations, clients);
		var refresh = new RefreshTokenReactiveOAuth2AuthorizedClientProvider();
		refresh.setAuthorizationSuccessHandler((client, principal, attributes) -> Mono.empty());
		var providers = ReactiveOAuth2AuthorizedClientProviderBuilder.builder().authorizationCode();
		manager.setAuthorizedClientProvider(providers.provider(refresh).clientCredentials().build());
		return (request) -> {
			String registration = request.getClientRegistrationId();
			String user = request.getPrincipal().getName();
			Mono<HeldLock> lock = Mono.fromCallable(() -> locks.lock("refresh:" + registration + ":" + user))
				.subscribeOn(Schedulers.boundedElastic())
				.doOnDiscard(HeldLock.class, HeldLock::close);
			Mono<OAuth2AuthorizedClient> authorize = Mono.defer(() -> manager.authorize(request));
			return tokens.loadAuthorizedClient(registration, user).flatMap((stored) -> {
				if (stored.getRefreshToken() == null) {
					return authorize;
				}
				if (stored.getAccessToken().getExpiresAt().isAfter(Instant.now().plusSeconds(60))) {
					return Mono.just(stored);
				}
				return Mono.usingWhen(lock, (held) -> authorize, (held) -> Mono.fromRunnable(held::close));
			}).switchIfEmpty(authorize);
		};
	}

}
