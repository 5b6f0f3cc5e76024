package dev.viewstamped.internal.feature.login;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.internal.spi.log.NonBlockingLog;

import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Finds Spring Security stores that keep login state in memory, where other instances
 * cannot see it. A store is reported only if a filter that uses it is in a filter chain.
 */
public final class LocalLoginStores {

	private static final String SECURITY = "org.springframework.security.";

	private static final String SHARED = "A shared one comes with this library's sessions (the dependency 'spring-boot-session'), unless you declare such a bean";

	private static final String AUTHORIZATION_SERVER = ". Also load the signing keys from a secret, so that all instances have the same";

	private static final List<Store> STORES = List.of(
			new Store("OAuth2(Login|AuthorizationCodeGrant).*Filter", "oauth2.client.OAuth2AuthorizedClientService",
					SHARED),
			new Store("OAuth2(Login|AuthorizationCodeGrant).*Filter",
					"oauth2.client.ReactiveOAuth2AuthorizedClientService", SHARED),
			new Store("OidcBackChannelLogout.*Filter", "oauth2.client.oidc.session.OidcSessionRegistry", SHARED),
			new Store("OidcBackChannelLogout.*Filter", "oauth2.client.oidc.server.session.ReactiveOidcSessionRegistry",
					SHARED),
			new Store("GenerateOneTimeToken.*Filter", "authentication.ott.OneTimeTokenService", SHARED),
			new Store("GenerateOneTimeToken.*Filter", "authentication.ott.reactive.ReactiveOneTimeTokenService",
					SHARED),
			new Store("ConcurrentSessionFilter", "core.session.SessionRegistry", SHARED),
			new Store("SessionRegistryWebFilter", "core.session.ReactiveSessionRegistry", SHARED),
			new Store("WebAuthnAuthenticationFilter", "web.webauthn.management.UserCredentialRepository",
					"Declare a JdbcUserCredentialRepository"),
			new Store("WebAuthnAuthenticationFilter", "web.webauthn.management.PublicKeyCredentialUserEntityRepository",
					"Declare a JdbcPublicKeyCredentialUserEntityRepository"),
			new Store("OAuth2TokenEndpointFilter", "oauth2.server.authorization.OAuth2AuthorizationService",
					"Declare a JdbcOAuth2AuthorizationService" + AUTHORIZATION_SERVER),
			new Store("OAuth2AuthorizationEndpointFilter",
					"oauth2.server.authorization.OAuth2AuthorizationConsentService",
					"Declare a JdbcOAuth2AuthorizationConsentService"),
			new Store("OidcClientRegistrationEndpointFilter|OAuth2ClientRegistrationEndpointFilter",
					"oauth2.server.authorization.client.RegisteredClientRepository",
					"Declare a JdbcRegisteredClientRepository"),
			new Store("RememberMeAuthenticationFilter", "web.authentication.rememberme.PersistentTokenRepository",
					"Declare a JdbcTokenRepositoryImpl", false));

	private static final Pattern IN_MEMORY = Pattern
		.compile(Pattern.quote(SECURITY) + ".*\\.(InMemory\\w+|Map\\w+|SessionRegistryImpl)");

	private LocalLoginStores() {
	}

	/**
	 * Log one warning that names each in-memory store and its fix, if there are any.
	 * @param filters the filters of all chains
	 * @param reactive whether the filters are WebFlux filters
	 */
	public static void report(ApplicationContext context, List<?> filters, boolean reactive) {
		List<String> findings = STORES.stream()
			.filter((store) -> store.type().contains("Reactive") == reactive
					&& filters.stream().anyMatch(store::isUsedBy) && store.isInMemory(context))
			.map((store) -> "%n- %s: %s".formatted(ClassUtils.getShortName(store.type()), store.fix()))
			.toList();
		if (!findings.isEmpty()) {
			NonBlockingLog.of(LocalLoginStores.class)
				.warn("Spring Security keeps parts of a login in the memory of this instance, so requests to other "
						+ "instances will not find them. If you set a shared store in the filter chain, declare it as a bean too."
						+ String.join("", findings));
		}
	}

	/**
	 * A Spring Security store that may keep login state in memory.
	 *
	 * @param filter a pattern for the simple name of a filter that uses it
	 * @param type the name of its interface within Spring Security
	 * @param inMemoryByDefault whether Spring Security uses one in memory if there is no
	 * bean
	 */
	private record Store(String filter, String type, String fix, boolean inMemoryByDefault) {

		Store(String filter, String type, String fix) {
			this(filter, type, fix, true);
		}

		boolean isUsedBy(Object candidate) {
			return Stream.<Class<?>>iterate(candidate.getClass(), Objects::nonNull, Class::getSuperclass)
				.anyMatch((each) -> each.getName().startsWith(SECURITY) && each.getSimpleName().matches(this.filter));
		}

		boolean isInMemory(ApplicationContext context) {
			Collection<?> beans = beansOf(context, this.type);
			if (this.type.endsWith("AuthorizedClientService") && hasOwnClientRepository(context)) {
				return false;
			}
			return beans.isEmpty() ? this.inMemoryByDefault : beans.stream()
				.anyMatch((bean) -> IN_MEMORY.matcher(AopUtils.getTargetClass(bean).getName()).matches());
		}

		/**
		 * Return whether the application has replaced the default authorized client
		 * repository, which is the only one that uses the authorized client service.
		 */
		private boolean hasOwnClientRepository(ApplicationContext context) {
			return beansOf(context,
					this.type.contains("Reactive") ? "oauth2.client.web.server.ServerOAuth2AuthorizedClientRepository"
							: "oauth2.client.web.OAuth2AuthorizedClientRepository")
				.stream()
				.anyMatch(
						(bean) -> !AopUtils.getTargetClass(bean).getSimpleName().startsWith("AuthenticatedPrincipal"));
		}

		private static Collection<?> beansOf(ApplicationContext context, String type) {
			return context.getBeansOfType(ClassUtils.resolveClassName(SECURITY + type, context.getClassLoader()))
				.values();
		}

	}

}
