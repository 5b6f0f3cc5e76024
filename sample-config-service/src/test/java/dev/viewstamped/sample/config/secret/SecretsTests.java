package dev.viewstamped.sample.config.secret;

import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.store.Versions;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Secrets} and {@link RotationController}.
 */
@ServiceTest
class SecretsTests {

	private static final String OTHER_KEY = Base64.getEncoder().encodeToString(new byte[32]);

	private static final Map<String, String> BOTH_KEYS = Map.of("test", ServiceTest.ENCRYPTION_KEY, "other", OTHER_KEY);

	private static final EntryId ID = new EntryId("shop", "prod", "password");

	private final String application = "app-" + UUID.randomUUID();

	private final String source = "/api/v1/configs/" + this.application + "/prod";

	private final Http http;

	SecretsTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void secretIsMaskedUntilItIsRevealed() {
		JsonNode written = Http.json(putSecret("first"));
		putSecret("second");
		assertThat(written.get("value").isNull()).isTrue();
		assertThat(written.get("secret").booleanValue()).isTrue();
		for (String path : List.of("", "/password", "/password/history")) {
			assertThat(Http.json(this.http.get(this.source + path)).findValues("value")).isNotEmpty()
				.allMatch(JsonNode::isNull);
		}
		assertThat(reveal(written)).isEqualTo("first");
		assertThat(
				Http.json(this.http.get("/api/v1/audit?application=" + this.application)).findValuesAsString("action"))
			.containsExactly("reveal", "put", "put");
	}

	@Test
	void retriedSecretIsReplay() {
		HttpResponse<String> first = putSecret("first", "Idempotency-Key", this.application);
		assertThat(putSecret("first", "Idempotency-Key", this.application).body()).isEqualTo(first.body());
		assertThat(putSecret("other", "Idempotency-Key", this.application).statusCode()).isEqualTo(422);
	}

	@Test
	void retryAtReplicaWithAnotherActiveKeyIsReplay(@Autowired VrOperations vr) {
		EntryId id = new EntryId(this.application, "prod", "password");
		Function<String, ChangeResult> write = (activeKey) -> new Secrets(new SecretProperties(BOTH_KEYS, activeKey))
			.encrypting(this.application,
					(encryptor) -> vr.execute(new ApplyChanges("put",
							List.of(Change.put(id, encryptor.encrypt(id, "first"), Precondition.NONE)), null, null,
							this.application)));
		assertThat(write.apply("test")).isEqualTo(write.apply("other"));
	}

	@Test
	void secretBecomesPlainOnlyOnRequest() {
		putSecret("first");
		assertThat(this.http.put(this.source + "/password", "second").statusCode()).isEqualTo(409);
		assertThat(this.http.putBody(this.source + "/password", "{\"value\":\"none\",\"secret\":false}").statusCode())
			.isEqualTo(200);
	}

	@Test
	void plainVersionsAreDiscardedWhenEntryBecomesSecret() {
		this.http.put(this.source + "/password", "exposed");
		putSecret("exposed");
		assertThat(this.http.get(this.source + "/password/history").body()).doesNotContain("exposed");
	}

	@Test
	void rotationUsesActiveKeyAndOldKeyStillDecryptsHistory(@Autowired HttpOperations operations,
			@Autowired VrOperations vr) {
		putSecret("first");
		EntryId id = new EntryId(this.application, "prod", "password");
		Secrets rotating = new Secrets(new SecretProperties(BOTH_KEYS, "other"));
		try {
			assertThat(rotate(operations, rotating)).isPositive();
			assertThat(rotate(operations, rotating)).isZero();
			List<Content> versions = vr.query(new Versions.FindVersions(id, Long.MAX_VALUE, 10))
				.versions()
				.stream()
				.map((version) -> Objects.requireNonNull(version.content()))
				.toList();
			assertThat(versions).extracting(Content::encryptionKey).containsExactly("other", "test");
			assertThat(versions).extracting((content) -> rotating.reveal(id, content)).containsOnly("first");
		}
		finally {
			rotate(operations, new Secrets(new SecretProperties(BOTH_KEYS, "test")));
		}
	}

	@Test
	void equalValuesHaveDifferentCiphertexts() {
		Secrets secrets = withKey(OTHER_KEY);
		assertThat(encrypt(secrets)).isNotEqualTo(encrypt(secrets));
	}

	@Test
	void secretCannotBeDecryptedForAnotherEntryOrWithAnotherKey() {
		Content content = encrypt(withKey(OTHER_KEY));
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> withKey(OTHER_KEY).reveal(new EntryId("shop", "dev", "password"), content));
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> withKey(ServiceTest.ENCRYPTION_KEY).reveal(ID, content))
			.withMessageContaining("config.secrets.keys.k is not the key that encrypted it");
		assertThatExceptionOfType(ApiException.class).isThrownBy(() -> withoutKey().reveal(ID, content))
			.withMessageContaining("config.secrets.keys.k is not set");
	}

	@Test
	void secretWithoutKeyIsRefusedWithFix() {
		assertThatExceptionOfType(ApiException.class).isThrownBy(() -> encrypt(withoutKey()))
			.withMessageContaining("openssl rand -base64 32")
			.withMessageContaining("config.secrets.keys.<id>");
	}

	@Test
	void invalidKeysAreRefusedWithoutShowingThem() {
		assertThatIllegalArgumentException().isThrownBy(() -> withKey("passphrase"))
			.withMessageContaining("config.secrets.keys.k must be 32 bytes")
			.withMessageNotContaining("passphrase");
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> new Secrets(new SecretProperties(BOTH_KEYS, null)))
			.withMessageContaining("config.secrets.active-key");
	}

	private static int rotate(HttpOperations operations, Secrets secrets) {
		return new RotationController(operations, mock(Permissions.class), secrets)
			.rotate(new MockHttpServletRequest(), new MockHttpServletResponse())
			.rotated();
	}

	private static Secrets withKey(String key) {
		return new Secrets(new SecretProperties(Map.of("k", key), null));
	}

	private static Secrets withoutKey() {
		return new Secrets(new SecretProperties(Map.of(), null));
	}

	private static Content encrypt(Secrets secrets) {
		return secrets.encrypting(null, (encryptor) -> encryptor.encrypt(ID, "value"));
	}

	private HttpResponse<String> putSecret(String value, String... headers) {
		return this.http.putBody(this.source + "/password", "{\"value\":\"" + value + "\",\"secret\":true}", headers);
	}

	private String reveal(JsonNode entry) {
		String path = this.source + "/password/history/" + entry.get("revision") + "/reveal";
		return Http.json(this.http.send("POST", path, null)).get("value").stringValue();
	}

}
