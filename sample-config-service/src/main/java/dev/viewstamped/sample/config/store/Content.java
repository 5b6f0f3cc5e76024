package dev.viewstamped.sample.config.store;

import org.jspecify.annotations.Nullable;

/**
 * A value as it is stored.
 *
 * @param text the plain value, or the ciphertext of a secret
 * @param encryptionKey the ID of the key that encrypted a secret, or {@code null} for a
 * plain value
 */
public record Content(String text, @Nullable String encryptionKey) {

	public static Content plain(String text) {
		return new Content(text, null);
	}

	public boolean secret() {
		return this.encryptionKey != null;
	}

}
