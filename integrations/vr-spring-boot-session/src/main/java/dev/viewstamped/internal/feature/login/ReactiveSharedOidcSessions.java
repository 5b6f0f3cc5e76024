package dev.viewstamped.internal.feature.login;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.ProviderLogin;
import dev.viewstamped.internal.feature.session.WebSessionRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.security.oauth2.client.oidc.authentication.logout.OidcLogoutToken;
import org.springframework.security.oauth2.client.oidc.server.session.ReactiveOidcSessionRegistry;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionInformation;
import org.springframework.util.Assert;
import org.springframework.web.server.WebSession;

/** The counterpart of {@link SharedOidcSessions} for WebFlux. */
public final class ReactiveSharedOidcSessions implements ReactiveOidcSessionRegistry {

	private final VrOperations vr;

	public ReactiveSharedOidcSessions(VrOperations vr) {
		this.vr = vr;
	}

	@Override
	public Mono<Void> saveSessionInformation(OidcSessionInformation information) {
		return WebSessionRequest.with((request) -> Mono.fromRunnable(() -> {
			WebSession session = request.own(information.getSessionId());
			Assert.state(session != null, "Only the request that logs in can link its session to the provider");
			session.getAttributes().put(ProviderLogin.ATTRIBUTE, ProviderTags.of(information.getPrincipal()));
		}));
	}

	@Override
	public Mono<OidcSessionInformation> removeSessionInformation(String sessionId) {
		return Mono.empty();
	}

	@Override
	public Flux<OidcSessionInformation> removeSessionInformation(OidcLogoutToken token) {
		return WebSessionRequest.execute(this.vr, ProviderTags.logoutOf(token))
			.flatMapMany((more) -> more ? removeSessionInformation(token) : Flux.empty());
	}

}
