package dev.viewstamped.sample.config.security;

import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.security.core.token.Sha512DigestUtils;
import org.springframework.security.crypto.password.PasswordEncoder;

/**
 * Remembers a digest of the password that matched each hash. HTTP Basic sends the
 * password with every request, and verifying a hash is slow by design. A wrong password
 * still takes the full time. The cache has at most one entry for each user.
 */
class CachingPasswordEncoder implements PasswordEncoder {

	private final Map<String, byte[]> verified = new ConcurrentHashMap<>();

	private final PasswordEncoder delegate;

	CachingPasswordEncoder(PasswordEncoder delegate) {
		this.delegate = delegate;
	}

	@Override
	public @Nullable String encode(@Nullable CharSequence password) {
		return this.delegate.encode(password);
	}

	@Override
	public boolean matches(@Nullable CharSequence password, @Nullable String hash) {
		if (password == null || hash == null) {
			return false;
		}
		byte[] digest = Sha512DigestUtils.sha(hash + password);
		if (MessageDigest.isEqual(digest, this.verified.get(hash))) {
			return true;
		}
		boolean matches = this.delegate.matches(password, hash);
		if (matches) {
			this.verified.put(hash, digest);
		}
		return matches;
	}

}
