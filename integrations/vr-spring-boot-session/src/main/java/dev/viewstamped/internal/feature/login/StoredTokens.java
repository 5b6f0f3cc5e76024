package dev.viewstamped.internal.feature.login;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.feature.session.Digests;
import dev.viewstamped.internal.feature.session.LoginCommands.FindTokens;
import dev.viewstamped.internal.feature.session.LoginCommands.SaveTokens;
import dev.viewstamped.internal.feature.session.PackedAttribute;
import dev.viewstamped.internal.spi.json.LibraryJson;
import org.jspecify.annotations.Nullable;

import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AccessToken.TokenType;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;

/**
 * What the group stores of an authorized client: its tokens, without the registration and
 * its secret.
 */
record StoredTokens(String principal, String type, String accessToken, @Nullable Instant issuedAt,
		@Nullable Instant expiresAt, Set<String> scopes, @Nullable String refreshToken,
		@Nullable Instant refreshIssuedAt, @Nullable Instant refreshExpiresAt) {

	/** The grants with which each instance can get a token without the user. */
	private static final Set<AuthorizationGrantType> LOCAL_GRANTS = Set.of(AuthorizationGrantType.CLIENT_CREDENTIALS,
			AuthorizationGrantType.JWT_BEARER, AuthorizationGrantType.TOKEN_EXCHANGE);

	private static final LibraryJson<StoredTokens> CODEC = new LibraryJson<>(StoredTokens.class);

	static boolean isLocal(ClientRegistration registration) {
		return LOCAL_GRANTS.contains(registration.getAuthorizationGrantType());
	}

	/**
	 * Return the key of an OAuth2 client. The registration ID alone is not enough,
	 * because another application or release may use it for a different client.
	 */
	private static UUID clientOf(ClientRegistration registration) {
		return Digests.of(registration.getRegistrationId(), registration.getProviderDetails().getTokenUri(),
				registration.getClientId());
	}

	static FindTokens find(ClientRegistration registration, String user) {
		return new FindTokens(user, clientOf(registration));
	}

	static SaveTokens remove(ClientRegistration registration, String user) {
		return new SaveTokens(user, clientOf(registration), null);
	}

	static SaveTokens save(OAuth2AuthorizedClient client, String user) {
		OAuth2AccessToken access = client.getAccessToken();
		OAuth2RefreshToken refresh = client.getRefreshToken();
		StoredTokens tokens = new StoredTokens(client.getPrincipalName(), access.getTokenType().getValue(),
				access.getTokenValue(), access.getIssuedAt(), access.getExpiresAt(),
				new LinkedHashSet<>(access.getScopes()), (refresh != null) ? refresh.getTokenValue() : null,
				(refresh != null) ? refresh.getIssuedAt() : null, (refresh != null) ? refresh.getExpiresAt() : null);
		return new SaveTokens(user, clientOf(client.getClientRegistration()),
				PackedAttribute.pack(CODEC.encode(tokens)));
	}

	static OAuth2AuthorizedClient read(ClientRegistration registration, byte[] packed) {
		StoredTokens tokens = CODEC.decode(PackedAttribute.unpack(packed));
		return new OAuth2AuthorizedClient(registration, tokens.principal,
				new OAuth2AccessToken(
						TokenType.BEARER.getValue().equals(tokens.type) ? TokenType.BEARER : new TokenType(tokens.type),
						tokens.accessToken, tokens.issuedAt, tokens.expiresAt, tokens.scopes),
				(tokens.refreshToken != null)
						? new OAuth2RefreshToken(tokens.refreshToken, tokens.refreshIssuedAt, tokens.refreshExpiresAt)
						: null);
	}

	@Override
	public String toString() {
		return "the tokens of a user";
	}

}
