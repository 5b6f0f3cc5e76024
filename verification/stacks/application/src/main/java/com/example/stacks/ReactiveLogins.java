package com.example.stacks;

import java.nio.charset.StandardCharsets;

import com.example.logins.ReactiveTokenRefresh;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.web.server.SecurityWebFilterChain;

/**
 * The counterpart of {@link ServletLogins} for the gateway, whose route relays the token.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("logins")
@ConditionalOnWebApplication(type = Type.REACTIVE)
public class ReactiveLogins {

	@Bean
	SecurityWebFilterChain security(ServerHttpSecurity http) {
		return http.authorizeExchange((requests) -> requests.anyExchange().authenticated())
			.csrf(ServerHttpSecurity.CsrfSpec::disable)
			.oauth2Login(Customizer.withDefaults())
			.oidcLogout((logout) -> logout.backChannel(Customizer.withDefaults()))
			.oneTimeTokenLogin((login) -> login.tokenGenerationSuccessHandler((exchange, token) -> {
				ServerHttpResponse response = exchange.getResponse();
				return response.writeWith(Mono
					.just(response.bufferFactory().wrap(token.getTokenValue().getBytes(StandardCharsets.UTF_8))));
			}))
			.build();
	}

	@Bean
	ReactiveUserDetailsService users() {
		return (name) -> Mono.just(User.withUsername(name).password("{noop}unused").build());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty("logins.refresh-once")
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	@Import(ReactiveTokenRefresh.class)
	static class RefreshOnce {

	}

}
