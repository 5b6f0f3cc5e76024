package dev.viewstamped.internal.feature.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.login.ReactiveSharedAuthorizedClients;
import dev.viewstamped.internal.feature.login.ReactiveSharedOneTimeTokens;
import dev.viewstamped.internal.feature.login.SharedAuthorizedClients;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.ott.GenerateOneTimeTokenRequest;
import org.springframework.security.authentication.ott.InMemoryOneTimeTokenService;
import org.springframework.security.authentication.ott.OneTimeToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.OneTimeTokenService;
import org.springframework.security.authentication.ott.reactive.ReactiveOneTimeTokenService;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.oidc.authentication.logout.OidcLogoutToken;
import org.springframework.security.oauth2.client.oidc.session.InMemoryOidcSessionRegistry;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionInformation;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionRegistry;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.SessionRepository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

/** Tests the stores for the parts of a login outside its session, on two replicas. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class LoginStoresTests {

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ShopApplication.class).size(2).build();

	private static final ClientRegistration SHOP = registration("shop", AuthorizationGrantType.AUTHORIZATION_CODE);

	private static final TestingAuthenticationToken ANN = new TestingAuthenticationToken("ann", "");

	@BeforeAll
	static void start(CapturedOutput output) {
		cluster.start();
		assertThat(output).doesNotContain("keeps parts of a login");
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	private static <T> T bean(int replica, Class<T> type) {
		return cluster.replica(replica).getBean(type);
	}

	private static ClientRegistration registration(String clientId, AuthorizationGrantType grant) {
		return ClientRegistration.withRegistrationId("idp")
			.clientId(clientId)
			.clientSecret("the-client-secret")
			.authorizationGrantType(grant)
			.redirectUri("{baseUrl}/login")
			.authorizationUri("https://idp.example/authorize")
			.tokenUri("https://idp.example/token")
			.build();
	}

	private static OAuth2AuthorizedClient tokensFor(ClientRegistration registration) {
		Instant now = Instant.now();
		return new OAuth2AuthorizedClient(registration, "ann", new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER,
				"access", now, now.plusSeconds(60), Set.of("openid")), new OAuth2RefreshToken("refresh", now));
	}

	@Test
	void tokensAreAvailableAtEveryInstanceToTheSameClientOnly() {
		OAuth2AuthorizedClient tokens = tokensFor(SHOP);
		bean(0, OAuth2AuthorizedClientService.class).saveAuthorizedClient(tokens, ANN);
		VrOperations other = bean(1, VrOperations.class);
		ReactiveOAuth2AuthorizedClientService reactive = new ReactiveSharedAuthorizedClients(other,
				new InMemoryReactiveClientRegistrationRepository(SHOP));
		assertThat(reactive.loadAuthorizedClient("idp", "ann").block()).usingRecursiveComparison().isEqualTo(tokens);
		assertThat(new SharedAuthorizedClients(other,
				new InMemoryClientRegistrationRepository(
						registration("another", AuthorizationGrantType.AUTHORIZATION_CODE)))
			.<OAuth2AuthorizedClient>loadAuthorizedClient("idp", "ann")).isNull();
		reactive.removeAuthorizedClient("idp", "ann").block();
		assertThat(
				bean(0, OAuth2AuthorizedClientService.class).<OAuth2AuthorizedClient>loadAuthorizedClient("idp", "ann"))
			.isNull();
	}

	@Test
	void tokensOfClientCredentialsNeedNoGroup() {
		ClientRegistration machine = registration("shop", AuthorizationGrantType.CLIENT_CREDENTIALS);
		VrOperations unavailable = mock(VrOperations.class);
		OAuth2AuthorizedClientService service = new SharedAuthorizedClients(unavailable,
				new InMemoryClientRegistrationRepository(machine));
		service.saveAuthorizedClient(tokensFor(machine), ANN);
		assertThat(service.<OAuth2AuthorizedClient>loadAuthorizedClient("idp", "ann")).isNotNull();
		verifyNoInteractions(unavailable);
	}

	@ParameterizedTest
	@CsvSource({ "https://idp.example,shop,sid-1,", "https://idp.example,shop,,sub-1",
			"https://idp.example,shop,sid-2,sub-2", "https://other.example,shop,sid-1,sub-1",
			"https://idp.example,api,,sub-1", "https://idp.example,nobody,sid-1,", "https://idp.example,shop,sub-1," })
	void logoutTokenEndsTheSessionsThatSpringsRegistryMatches(String issuer, String audience, String sid, String sub) {
		OidcSessionRegistry reference = new InMemoryOidcSessionRegistry();
		List<String> ids = List.of(logIn(reference, "https://idp.example", "sid-1", "sub-1", "shop"),
				logIn(reference, "https://idp.example", "sid-2", "sub-1", "shop", "api"),
				logIn(reference, "https://idp.example", "sid-3", "sub-2", "shop"),
				logIn(reference, "https://other.example", "sid-1", "sub-1", "shop"));
		OidcLogoutToken token = OidcLogoutToken.withTokenValue("token")
			.issuer(issuer)
			.audience(List.of(audience))
			.issuedAt(Instant.now())
			.jti("id")
			.events(Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of()))
			.claims((claims) -> {
				claims.compute("sid", (name, absent) -> sid);
				claims.compute("sub", (name, absent) -> sub);
			})
			.build();
		assertThat(bean(1, OidcSessionRegistry.class).removeSessionInformation(token)).isEmpty();
		SessionRepository<?> sessions = bean(0, ReplicatedSessionRepository.class);
		assertThat(reference.removeSessionInformation(token)).map(OidcSessionInformation::getSessionId)
			.containsExactlyInAnyOrderElementsOf(ids.stream().filter((id) -> sessions.findById(id) == null).toList());
	}

	/**
	 * Log in with another claim as the user name, and continue in a copy that has lost a
	 * race for a new ID.
	 */
	private static String logIn(OidcSessionRegistry reference, String issuer, String sid, String sub,
			String... audience) {
		OidcSessionInformation information = new OidcSessionInformation("none", Map.of(),
				new DefaultOidcUser(List.of(),
						OidcIdToken.withTokenValue("token")
							.issuer(issuer)
							.subject(sub)
							.audience(List.of(audience))
							.claim("sid", sid)
							.claim("email", "ann@example.com")
							.build(),
						"email"));
		ReplicatedSessionRepository sessions = bean(0, ReplicatedSessionRepository.class);
		SessionRequest request = new SessionRequest();
		ReplicatedSession session = request.resolve(sessions::createSession);
		request.resolve(() -> {
			bean(0, OidcSessionRegistry.class).saveSessionInformation(information.withSessionId(session.getId()));
			return null;
		});
		sessions.save(session);
		ReplicatedSession loser = sessions.findById(session.getId());
		String taken = sessions.findById(session.getId()).changeSessionId();
		loser.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ann");
		String id = loser.changeSessionId();
		sessions.deleteById(taken);
		reference.saveSessionInformation(information.withSessionId(id));
		return id;
	}

	@Test
	void oneTimeTokenIsAcceptedOnceAtAnyInstanceUntilItExpires() {
		OneTimeTokenService issuer = bean(0, OneTimeTokenService.class);
		ReactiveOneTimeTokenService other = new ReactiveSharedOneTimeTokens(bean(1, VrOperations.class));
		OneTimeTokenAuthenticationToken login = loginWith(issuer.generate(new GenerateOneTimeTokenRequest("ann")));
		assertThat(other.consume(login).block().getUsername()).isEqualTo("ann");
		assertThat(issuer.consume(login)).isNull();
		login = loginWith(other.generate(new GenerateOneTimeTokenRequest("ann", Duration.ofSeconds(30))).block());
		cluster.clock().advance(Duration.ofSeconds(31));
		assertThat(issuer.consume(login)).isNull();
	}

	private static OneTimeTokenAuthenticationToken loginWith(OneTimeToken token) {
		return new OneTimeTokenAuthenticationToken(token.getTokenValue());
	}

	@Test
	void oneWarningNamesTheStoresInMemoryThatAreUsed(CapturedOutput output) {
		try (EmbeddedVrCluster local = EmbeddedVrCluster.of(LocalStores.class).size(2).build()) {
			local.start();
		}
		assertThat(output.getAll()
			.lines()
			.filter((line) -> line.startsWith("- "))
			.map((line) -> line.split(":")[0])
			.distinct()).containsExactly("- OneTimeTokenService", "- UserCredentialRepository",
					"- PublicKeyCredentialUserEntityRepository", "- OAuth2AuthorizationService",
					"- OAuth2AuthorizationConsentService");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class LocalStores {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http
				.oneTimeTokenLogin((login) -> login
					.tokenGenerationSuccessHandler((request, response, token) -> response.setStatus(204)))
				.webAuthn((passkeys) -> passkeys.rpId("localhost").rpName("shop").allowedOrigins("http://localhost"))
				.oauth2AuthorizationServer(Customizer.withDefaults())
				.build();
		}

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager();
		}

		@Bean
		RegisteredClientRepository clients() {
			return mock(RegisteredClientRepository.class);
		}

		@Bean
		AuthorizationServerSettings settings() {
			return AuthorizationServerSettings.builder().build();
		}

		@Bean
		OneTimeTokenService used() {
			return new InMemoryOneTimeTokenService();
		}

		@Bean
		OidcSessionRegistry unused() {
			return new InMemoryOidcSessionRegistry();
		}

	}

}
