package dev.viewstamped.sample.config.secret;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;

/**
 * Encrypts secrets on the replica that receives the request, before they become part of a
 * command, and decrypts them for a response. The group only ever sees ciphertexts.
 */
@Component
@EnableConfigurationProperties(SecretProperties.class)
public class Secrets {

	/** The keys by ID, with the active key first. */
	private final Map<String, EncryptionKey> keys = new LinkedHashMap<>();

	Secrets(SecretProperties properties) {
		Map<String, String> configured = properties.keys();
		String active = properties.activeKey();
		if ((active != null) ? !configured.containsKey(active) : configured.size() > 1) {
			throw new InvalidConfigurationPropertyValueException("config.secrets.active-key", active,
					"Set it to the ID of the key that encrypts new secrets. config.secrets.keys has the IDs "
							+ configured.keySet());
		}
		Stream.concat(Stream.ofNullable(active), configured.keySet().stream())
			.forEach((id) -> this.keys.computeIfAbsent(id,
					(same) -> new EncryptionKey(id, configured.getOrDefault(id, ""))));
	}

	/**
	 * Return the ID of the key that encrypts new secrets.
	 * @return the ID, or {@code null} if no key is configured
	 */
	public @Nullable String activeKey() {
		return this.keys.keySet().stream().findFirst().orElse(null);
	}

	/**
	 * Run a write that may contain secrets. With the same idempotency key, it produces
	 * the same ciphertexts on every replica, so the group recognizes a retry as a replay.
	 * If the first attempt used another key because of a rotation, the other keys are
	 * tried. That cannot write anything, since the idempotency key is already in use.
	 * @param idempotencyKey the request's idempotency key, if any
	 * @param write builds and sends the command
	 */
	public <R> R encrypting(@Nullable String idempotencyKey, Function<Encryptor, R> write) {
		if (this.keys.isEmpty()) {
			return write.apply((entry, value) -> {
				throw noKey();
			});
		}
		// With another user's seed, comparing exported ciphertexts would confirm a guess
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		String seed = (idempotencyKey != null) ? ((user != null) ? user.getName() : "") + "\n" + idempotencyKey
				: UUID.randomUUID().toString();
		Iterator<EncryptionKey> candidates = this.keys.values().iterator();
		while (true) {
			EncryptionKey key = candidates.next();
			try {
				return write.apply((entry, value) -> key.encrypt(entry, value, seed));
			}
			catch (CommandFailedException ex) {
				if (!(ex.getCause() instanceof IdempotencyKeyReusedException) || !candidates.hasNext()) {
					throw ex;
				}
			}
		}
	}

	static ApiException noKey() {
		return ApiException.of(HttpStatus.UNPROCESSABLE_CONTENT,
				"A secret cannot be stored, because no encryption key is configured. Generate one with "
						+ "'openssl rand -base64 32', and set it as config.secrets.keys.<id> on every replica");
	}

	/**
	 * Return the plain value of an entry or of one of its versions. The caller must have
	 * checked the user's permission.
	 * @throws ApiException if this replica cannot decrypt the value
	 */
	public String reveal(EntryId entry, Content content) {
		if (!content.secret()) {
			return content.text();
		}
		EncryptionKey key = this.keys.get(content.encryptionKey());
		return Optional.ofNullable(key)
			.flatMap((known) -> known.decrypt(entry, content.text()))
			.orElseThrow(() -> ApiException.of(HttpStatus.INTERNAL_SERVER_ERROR,
					"The secret '%s' cannot be decrypted, because config.secrets.keys.%s %s. %s".formatted(entry.path(),
							content.encryptionKey(), (key != null) ? "is not the key that encrypted it" : "is not set",
							"Configure the original key on every replica, or store the secret again")));
	}

	/**
	 * Return whether a ciphertext from outside is a secret of the given entry that this
	 * replica can decrypt.
	 */
	public boolean canReveal(EntryId entry, Content content) {
		EncryptionKey key = this.keys.get(content.encryptionKey());
		return key != null && EncryptionKey.isWellFormed(content.text())
				&& key.decrypt(entry, content.text()).isPresent();
	}

	/**
	 * Encrypts the secrets of one request.
	 */
	@FunctionalInterface
	public interface Encryptor {

		Content encrypt(EntryId entry, String value);

	}

}
