package dev.viewstamped.sample.config.api;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link ConfigController} with a healthy group.
 */
@ServiceTest
class ConfigControllerTests {

	@Autowired
	private VrOperations vr;

	@LocalServerPort
	private int port;

	private Http http;

	private String pair;

	@BeforeEach
	void setUp() {
		this.http = new Http("http://localhost:" + this.port);
		this.pair = "/api/v1/configs/app-" + UUID.randomUUID() + "/prod";
	}

	@Test
	void putWhenKeyIsNewCreatesEntry() {
		HttpResponse<String> response = this.http.putBody(this.pair + "/db.url",
				"{\"value\":\"jdbc:a\",\"comment\":\"first\"}");
		assertThat(response.statusCode()).isEqualTo(201);
		JsonNode entry = Http.json(response);
		assertThat(entry.propertyNames()).containsExactly("application", "profile", "key", "value", "version",
				"revision", "comment", "updatedAt");
		assertThat(entry.get("application").stringValue()).isEqualTo(this.pair.split("/")[4]);
		assertThat(entry.get("profile").stringValue()).isEqualTo("prod");
		assertThat(entry.get("key").stringValue()).isEqualTo("db.url");
		assertThat(entry.get("value").stringValue()).isEqualTo("jdbc:a");
		assertThat(entry.get("version").longValue()).isEqualTo(1);
		String opNumber = Http.requiredHeader(response, "VR-Op");
		assertThat(entry.get("revision").asString()).isEqualTo(opNumber);
		assertThat(entry.get("comment").stringValue()).isEqualTo("first");
		assertThat(Instant.parse(entry.get("updatedAt").stringValue())).isCloseTo(Instant.now(),
				within(1, ChronoUnit.HOURS));
		assertThat(Http.header(response, "ETag")).isEqualTo("\"r" + opNumber + "\"");
		assertStandardHeaders(response);
	}

