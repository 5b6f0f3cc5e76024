package dev.viewstamped.internal.feature.login;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.Digests;
import dev.viewstamped.internal.feature.session.LoginCommands.ConsumeOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.IssueOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.IssuedToken;
import dev.viewstamped.internal.feature.session.SessionRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.security.authentication.ott.DefaultOneTimeToken;
import org.springframework.security.authentication.ott.GenerateOneTimeTokenRequest;
import org.springframework.security.authentication.ott.OneTimeToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.OneTimeTokenService;

/**
 * Issues one-time tokens that every instance accepts. Only their hashes reach the group.
 */
public final class SharedOneTimeTokens implements OneTimeTokenService {

	private final VrOperations vr;

	public SharedOneTimeTokens(VrOperations vr) {
		this.vr = vr;
	}

	@Override
	public OneTimeToken generate(GenerateOneTimeTokenRequest request) {
		String value = UUID.randomUUID().toString();
		return tokenOf(value, Objects.requireNonNull(SessionRequest.execute(this.vr, issue(value, request))));
	}

	@Override
	public @Nullable OneTimeToken consume(OneTimeTokenAuthenticationToken login) {
		IssuedToken issued = SessionRequest.execute(this.vr, new ConsumeOneTimeToken(Digests.of(valueOf(login))));
		return (issued != null) ? tokenOf(valueOf(login), issued) : null;
	}

	static IssueOneTimeToken issue(String value, GenerateOneTimeTokenRequest request) {
		return new IssueOneTimeToken(Digests.of(value), request.getUsername(), request.getExpiresIn().toMillis());
	}

	static String valueOf(OneTimeTokenAuthenticationToken login) {
		return String.valueOf(login.getTokenValue());
	}

	static OneTimeToken tokenOf(String value, IssuedToken issued) {
		return new DefaultOneTimeToken(value, issued.user(), Instant.ofEpochMilli(issued.expiryMillis()));
	}

}
