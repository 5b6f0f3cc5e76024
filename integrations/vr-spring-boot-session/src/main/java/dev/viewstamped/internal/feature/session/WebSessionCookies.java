package dev.viewstamped.internal.feature.session;

import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.DefaultWebSessionManager;

/**
 * Finds the session of a WebFlux request, and maintains its cookie. It extends the
 * default manager because Spring Security requires that type, but differs in two ways. It
 * sets the cookie only to an ID that has been saved. And it does not expire a cookie with
 * an unknown ID, because a concurrent login may just have given the browser a new cookie,
 * which would be deleted.
 */
public final class WebSessionCookies extends DefaultWebSessionManager {

	@Override
	public Mono<WebSession> getSession(ServerWebExchange exchange) {
		return Mono.defer(() -> {
			WebSessionRequest request = WebSessionRequest.of(exchange);
			List<String> ids = getSessionIdResolver().resolveSessionIds(exchange);
			return request.around(Flux.fromIterable(ids).concatMap(getSessionStore()::retrieveSession).next())
				.switchIfEmpty(Mono.defer(getSessionStore()::createWebSession))
				.doOnNext((session) -> {
					request.setSession(session);
					exchange.getResponse()
						.beforeCommit(() -> request.save().doOnTerminate(() -> updateCookie(exchange, session, ids)));
				});
		});
	}

	private void updateCookie(ServerWebExchange exchange, WebSession session, List<String> sentIds) {
		if (session.isExpired()) {
			if (!sentIds.isEmpty()) {
				getSessionIdResolver().expireSession(exchange);
			}
		}
		else if (session.isStarted() && sentIds.indexOf(session.getId()) != 0
				&& WebSessionRequest.of(exchange).hasSaved(session.getId())) {
			getSessionIdResolver().setSessionId(exchange, session.getId());
		}
	}

}