	@Test
	void putWhenKeyExistsUpdatesEntry() {
		this.http.put(this.pair + "/a", "1");
		HttpResponse<String> response = this.http.put(this.pair + "/a", "2");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.json(response).get("version").longValue()).isEqualTo(2);
		assertThat(Http.json(response).get("value").stringValue()).isEqualTo("2");
		assertThat(Http.json(response).get("comment").isNull()).isTrue();
		assertThat(Http.json(this.http.get(this.pair + "/a"))).isEqualTo(Http.json(response));
	}

	@ParameterizedTest
	@ValueSource(strings = { "hosts[0]", "routes[0].predicates[1]", "paths[/api/**]", "paths[//]", "a b", " a ", "a,b",
			"a;b", "a:b", "a+b", "100%", "%2F", "\\d+", "été", "\uD83D\uDE00", "a?b#c", "a=\"b\"", "..", "a\tb" })
	void putAcceptsAnySpringPropertyKey(String key) {
		String path = this.pair + "/" + UriUtils.encode(key, StandardCharsets.UTF_8);
		assertThat(this.http.put(path, "1").statusCode()).isEqualTo(201);
		assertThat(Http.json(this.http.get(path)).get("key").stringValue()).isEqualTo(key);
		assertThat(Http.json(this.http.get(this.pair)).get("entries").propertyNames()).containsExactly(key);
		assertThat(this.http.delete(path).statusCode()).isEqualTo(204);
	}

	@ParameterizedTest
	@ValueSource(strings = { "eu-west", "a+b", "a@b", "a.b_c", "billing service", "été", "٣" })
	void putAcceptsAnySpringApplicationOrProfileName(String name) {
		String encoded = UriUtils.encode(name, StandardCharsets.UTF_8);
		String path = "/api/v1/configs/" + encoded + "/" + encoded;
		assertThat(this.http.put(path + "/a", "1").statusCode()).isEqualTo(201);
		JsonNode listing = Http.json(this.http.get(path));
		assertThat(listing.get("application").stringValue()).isEqualTo(name);
		assertThat(listing.get("profile").stringValue()).isEqualTo(name);
		assertThat(listing.get("entries").propertyNames()).containsExactly("a");
	}

	@Test
	void putWhenIfMatchSucceedsUpdatesEntry() {
		String tag = Http.requiredHeader(this.http.put(this.pair + "/a", "1"), "ETag");
		HttpResponse<String> response = this.http.put(this.pair + "/a", "2", "If-Match", "\"r0\", " + tag);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(this.http.put(this.pair + "/a", "3", "If-Match", "*").statusCode()).isEqualTo(200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\"r999999\"", "r1", "\"57\"", "W/\"r1\"", "\"r99999999999999999999\"", "" })
	void putWhenIfMatchFailsReturnsCurrentETag(String ifMatch) {
		HttpResponse<String> first = this.http.put(this.pair + "/a", "1");
		HttpResponse<String> response = this.http.put(this.pair + "/a", "2", "If-Match", ifMatch);
		assertThat(response.statusCode()).isEqualTo(412);
		assertThat(Http.header(response, "ETag")).isEqualTo(Http.header(first, "ETag"));
		assertThat(Http.header(response, "VR-Op")).isNotBlank();
		assertStandardHeaders(response);
		assertThat(Http.json(this.http.get(this.pair + "/a")).get("value").stringValue()).isEqualTo("1");
	}

	@Test
	void putWithWeakETagOfCurrentRevisionFails() {
		HttpResponse<String> first = this.http.put(this.pair + "/a", "1");
		assertThat(this.http.put(this.pair + "/a", "2", "If-Match", "W/" + Http.header(first, "ETag")).statusCode())
			.isEqualTo(412);
	}

	@Test
	void putWithIfMatchOnMissingEntryReturnsNoETag() {
		HttpResponse<String> response = this.http.put(this.pair + "/a", "2", "If-Match", "*");
		assertThat(response.statusCode()).isEqualTo(412);
		assertThat(Http.header(response, "ETag")).isNull();
		assertThat(this.http.get(this.pair + "/a").statusCode()).isEqualTo(404);
	}

	@Test
	void putWhenIfNoneMatchCreatesOnce() {
		HttpResponse<String> first = this.http.put(this.pair + "/a", "1", "If-None-Match", "*");
		assertThat(first.statusCode()).isEqualTo(201);
		HttpResponse<String> second = this.http.put(this.pair + "/a", "2", "If-None-Match", "*");
		assertThat(second.statusCode()).isEqualTo(412);
		assertThat(Http.header(second, "ETag")).isEqualTo(Http.header(first, "ETag"));
	}

	@Test
	void getWhenKeyExistsReturnsEntryAndETag() {
		HttpResponse<String> written = this.http.put(this.pair + "/a", "1");
		HttpResponse<String> response = this.http.get(this.pair + "/a");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.header(response, "ETag")).isEqualTo(Http.header(written, "ETag"));
		assertThat(Http.header(response, "Content-Type")).isEqualTo("application/json");
		assertThat(Http.header(response, "VR-Op")).isNull();
		assertStandardHeaders(response);
	}

	@Test
	void getWhenETagMatchesReturnsNotModified() {
		String tag = Http.requiredHeader(this.http.put(this.pair + "/a", "1"), "ETag");
		HttpResponse<String> response = this.http.get(this.pair + "/a", "If-None-Match", tag);
		assertThat(response.statusCode()).isEqualTo(304);
		assertStandardHeaders(response);
	}

	@Test
	void getWhenKeyIsUnknownReturnsNotFound() {
		HttpResponse<String> response = this.http.get(this.pair + "/a");
		assertThat(response.statusCode()).isEqualTo(404);
		assertStandardHeaders(response);
	}

	@Test
	void getUsesRequestedConsistency() {
		String token = Http.requiredHeader(this.http.put(this.pair + "/a", "1"), "VR-Token");
		this.http.get(this.pair + "/a");
		this.http.get(this.pair + "/a?consistency=linearizable");
		this.http.get(this.pair + "/a?consistency=lease");
		this.http.get(this.pair + "/a?consistency=stale");
		this.http.get(this.pair + "/a?consistency=causal", "VR-Token", token);
		this.http.get(this.pair + "?consistency=stale");
		ArgumentCaptor<ReadOptions> options = ArgumentCaptor.captor();
		then(this.vr).should(times(6)).queryForResult(any(), options.capture());
		assertThat(options.getAllValues()).containsExactly(ReadOptions.linearizable(), ReadOptions.linearizable(),
				ReadOptions.lease(), ReadOptions.stale(), ReadOptions.causalAfter(token), ReadOptions.stale());
	}

	@Test
	void deleteWhenKeyExistsRemovesEntryAndResetsVersion() {
		this.http.put(this.pair + "/a", "1");
		this.http.put(this.pair + "/a", "2");
		HttpResponse<String> response = this.http.delete(this.pair + "/a");
		assertThat(response.statusCode()).isEqualTo(204);
		assertThat(response.body()).isEmpty();
		assertThat(Http.header(response, "VR-Op")).isNotBlank();
		assertStandardHeaders(response);
		assertThat(this.http.get(this.pair + "/a").statusCode()).isEqualTo(404);
		HttpResponse<String> again = this.http.put(this.pair + "/a", "3");
		assertThat(again.statusCode()).isEqualTo(201);
		assertThat(Http.json(again).get("version").longValue()).isEqualTo(1);
	}

	@Test
	void deleteWhenKeyIsUnknownReturnsNotFound() {
		assertThat(this.http.delete(this.pair + "/a").statusCode()).isEqualTo(404);
		assertThat(this.http.delete(this.pair + "/a", "If-Match", "\"r1\"").statusCode()).isEqualTo(404);
	}

	@Test
	void deleteWhenIfMatchFailsReturnsCurrentETag() {
		String tag = Http.requiredHeader(this.http.put(this.pair + "/a", "1"), "ETag");
		HttpResponse<String> response = this.http.delete(this.pair + "/a", "If-Match", "\"r999999\"");
		assertThat(response.statusCode()).isEqualTo(412);
		assertThat(Http.header(response, "ETag")).isEqualTo(tag);
		assertThat(this.http.delete(this.pair + "/a", "If-Match", tag).statusCode()).isEqualTo(204);
	}

	@Test
	void listReturnsEntriesInKeyOrderWithLatestRevision() {
		this.http.put(this.pair + "/b", "2");
		this.http.put(this.pair + "/a", "1");
		this.http.put(this.pair + ".x/c", "other profile");
		this.http.put(this.pair + "0/c", "other profile");
		JsonNode listing = Http.json(this.http.get(this.pair));
		assertThat(listing.propertyNames()).containsExactly("application", "profile", "revision", "entries");
		assertThat(listing.get("entries").propertyNames()).containsExactly("a", "b");
		assertThat(listing.get("entries").get("a")).isEqualTo(Http.json(this.http.get(this.pair + "/a")));
		assertThat(listing.get("revision").longValue())
			.isEqualTo(listing.get("entries").get("a").get("revision").longValue());
		String deleted = Http.requiredHeader(this.http.delete(this.pair + "/b"), "VR-Op");
		HttpResponse<String> response = this.http.get(this.pair);
		assertThat(Http.json(response).get("revision").asString()).isEqualTo(deleted);
		assertStandardHeaders(response);
	}

	@Test
	void listWhenPairIsUnknownIsEmpty() {
		HttpResponse<String> response = this.http.get(this.pair);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.json(response).get("revision").longValue()).isZero();
		assertThat(Http.json(response).get("entries").isEmpty()).isTrue();
	}

	private void assertStandardHeaders(HttpResponse<?> response) {
		assertThat(Http.header(response, "VR-Member")).isEqualTo("0");
		assertThat(Http.header(response, "VR-View")).isEqualTo("0");
		assertThat(Http.header(response, "VR-Epoch")).isEqualTo("0");
		assertThat(Http.header(response, "VR-Token")).isNotBlank();
	}

}
