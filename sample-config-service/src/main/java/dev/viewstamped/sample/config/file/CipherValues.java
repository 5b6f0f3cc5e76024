package dev.viewstamped.sample.config.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.web.ApiException;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.http.HttpStatus;
import org.springframework.security.crypto.encrypt.AesCbcBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.stereotype.Component;

/**
 * Reads and writes the values in files that start with <code>{cipher}</code>: those of
 * the Config Server, and the exported secrets of this service.
 */
@Component
@EnableConfigurationProperties(ImportProperties.class)
class CipherValues {

	private static final String CIPHER = "{cipher}";

	/** Precedes a plain value that would otherwise be mistaken for a ciphertext. */
	private static final String PLAIN = "{plain}";

	private static final Pattern NEEDS_ESCAPE = Pattern.compile("(?:\\{plain})*+\\{cipher}");

	private static final Pattern EXPORTED = Pattern.compile("\\{cipher}\\{vr:(.+)}([A-Za-z0-9+/=]+)");

	/**
	 * The Config Server ignores options such as <code>{key:a}</code> for a symmetric key.
	 */
	private static final Pattern LEGACY = Pattern.compile("\\{cipher}(?:\\{[^{}]*+})*+(\\p{XDigit}{64,})");

	private static final int LEGACY_ITERATIONS = 1024;

	private static final int LEGACY_KEY_BITS = 256;

	private final Secrets secrets;

	private final @Nullable BytesEncryptor legacy;

	CipherValues(Secrets secrets, ImportProperties properties) throws GeneralSecurityException {
		this.secrets = secrets;
		String key = properties.legacyKey();
		this.legacy = (key != null && !key.isEmpty()) ? legacyEncryptor(key, properties.legacySalt()) : null;
	}

	private static BytesEncryptor legacyEncryptor(String password, String salt) throws GeneralSecurityException {
		byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA1")
			.generateSecret(new PBEKeySpec(password.toCharArray(), HexFormat.of().parseHex(salt), LEGACY_ITERATIONS,
					LEGACY_KEY_BITS))
			.getEncoded();
		return AesCbcBytesEncryptor.withSecretKey(new SecretKeySpec(key, "AES")).build();
	}

	/**
	 * Return the text that stands for a stored value in an exported file.
	 */
	static String export(Content content) {
		if (content.secret()) {
			return CIPHER + "{vr:" + content.encryptionKey() + "}" + content.text();
		}
		return NEEDS_ESCAPE.matcher(content.text()).lookingAt() ? PLAIN + content.text() : content.text();
	}

	static boolean isExportedSecret(Property property) {
		return property.value().startsWith(CIPHER + "{vr:");
	}

	static boolean isLegacySecret(Property property) {
		return property.value().startsWith(CIPHER) && !isExportedSecret(property);
	}

	static String plainValue(Property property) {
		String value = property.value();
		return (value.startsWith(PLAIN) && NEEDS_ESCAPE.matcher(value).lookingAt()) ? value.substring(PLAIN.length())
				: value;
	}

	/**
	 * Return an exported secret as it was stored.
	 * @throws ApiException if it is not a secret of the given entry
	 */
	Content exportedSecret(EntryId entry, Property property) {
		Matcher exported = EXPORTED.matcher(property.value());
		if (exported.matches()) {
			Content content = new Content(exported.group(2), exported.group(1));
			if (this.secrets.canReveal(entry, content)) {
				return content;
			}
		}
		throw refuse(entry, property, "was exported from another entry, was changed, or needs a key that is not in "
				+ "config.secrets.keys. Configure the key, or replace the ciphertext with the value and name the key in the parameter 'secret'");
	}

	/**
	 * Decrypt a value of the Config Server.
	 * @throws ApiException if that is not possible
	 */
	String legacySecret(EntryId entry, Property property) {
		Matcher ciphertext = LEGACY.matcher(property.value().strip());
		if (!ciphertext.matches()) {
			throw refuse(entry, property,
					"was not encrypted with a symmetric encrypt.key. Decrypt it with the Config Server's "
							+ "/decrypt and name the key in the parameter 'secret'. If it is not a secret, put {plain} before {cipher}");
		}
		if (this.legacy == null) {
			throw refuse(entry, property,
					"is encrypted. Set config.import.legacy-key to the Config Server's encrypt.key");
		}
		try {
			// The cipher is not authenticated, so a wrong key may only show as malformed
			// text
			byte[] plain = this.legacy.decrypt(HexFormat.of().parseHex(ciphertext.group(1)));
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(plain)).toString();
		}
		catch (IllegalArgumentException | IllegalStateException | CharacterCodingException ex) {
			throw refuse(entry, property,
					"cannot be decrypted. Set config.import.legacy-key and config.import.legacy-salt "
							+ "to the encrypt.key and encrypt.salt that encrypted it");
		}
	}

	private static ApiException refuse(EntryId entry, Property property, String problem) {
		return property.position()
			.refuse(HttpStatus.UNPROCESSABLE_CONTENT, "the value of '" + entry.key() + "' " + problem);
	}

}
