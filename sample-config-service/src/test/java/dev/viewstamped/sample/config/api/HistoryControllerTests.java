package dev.viewstamped.sample.config.api;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HistoryController}.
 */
@ServiceTest
class HistoryControllerTests {

	private final String application = "app-" + UUID.randomUUID();

	private final String source = "/api/v1/configs/" + this.application + "/prod";

	private final Http http;

	HistoryControllerTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void historyShowsEveryChangeWithBothValues() {
		this.http.putBody(this.source + "/a", "{\"value\":\"1\",\"comment\":\"first\"}");
		put("a", "2");
		this.http.delete(this.source + "/a?comment=obsolete");
		put("a", "3");
		assertThat(history("a")).extracting(HistoryControllerTests::describe)
			.containsExactly("created null>3 null", "deleted 2>null obsolete", "updated 1>2 null",
					"created null>1 first");
	}

	@Test
	void pagesContinueWithoutLosingThePreviousValue() {
		IntStream.rangeClosed(1, 3).forEach((i) -> put("a", "v" + i));
		JsonNode first = Http.json(this.http.get(this.source + "/a/history?size=2"));
		JsonNode second = Http.json(this.http.get(this.source + "/a/history?size=2&before=" + first.get("nextBefore")));
		assertThat(first.get("versions")).extracting(HistoryControllerTests::describe)
			.containsExactly("updated v2>v3 null", "updated v1>v2 null");
		assertThat(second.get("versions")).hasSize(1);
		assertThat(second.get("nextBefore").isNull()).isTrue();
	}

	@Test
	void historyOfKeyIsBounded() {
		IntStream.rangeClosed(1, 25).forEach((i) -> put("a", "v" + i));
		assertThat(history("a")).hasSize(21);
		assertThat(describe(history("a").get(20))).isEqualTo("updated null>v5 null");
	}

	@Test
	void rollbackIsNewRevision() {
		long first = put("a", "1");
		long second = put("a", "2");
		HttpResponse<String> response = rollBack("a", first, "If-Match", "\"r" + second + "\"");
		assertThat(Http.json(response).get("revision").longValue()).isGreaterThan(second);
		assertThat(history("a")).extracting(HistoryControllerTests::describe)
			.containsExactly("updated 2>1 Roll back to revision " + first, "updated 1>2 null", "created null>1 null");
	}

	@Test
	void retriedRollbackIsReplayAlthoughItDiscardedItsOwnVersion() {
		long oldest = put("a", "v0");
		IntStream.rangeClosed(1, 20).forEach((i) -> put("a", "v" + i));
		HttpResponse<String> first = rollBack("a", oldest, "Idempotency-Key", this.application);
		assertThat(first.statusCode()).isEqualTo(200);
		assertThat(rollBack("a", oldest).statusCode()).isEqualTo(404);
		assertThat(rollBack("a", oldest, "Idempotency-Key", this.application).body()).isEqualTo(first.body());
	}

	@Test
	void rollbackWhenConditionFailsOrRevisionIsUnknownChangesNothing() {
		long first = put("a", "1");
		put("a", "2");
		assertThat(rollBack("a", first, "If-Match", "\"r" + first + "\"").statusCode()).isEqualTo(412);
		for (long unknown : new long[] { put("b", "1"), 0, -1, Long.MAX_VALUE, Long.MIN_VALUE }) {
			assertThat(rollBack("a", unknown).statusCode()).isEqualTo(404);
		}
		assertThat(history("a")).hasSize(2);
	}

	@Test
	void cursorDoesNotLeadToAnotherApplication() {
		put("a", "1");
		put("b", "1");
		this.http.delete(this.source + "/a");
		this.http.delete(this.source + "/b");
		String cursor = Http.json(this.http.get("/api/v1/deleted/" + this.application + "/prod?size=1"))
			.get("nextCursor")
			.stringValue();
		assertThat(Http.json(this.http.get("/api/v1/deleted/z" + this.application + "/prod?cursor=" + cursor))
			.findValues("key")).isEmpty();
	}

	@Test
	void deletedEntryIsListedUntilItIsRestored() {
		long written = put("a", "1");
		this.http.delete(this.source + "/a");
		assertThat(deletedKeys()).containsExactly("a");
		assertThat(Http.json(rollBack("a", written, "If-None-Match", "*")).get("created").intValue()).isEqualTo(1);
		assertThat(Http.json(this.http.get(this.source + "/a")).get("value").stringValue()).isEqualTo("1");
		assertThat(deletedKeys()).isEmpty();
	}

	@Test
	void pruningDiscardsOnlyEarlierVersionsInItsScope() {
		for (String key : List.of("a", "ab", "deleted")) {
			IntStream.range(0, 4).forEach((i) -> put(key, "v" + i));
		}
		this.http.delete(this.source + "/deleted");
		this.http.put(this.source + "2/a", "1");
		this.http.put(this.source + "2/a", "2");
		assertThat(prune("/prod/a?retain=1")).isEqualTo(2);
		assertThat(history("ab")).hasSize(4);
		assertThat(prune("/prod?retain=0")).isEqualTo(1 + 3 + 4);
		assertThat(history("a")).extracting(HistoryControllerTests::describe).containsExactly("updated null>v3 null");
		assertThat(history("deleted")).isEmpty();
		assertThat(deletedKeys()).isEmpty();
		assertThat(prune("?retain=0")).isEqualTo(1);
	}

	@Test
	void pruningContinuesOverSeveralCommands() {
		String changes = IntStream.range(0, 1200)
			.mapToObj((i) -> "{'application':'%s','profile':'prod','key':'k%s','value':''}".formatted(this.application,
					i))
			.collect(Collectors.joining(",", "{'changes':[", "]}"));
		this.http.postJson("/api/v1/changes", changes);
		this.http.postJson("/api/v1/changes", changes);
		assertThat(prune("?retain=0")).isEqualTo(1200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "?retain=-1", "?retain=all" })
	void pruningRequiresNumberToRetain(String query) {
		assertThat(this.http.delete("/api/v1/history/" + this.application + query).statusCode()).isEqualTo(400);
	}

	@Test
	void invalidPagingIsRefused() {
		assertThat(this.http.get(this.source + "/a/history?size=0").statusCode()).isEqualTo(400);
		assertThat(this.http.get("/api/v1/deleted/a/b?cursor=!").statusCode()).isEqualTo(400);
	}

	private long put(String key, String value) {
		return Http.json(this.http.put(this.source + "/" + key, value)).get("revision").longValue();
	}

	private HttpResponse<String> rollBack(String key, long revision, String... headers) {
		return this.http.postJson(this.source + "/" + key + "/rollback", "{'revision':" + revision + "}", headers);
	}

	private long prune(String scope) {
		return Http.json(this.http.delete("/api/v1/history/" + this.application + scope)).get("discarded").longValue();
	}

	private JsonNode history(String key) {
		return Http.json(this.http.get(this.source + "/" + key + "/history")).get("versions");
	}

	private List<String> deletedKeys() {
		return Http.json(this.http.get("/api/v1/deleted/" + this.application + "/prod")).findValuesAsString("key");
	}

	private static String describe(JsonNode version) {
		return "%s %s>%s %s".formatted(version.get("type").stringValue(),
				version.get("previousValue").stringValue(null), version.get("value").stringValue(null),
				version.get("comment").stringValue(null));
	}

}
