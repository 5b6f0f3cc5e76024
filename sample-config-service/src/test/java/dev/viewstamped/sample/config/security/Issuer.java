package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.web.util.UriComponentsBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A minimal OpenID Connect provider that signs real tokens.
 */
final class Issuer implements AutoCloseable {

	static final String AUDIENCE = "config-service";

	private final RSAKey key = new RSAKeyGenerator(2048).keyID("key").generate();

	private final HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);

	private final Map<String, String> tokensByCode = new ConcurrentHashMap<>();

	Issuer() throws IOException, JOSEException {
		serve("/.well-known/openid-configuration",
				(form) -> Map.of("issuer", url(), "authorization_endpoint", url() + "/authorize", "token_endpoint",
						url() + "/token", "jwks_uri", url() + "/keys", "subject_types_supported", List.of("public")));
		serve("/keys", (form) -> new JWKSet(this.key).toJSONObject());
		serve("/token", (form) -> Map.of("access_token", "unused", "token_type", "Bearer", "id_token",
				Objects.requireNonNull(this.tokensByCode.remove(parameter("?" + form, "code")))));
		this.server.start();
	}

	String url() {
		return "http://localhost:" + this.server.getAddress().getPort();
	}

	JWTClaimsSet.Builder claims(String user, String... roles) {
		return new JWTClaimsSet.Builder().issuer(url())
			.audience(AUDIENCE)
			.subject("id-of-" + user)
			.issueTime(new Date())
			.expirationTime(Date.from(Instant.now().plusSeconds(600)))
			.claim("preferred_username", user)
			.claim("realm_access", Map.of("roles", List.of(roles)));
	}

	String sign(JWTClaimsSet.Builder claims) throws JOSEException {
		SignedJWT jwt = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("key").build(), claims.build());
		jwt.sign(new RSASSASigner(this.key));
		return jwt.serialize();
	}

	/**
	 * Sign a user in.
	 * @param location the URL to which the service has sent the browser
	 * @return the path and query to which the provider sends it back
	 */
	String authorize(String location, JWTClaimsSet.Builder claims) throws JOSEException {
		assertThat(location).startsWith(url() + "/authorize?");
		String code = UUID.randomUUID().toString();
		this.tokensByCode.put(code, sign(claims.claim("nonce", parameter(location, "nonce"))));
		return URI.create(parameter(location, "redirect_uri")).getPath() + "?code=" + code + "&state="
				+ parameter(location, "state");
	}

	private static String parameter(String url, String name) {
		return Objects.requireNonNull(UriComponentsBuilder.fromUriString(url).build().getQueryParams().getFirst(name));
	}

	private void serve(String path, Function<String, Object> handler) {
		this.server.createContext(path, (exchange) -> {
			try (exchange) {
				byte[] body = JsonMapper.shared()
					.writeValueAsBytes(handler
						.apply(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
				exchange.getResponseHeaders().set("Content-Type", "application/json");
				exchange.sendResponseHeaders(200, body.length);
				exchange.getResponseBody().write(body);
			}
		});
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
