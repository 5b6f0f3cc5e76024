package dev.viewstamped.internal.feature.login;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.session.SessionRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.InMemoryOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;

/** Stores users' OAuth2 tokens in the group, and tokens without a user locally. */
public final class SharedAuthorizedClients implements OAuth2AuthorizedClientService {

	private final VrOperations vr;

	private final ClientRegistrationRepository registrations;

	private final OAuth2AuthorizedClientService local;

	public SharedAuthorizedClients(VrOperations vr, ClientRegistrationRepository registrations) {
		this.vr = vr;
		this.registrations = registrations;
		this.local = new InMemoryOAuth2AuthorizedClientService(registrations);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T extends OAuth2AuthorizedClient> @Nullable T loadAuthorizedClient(String registrationId, String user) {
		ClientRegistration registration = this.registrations.findByRegistrationId(registrationId);
		if (registration == null || StoredTokens.isLocal(registration)) {
			return this.local.loadAuthorizedClient(registrationId, user);
		}
		byte[] packed = SessionRequest.current()
			.send(() -> this.vr.query(StoredTokens.find(registration, user), ReadOptions.lease()));
		return (packed != null) ? (T) StoredTokens.read(registration, packed) : null;
	}

	@Override
	public void saveAuthorizedClient(OAuth2AuthorizedClient client, Authentication principal) {
		if (StoredTokens.isLocal(client.getClientRegistration())) {
			this.local.saveAuthorizedClient(client, principal);
		}
		else {
			SessionRequest.execute(this.vr, StoredTokens.save(client, principal.getName()));
		}
	}

	@Override
	public void removeAuthorizedClient(String registrationId, String user) {
		ClientRegistration registration = this.registrations.findByRegistrationId(registrationId);
		if (registration == null || StoredTokens.isLocal(registration)) {
			this.local.removeAuthorizedClient(registrationId, user);
		}
		else {
			SessionRequest.execute(this.vr, StoredTokens.remove(registration, user));
		}
	}

}
