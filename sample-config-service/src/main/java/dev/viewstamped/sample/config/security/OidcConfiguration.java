package dev.viewstamped.sample.config.security;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.mapping.GrantedAuthoritiesMapper;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.core.user.OAuth2UserAuthority;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;

/**
 * Adds the OpenID Connect sign-in for browsers and bearer tokens for programs, each if
 * Spring Boot's properties configure it.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@Conditional(AccessMode.WithOidc.class)
class OidcConfiguration {

	@Bean
	SignInPage.Providers signInProviders(ObjectProvider<InMemoryClientRegistrationRepository> registrations) {
		Map<String, String> names = new TreeMap<>();
		registrations
			.ifAvailable((all) -> all.forEach((each) -> names.put(each.getRegistrationId(), each.getClientName())));
		return new SignInPage.Providers(names);
	}

	@Bean
	Customizer<HttpSecurity> oidcSignIn(SignInPage.Providers providers, SignInFlow flow, EncryptedCookies cookies,
			AccessProperties properties) {
		if (providers.namesById().isEmpty()) {
			return Customizer.withDefaults();
		}
		RolesClaim roles = new RolesClaim(properties.rolesClaim());
		GrantedAuthoritiesMapper mapper = (authorities) -> authorities.stream()
			.flatMap((authority) -> (authority instanceof OAuth2UserAuthority user)
					? roles.authoritiesIn(user.getAttributes()).stream() : Stream.empty())
			.toList();
		return (http) -> http.oauth2Login((login) -> login.loginPage(SignInFlow.LOGIN)
			.authorizationEndpoint((endpoint) -> endpoint
				.authorizationRequestRepository(new CookieAuthorizationRequestRepository(cookies)))
			.userInfoEndpoint((endpoint) -> endpoint.userAuthoritiesMapper(mapper))
			.authorizedClientRepository(new DiscardedTokens())
			.successHandler(flow)
			.failureHandler(flow));
	}

	@Bean
	Customizer<HttpSecurity> bearerTokens(SignInFlow flow, AccessProperties properties, Environment environment) {
		if (!AccessMode.acceptsTokens(environment)) {
			return Customizer.withDefaults();
		}
		RolesClaim roles = new RolesClaim(properties.rolesClaim());
		JwtAuthenticationConverter converter = new JwtAuthenticationConverter();
		converter.setPrincipalClaimName(
				environment.getProperty("spring.security.oauth2.resourceserver.jwt.principal-claim-name", "sub"));
		converter.setJwtGrantedAuthoritiesConverter((jwt) -> roles.authoritiesIn(jwt.getClaims()));
		return (http) -> http.oauth2ResourceServer((server) -> server.authenticationEntryPoint(flow)
			.jwt((jwt) -> jwt.jwtAuthenticationConverter(converter)));
	}

	/**
	 * The service calls nothing on a user's behalf, so it keeps no access tokens.
	 */
	private static final class DiscardedTokens implements OAuth2AuthorizedClientRepository {

		@Override
		public <T extends OAuth2AuthorizedClient> @Nullable T loadAuthorizedClient(String registrationId,
				Authentication principal, HttpServletRequest request) {
			return null;
		}

		@Override
		public void saveAuthorizedClient(OAuth2AuthorizedClient client, Authentication principal,
				HttpServletRequest request, HttpServletResponse response) {
		}

		@Override
		public void removeAuthorizedClient(String registrationId, Authentication principal, HttpServletRequest request,
				HttpServletResponse response) {
		}

	}

}
