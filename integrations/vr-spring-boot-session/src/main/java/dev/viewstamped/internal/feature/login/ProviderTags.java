package dev.viewstamped.internal.feature.login;

import java.net.URL;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.session.Digests;
import dev.viewstamped.internal.feature.session.LoginCommands.DeleteProviderSessions;
import dev.viewstamped.internal.feature.session.ProviderLogin;
import org.jspecify.annotations.Nullable;

import org.springframework.security.oauth2.client.oidc.authentication.logout.LogoutTokenClaimNames;
import org.springframework.security.oauth2.client.oidc.authentication.logout.OidcLogoutToken;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;

/**
 * Computes the tags that match an OIDC logout token to logins. A tag is a digest of the
 * issuer, one audience, and either the provider's session ID or the subject.
 */
final class ProviderTags {

	private ProviderTags() {
	}

	static ProviderLogin of(OidcUser user) {
		return new ProviderLogin(Stream
			.concat(tags(user.getIssuer(), user.getAudience(), LogoutTokenClaimNames.SID,
					user.getClaimAsString(LogoutTokenClaimNames.SID)),
					tags(user.getIssuer(), user.getAudience(), LogoutTokenClaimNames.SUB, user.getSubject()))
			.toList());
	}

	static DeleteProviderSessions logoutOf(OidcLogoutToken token) {
		boolean bySession = token.getSessionId() != null;
		return new DeleteProviderSessions(tags(token.getIssuer(), token.getAudience(),
				bySession ? LogoutTokenClaimNames.SID : LogoutTokenClaimNames.SUB,
				bySession ? token.getSessionId() : token.getSubject())
			.toList());
	}

	private static Stream<UUID> tags(@Nullable URL issuer, @Nullable List<String> audiences, String claim,
			@Nullable String value) {
		return (issuer == null || audiences == null || value == null) ? Stream.empty()
				: audiences.stream()
					.distinct()
					.map((audience) -> Digests.of(issuer.toString(), audience, claim, value));
	}

}
