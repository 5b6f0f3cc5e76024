package dev.viewstamped.internal.feature.login;

import java.util.List;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.ProviderLogin;
import dev.viewstamped.internal.feature.session.SessionRequest;
import dev.viewstamped.session.ReplicatedSession;
import org.jspecify.annotations.Nullable;

import org.springframework.security.oauth2.client.oidc.authentication.logout.OidcLogoutToken;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionInformation;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionRegistry;
import org.springframework.util.Assert;

/**
 * OIDC session registry that deletes the sessions of a back-channel logout itself and
 * returns none, because Spring Security's handler would post a cookie that Spring Session
 * does not know. A session stays linked to the provider until logout, even if its ID
 * changes.
 */
public final class SharedOidcSessions implements OidcSessionRegistry {

	private final VrOperations vr;

	public SharedOidcSessions(VrOperations vr) {
		this.vr = vr;
	}

	@Override
	public void saveSessionInformation(OidcSessionInformation information) {
		ReplicatedSession session = SessionRequest.current().own(information.getSessionId());
		Assert.state(session != null, "Only the request that logs in can link its session to the provider");
		session.setAttribute(ProviderLogin.ATTRIBUTE, ProviderTags.of(information.getPrincipal()));
	}

	@Override
	public @Nullable OidcSessionInformation removeSessionInformation(String sessionId) {
		return null;
	}

	@Override
	public Iterable<OidcSessionInformation> removeSessionInformation(OidcLogoutToken token) {
		boolean more = true;
		while (more) {
			more = Boolean.TRUE.equals(SessionRequest.execute(this.vr, ProviderTags.logoutOf(token)));
		}
		return List.of();
	}

}
