package dev.viewstamped.sample.config.security;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.FullState;
import jakarta.servlet.DispatcherType;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Configures Spring Security for a service with users. The rules here decide by path, and
 * whatever they do not name requires an operator of the whole service. The roles for each
 * application are checked by the controllers, with {@link Permissions}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@Conditional(AccessMode.WithUsers.class)
@EnableConfigurationProperties(AccessProperties.class)
class AuthenticatedAccessConfiguration {

	private static final int MIN_SESSION_KEY_LENGTH = 16;

	@Bean
	SecurityFilterChain authenticatedAccess(HttpSecurity http, ConfiguredUsers users, BrowserSessions sessions,
			SignInFlow flow, ObjectProvider<SignInPage.Providers> providers, Refusals refusals, VrOperations operations,
			FullState fullState, Permissions permissions) {
		http.authorizeHttpRequests((requests) -> requests
			.dispatcherTypeMatchers(DispatcherType.ASYNC, DispatcherType.ERROR)
			.permitAll()

			.requestMatchers(EndpointRequest.to("health"),
					EndpointRequest.toAdditionalPaths(WebServerNamespace.SERVER, "health"))
			.permitAll()
			.requestMatchers(EndpointRequest.to("prometheus"))
			.hasAnyAuthority(Role.OPERATOR_OF_ALL, Role.MONITOR)
			.requestMatchers(EndpointRequest.toAnyEndpoint())
			.hasAuthority(Role.OPERATOR_OF_ALL)
			.requestMatchers("/api/**", "/config-server/**", "/", "/ui/**", "/v3/api-docs/**", "/v3/api-docs.yaml")
			.authenticated()
			.anyRequest()
			.hasAuthority(Role.OPERATOR_OF_ALL));
		if (!users.isEmpty()) {
			http.authenticationProvider(users.authenticationProvider());
			http.httpBasic((basic) -> basic.authenticationEntryPoint(flow));
			http.formLogin((form) -> form.loginPage(SignInFlow.LOGIN).successHandler(flow).failureHandler(flow));
		}
		http.logout((logout) -> logout.logoutSuccessHandler(flow));
		http.exceptionHandling((errors) -> errors.authenticationEntryPoint(flow).accessDeniedHandler(flow));
		http.csrf((csrf) -> csrf.csrfTokenRepository(new CookieCsrfTokenRepository())
			.requireCsrfProtectionMatcher(needsCsrfToken(sessions)));
		withoutHttpSessions(http);
		http.headers(AbstractHttpConfigurer::disable).addFilter(new SecurityHeaders());
		http.addFilterBefore(new CrossSiteFilter(refusals), CsrfFilter.class);
		http.addFilterAfter(
				new SignInPage(!users.isEmpty(), providers.getIfAvailable(() -> new SignInPage.Providers(Map.of()))),
				CsrfFilter.class);
		http.addFilterAfter(sessions.filter(), LogoutFilter.class);
		http.addFilterAfter(new OperatorAuditFilter(operations, fullState, permissions), AuthorizationFilter.class);
		return http.build();
	}

	/**
	 * Programs send their credentials explicitly, and need no token. A browser that has
	 * cached a password for HTTP Basic is protected by the {@link CrossSiteFilter}.
	 */
	private static RequestMatcher needsCsrfToken(BrowserSessions sessions) {
		RequestMatcher forms = PathPatternRequestMatcher.pathPattern("/{form:login|logout}");
		return (request) -> CrossSiteFilter.isWrite(request) && (sessions.hasCookie(request) || forms.matches(request));
	}

	private static void withoutHttpSessions(HttpSecurity http) {
		http.securityContext(
				(context) -> context.securityContextRepository(new RequestAttributeSecurityContextRepository()));
		http.sessionManagement(AbstractHttpConfigurer::disable);
		http.requestCache(AbstractHttpConfigurer::disable);
	}

	@Bean
	ConfiguredUsers configuredUsers(AccessProperties properties) {
		return new ConfiguredUsers(properties.users());
	}

	@Bean
	EncryptedCookies encryptedCookies(AccessProperties properties) {
		// Spring Boot binds a placeholder that it cannot resolve as literal text
		if (properties.sessionKey().length() < MIN_SESSION_KEY_LENGTH || properties.sessionKey().startsWith("${")) {
			throw new FailureAnalyzedException(
					"'config.security.session-key' has fewer than " + MIN_SESSION_KEY_LENGTH
							+ " characters, or a placeholder that was not resolved.",
					"Generate a key with 'openssl rand -base64 32'.");
		}
		return new EncryptedCookies(properties.sessionKey(), Clock.systemUTC());
	}

	@Bean
	BrowserSessions browserSessions(EncryptedCookies cookies, ConfiguredUsers users, SignOuts signOuts,
			VrOperations operations, FullState fullState, GroupMonitor group, AccessProperties properties) {
		return new BrowserSessions(cookies, users, signOuts, operations, fullState, group, properties.sessionTimeout(),
				Clock.systemUTC());
	}

	@Bean
	SignInFlow signInFlow(BrowserSessions sessions, Refusals refusals, ConfiguredUsers users, Environment environment) {
		List<String> challenges = new ArrayList<>();
		if (!users.isEmpty()) {
			challenges.add("Basic realm=\"config\", charset=\"UTF-8\"");
		}
		if (AccessMode.acceptsTokens(environment)) {
			challenges.add("Bearer realm=\"config\"");
		}
		return new SignInFlow(sessions, refusals, challenges);
	}

	@Bean
	HttpFirewall apiFirewall() {
		return new ApiFirewall();
	}

	@Bean
	SecurityObservationSettings securityObservationSettings() {
		return SecurityObservationSettings.noObservations();
	}

}
