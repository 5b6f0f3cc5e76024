package dev.viewstamped.internal.feature.login;

import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the digests under which logins are stored. After a change, a logout at the
 * identity provider would miss the existing sessions.
 */
class LoginKeyTests {

	@Test
	void tagsOfALoginStayTheSame() {
		OidcIdToken token = OidcIdToken.withTokenValue("token")
			.issuer("https://login.example")
			.audience(List.of("shop"))
			.subject("ann")
			.claim("sid", "1")
			.build();
		assertThat(ProviderTags.of(new DefaultOidcUser(List.of(), token)).tags())
			.hasToString("[e2438185-d8b6-793c-82f9-31f34d44afd8, 5788f73a-29e7-35aa-89b6-31e593f2bbe0]");
	}

	@Test
	void keyOfAClientStaysTheSame() {
		ClientRegistration registration = ClientRegistration.withRegistrationId("login")
			.authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
			.tokenUri("https://login.example/token")
			.clientId("shop")
			.build();
		assertThat(StoredTokens.find(registration, "ann").client()).hasToString("069a1eb4-95c5-7831-409f-0f083a6645be");
	}

}
