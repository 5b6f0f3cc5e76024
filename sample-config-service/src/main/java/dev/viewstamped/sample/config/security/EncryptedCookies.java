package dev.viewstamped.sample.config.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.Optional;
import java.util.function.Supplier;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import com.nimbusds.jwt.EncryptedJWT;
import com.nimbusds.jwt.JWTClaimsSet;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.WebUtils;

/**
 * Keeps claims in the browser as an encrypted JWT, which every replica with the same
 * secret can read and nobody else can read or forge.
 */
class EncryptedCookies {

	/** Browsers silently drop a cookie of more than 4,096 bytes. */
	private static final int MAX_LENGTH = 4000;

	private static final int KEY_ITERATIONS = 100_000;

	private static final Log logger = LogFactory.getLog(EncryptedCookies.class);

	private final Supplier<byte[]> key;

	private final Clock clock;

	EncryptedCookies(String secret, Clock clock) {
		this.key = SingletonSupplier.of(() -> deriveKey(secret))::obtain;
		this.clock = clock;
	}

	private static byte[] deriveKey(String secret) {
		try {
			byte[] salt = "config-service cookies".getBytes(StandardCharsets.UTF_8);
			return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
				.generateSecret(new PBEKeySpec(secret.toCharArray(), salt, KEY_ITERATIONS, 256))
				.getEncoded();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Failed to derive the key for cookies", ex);
		}
	}

	/**
	 * Set a cookie.
	 * @throws AuthenticationServiceException if the claims do not fit into a cookie
	 */
	void write(String name, JWTClaimsSet.Builder claims, Duration lifetime, HttpServletRequest request,
			HttpServletResponse response) {
		claims.audience(name).expirationTime(Date.from(this.clock.instant().plus(lifetime)));
		EncryptedJWT jwt = new EncryptedJWT(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM), claims.build());
		try {
			jwt.encrypt(new DirectEncrypter(this.key.get()));
		}
		catch (JOSEException ex) {
			throw new IllegalStateException("Failed to encrypt the cookie " + name, ex);
		}
		String value = jwt.serialize();
		if (value.length() > MAX_LENGTH) {
			throw new AuthenticationServiceException(
					"The cookie %s would have %d bytes, but at most %d fit. Assign fewer roles".formatted(name,
							value.length(), MAX_LENGTH));
		}
		set(name, value, lifetime, request, response);
	}

	/**
	 * Return the claims of a cookie, unless it is missing, expired or not authentic.
	 */
	Optional<JWTClaimsSet> read(String name, HttpServletRequest request) {
		Cookie cookie = WebUtils.getCookie(request, fullName(name, request));
		if (cookie == null) {
			return Optional.empty();
		}
		try {
			EncryptedJWT jwt = EncryptedJWT.parse(cookie.getValue());
			jwt.decrypt(new DirectDecrypter(this.key.get()));
			return Optional.of(jwt.getJWTClaimsSet())
				.filter((claims) -> claims.getAudience().contains(name)
						&& claims.getExpirationTime().toInstant().isAfter(this.clock.instant()));
		}
		catch (ParseException | JOSEException | RuntimeException ex) {
			logger.debug("Ignoring the cookie " + name + ", which is damaged or was encrypted with another secret", ex);
			return Optional.empty();
		}
	}

	boolean isPresent(String name, HttpServletRequest request) {
		return WebUtils.getCookie(request, fullName(name, request)) != null;
	}

	void delete(String name, HttpServletRequest request, HttpServletResponse response) {
		set(name, "", Duration.ZERO, request, response);
	}

	private static void set(String name, String value, Duration lifetime, HttpServletRequest request,
			HttpServletResponse response) {
		response.addHeader(HttpHeaders.SET_COOKIE,
				ResponseCookie.from(fullName(name, request), value)
					.path("/")
					.maxAge(lifetime)
					.httpOnly(true)
					.secure(request.isSecure())
					.sameSite("Lax")
					.build()
					.toString());
	}

	/**
	 * With the prefix, neither another subdomain nor a plain HTTP response can set the
	 * cookie.
	 */
	private static String fullName(String name, HttpServletRequest request) {
		return request.isSecure() ? "__Host-" + name : name;
	}

}
