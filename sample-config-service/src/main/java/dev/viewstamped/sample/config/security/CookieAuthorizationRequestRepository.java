package dev.viewstamped.sample.config.security;

import java.text.ParseException;
import java.time.Duration;
import java.util.List;

import com.nimbusds.jwt.JWTClaimsSet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.security.oauth2.client.web.AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;

/**
 * Keeps an OpenID Connect sign-in that is in progress in a cookie, because the provider
 * may send the browser back to another replica.
 */
class CookieAuthorizationRequestRepository implements AuthorizationRequestRepository<OAuth2AuthorizationRequest> {

	private static final String COOKIE = "config-sign-in";

	private static final Duration TIMEOUT = Duration.ofMinutes(15);

	private final EncryptedCookies cookies;

	CookieAuthorizationRequestRepository(EncryptedCookies cookies) {
		this.cookies = cookies;
	}

	@Override
	public void saveAuthorizationRequest(OAuth2AuthorizationRequest authorization, HttpServletRequest request,
			HttpServletResponse response) {
		JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder().claim("uri", authorization.getAuthorizationUri())
			.claim("client", authorization.getClientId())
			.claim("redirect", authorization.getRedirectUri())
			.claim("scopes", List.copyOf(authorization.getScopes()))
			.claim("state", authorization.getState())
			.claim("attributes", authorization.getAttributes())
			.claim("target", SignInFlow.target(request));
		this.cookies.write(COOKIE, claims, TIMEOUT, request, response);
	}

	@Override
	public @Nullable OAuth2AuthorizationRequest loadAuthorizationRequest(HttpServletRequest request) {
		JWTClaimsSet claims = this.cookies.read(COOKIE, request).orElse(null);
		if (claims == null || !claims.getClaim("state").equals(request.getParameter("state"))) {
			return null;
		}
		try {
			SignInFlow.setTarget(request, claims.getStringClaim("target"));
			return OAuth2AuthorizationRequest.authorizationCode()
				.authorizationUri(claims.getStringClaim("uri"))
				.clientId(claims.getStringClaim("client"))
				.redirectUri(claims.getStringClaim("redirect"))
				.scope(claims.getStringArrayClaim("scopes"))
				.state(claims.getStringClaim("state"))
				.attributes(claims.getJSONObjectClaim("attributes"))
				.build();
		}
		catch (ParseException ex) {
			throw new IllegalStateException("The cookie " + COOKIE + " has an unknown format", ex);
		}
	}

	@Override
	public @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(HttpServletRequest request,
			HttpServletResponse response) {
		OAuth2AuthorizationRequest authorization = loadAuthorizationRequest(request);
		if (authorization != null) {
			this.cookies.delete(COOKIE, request, response);
		}
		return authorization;
	}

}
