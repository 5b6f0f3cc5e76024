package dev.viewstamped.internal.feature.login;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.WebSessionRequest;
import reactor.core.publisher.Mono;

import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.InMemoryReactiveOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;

/** The counterpart of {@link SharedAuthorizedClients} for WebFlux. */
public final class ReactiveSharedAuthorizedClients implements ReactiveOAuth2AuthorizedClientService {

	private final VrOperations vr;

	private final ReactiveClientRegistrationRepository registrations;

	private final ReactiveOAuth2AuthorizedClientService local;

	public ReactiveSharedAuthorizedClients(VrOperations vr, ReactiveClientRegistrationRepository registrations) {
		this.vr = vr;
		this.registrations = registrations;
		this.local = new InMemoryReactiveOAuth2AuthorizedClientService(registrations);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T extends OAuth2AuthorizedClient> Mono<T> loadAuthorizedClient(String registrationId, String user) {
		return this.registrations.findByRegistrationId(registrationId)
			.flatMap((registration) -> StoredTokens.isLocal(registration)
					? this.local.<T>loadAuthorizedClient(registrationId, user)
					: WebSessionRequest.query(this.vr, StoredTokens.find(registration, user))
						.map((packed) -> (T) StoredTokens.read(registration, packed)));
	}

	@Override
	public Mono<Void> saveAuthorizedClient(OAuth2AuthorizedClient client, Authentication principal) {
		return StoredTokens.isLocal(client.getClientRegistration()) ? this.local.saveAuthorizedClient(client, principal)
				: WebSessionRequest.execute(this.vr, StoredTokens.save(client, principal.getName()));
	}

	@Override
	public Mono<Void> removeAuthorizedClient(String registrationId, String user) {
		return this.registrations.findByRegistrationId(registrationId)
			.flatMap((registration) -> StoredTokens.isLocal(registration)
					? this.local.removeAuthorizedClient(registrationId, user)
					: WebSessionRequest.execute(this.vr, StoredTokens.remove(registration, user)));
	}

}
