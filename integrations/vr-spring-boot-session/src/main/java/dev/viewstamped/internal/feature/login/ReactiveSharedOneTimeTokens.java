package dev.viewstamped.internal.feature.login;

import java.util.UUID;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.Digests;
import dev.viewstamped.internal.feature.session.LoginCommands.ConsumeOneTimeToken;
import dev.viewstamped.internal.feature.session.WebSessionRequest;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.security.authentication.ott.GenerateOneTimeTokenRequest;
import org.springframework.security.authentication.ott.OneTimeToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.reactive.ReactiveOneTimeTokenService;

/** The counterpart of {@link SharedOneTimeTokens} for WebFlux. */
public final class ReactiveSharedOneTimeTokens implements ReactiveOneTimeTokenService {

	private final VrOperations vr;

	public ReactiveSharedOneTimeTokens(VrOperations vr) {
		this.vr = vr;
	}

	@Override
	public Mono<OneTimeToken> generate(GenerateOneTimeTokenRequest request) {
		// Generate the token on another thread, because SecureRandom may block
		return Mono.fromSupplier(() -> UUID.randomUUID().toString())
			.subscribeOn(Schedulers.boundedElastic())
			.flatMap((value) -> WebSessionRequest.execute(this.vr, SharedOneTimeTokens.issue(value, request))
				.map((issued) -> SharedOneTimeTokens.tokenOf(value, issued)));
	}

	@Override
	public Mono<OneTimeToken> consume(OneTimeTokenAuthenticationToken login) {
		String value = SharedOneTimeTokens.valueOf(login);
		return WebSessionRequest.execute(this.vr, new ConsumeOneTimeToken(Digests.of(value)))
			.map((issued) -> SharedOneTimeTokens.tokenOf(value, issued));
	}

}
