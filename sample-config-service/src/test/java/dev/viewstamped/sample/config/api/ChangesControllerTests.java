package dev.viewstamped.sample.config.api;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ChangesController}, for idempotency keys, and for what the
 * {@link AuditController} shows of the changes.
 */
@ServiceTest
class ChangesControllerTests {

	private final String application = "app-" + UUID.randomUUID();

	private final String source = "/api/v1/configs/" + this.application + "/prod";

	private final Http http;

	ChangesControllerTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void changesShareOneRevision() {
		long revision = put("a", "1");
		put("b", "1");
		JsonNode applied = Http
			.json(apply("k", change("a", "'value':'2','ifRevision':" + revision), change("b", "'delete':true"),
					change("c", "'value':'3','ifRevision':0"), change("absent", "'delete':true")));
		assertThat(applied.toString()).endsWith("\"created\":1,\"updated\":1,\"deleted\":1}");
		assertThat(values()).containsExactly("2", "3");
		assertThat(Http.json(this.http.get(this.source)).findValues("revision")).containsOnly(applied.get("revision"));
		JsonNode record = audit().get(0);
		assertThat(record.get("revision")).isEqualTo(applied.get("revision"));
		assertThat(record.findValuesAsString("type")).containsExactly("updated", "deleted", "created");
	}

	@Test
	void failedConditionChangesNothingAndIsNamed() {
		long revision = put("a", "1");
		HttpResponse<String> response = apply("k", change("b", "'value':'2'"), change("a", "'ifRevision':0"));
		assertThat(response.statusCode()).isEqualTo(412);
		assertThat(Http.json(response).at("/conflicts/0/key").stringValue()).isEqualTo("a");
		assertThat(Http.json(response).at("/conflicts/0/revision").longValue()).isEqualTo(revision);
		assertThat(values()).containsExactly("1");
		assertThat(audit()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "'value':1", "'value':'1','delete':true", "'delete':false", "'value':'1','ifrevision':1",
			"'value':'1','ifRevision':'1'", "'value':'1','ifRevision':1.5", "'value':'1','secret':'true'" })
	void invalidChangeRefusesTheWholeRequest(String properties) {
		assertThat(apply("k", change("a", "'value':'1'"), change("b", properties)).statusCode()).isEqualTo(400);
		assertThat(values()).isEmpty();
	}

	@Test
	void emptyOrRepeatedChangesAreRefused() {
		assertThat(apply("k").statusCode()).isEqualTo(400);
		assertThat(apply("k", "null").statusCode()).isEqualTo(400);
		assertThat(apply("k", change("a", "'value':'1'"), change("a", "'value':'2'")).body()).contains("twice");
	}

	@Test
	void retryIsReplay() {
		HttpResponse<String> first = apply("k", change("a", "'value':'1','ifRevision':0"));
		put("a", "2");
		assertThat(apply("k", change("a", "'value':'1','ifRevision':0")).body()).isEqualTo(first.body());
		assertThat(apply("k", change("a", "'value':'3'")).statusCode()).isEqualTo(422);
		assertThat(values()).containsExactly("2");
	}

	@Test
	void retryOfPutAndDeleteIsReplay() {
		String[] header = { "Idempotency-Key", this.application };
		HttpResponse<String> first = this.http.put(this.source + "/a", "1", header);
		assertThat(this.http.delete(this.source + "/a", header).statusCode()).isEqualTo(204);
		put("a", "2");
		HttpResponse<String> retry = this.http.put(this.source + "/a", "1", header);
		assertThat(retry.statusCode()).isEqualTo(201);
		assertThat(retry.body()).isEqualTo(first.body());
		assertThat(this.http.delete(this.source + "/a", header).statusCode()).isEqualTo(204);
		assertThat(values()).containsExactly("2");
		assertThat(this.http.put(this.source + "/a", "1", "Idempotency-Key", "k".repeat(256)).statusCode())
			.isEqualTo(400);
	}

	@Test
	void rollbackUndoesWholeRevisionOnce() {
		put("a", "1");
		put("b", "1");
		String rollback = rollbackOf(
				apply("k", change("a", "'value':'2'"), change("b", "'delete':true"), change("c", "'value':'3'")));
		HttpResponse<String> first = this.http.send("POST", rollback, null, "Idempotency-Key", this.application);
		assertThat(values()).containsExactly("1", "1");
		assertThat(this.http.send("POST", rollback, null, "Idempotency-Key", this.application).body())
			.isEqualTo(first.body());
		assertThat(this.http.send("POST", rollback, null).statusCode()).isEqualTo(412);
		assertThat(audit().findValuesAsString("action")).containsExactly("rollback", "change", "put", "put");
	}

	@Test
	void rollbackMayRestoreMoreThanFitsIntoOneCommand() {
		String large = "x".repeat(600_000);
		put("a", large);
		put("b", large);
		String rollback = rollbackOf(apply("k", change("a", "'delete':true"), change("b", "'value':'2'")));
		assertThat(this.http.send("POST", rollback, null).statusCode()).isEqualTo(200);
		assertThat(values()).extracting(String::length).containsExactly(large.length(), large.length());
		this.http.delete(this.source + "/a");
		this.http.delete(this.source + "/b");
		this.http.delete("/api/v1/history/" + this.application + "?retain=0");
	}

	@Test
	void rollbackOfUnknownRevisionIsNotFound() {
		assertThat(this.http.send("POST", "/api/v1/changes/-1/rollback", null).statusCode()).isEqualTo(404);
	}

	@Test
	void keyThatKeepsClientsFromStartingIsStoredWithWarning() {
		assertThat(Http.header(this.http.put(this.source + "/spring.profiles.active", "dev"), "Warning"))
			.startsWith("299 - ")
			.contains("spring.profiles.active");
		assertThat(Http.header(apply("k", change("spring.profiles.active[0]", "'value':'dev'")), "Warning"))
			.isNotNull();
		assertThat(Http.header(this.http.put(this.source + "/spring.profiles.group.a", "b"), "Warning")).isNull();
		assertThat(values()).hasSize(3);
	}

	@Test
	void rollbackWhenPreviousVersionIsPrunedChangesNothing() {
		put("a", "1");
		String rollback = rollbackOf(apply("k", change("a", "'value':'2'"), change("b", "'value':'3'")));
		this.http.delete("/api/v1/history/" + this.application + "?retain=0");
		assertThat(this.http.send("POST", rollback, null).statusCode()).isEqualTo(409);
		assertThat(values()).containsExactly("2", "3");
		assertThat(audit().get(0).get("action").stringValue()).isEqualTo("prune");
	}

	@Test
	void auditLogIsPagedAndShowsOnlyTheRequestedApplication() {
		put("a", "1");
		apply("k", change("b", "'value':'1'"), change("c", "'value':'1'").replace("app-", "other-"));
		String path = "/api/v1/audit?size=1&application=" + this.application;
		JsonNode first = Http.json(this.http.get(path));
		assertThat(first.findValuesAsString("key")).containsExactly("b");
		assertThat(Http.json(this.http.get(path + "&before=" + first.get("nextBefore"))).findValuesAsString("key"))
			.containsExactly("a");
	}

	private long put(String key, String value) {
		return Http.json(this.http.put(this.source + "/" + key, value)).get("revision").longValue();
	}

	private String change(String key, String properties) {
		return "{'application':'%s','profile':'prod','key':'%s',%s}".formatted(this.application, key, properties);
	}

	private HttpResponse<String> apply(String idempotencyKey, String... changes) {
		return this.http.postJson("/api/v1/changes", "{'changes':[" + String.join(",", changes) + "]}",
				"Idempotency-Key", this.application + idempotencyKey);
	}

	private static String rollbackOf(HttpResponse<String> applied) {
		return "/api/v1/changes/" + Http.json(applied).get("revision") + "/rollback";
	}

	private List<String> values() {
		return Http.json(this.http.get(this.source)).findValuesAsString("value");
	}

	private JsonNode audit() {
		return Http.json(this.http.get("/api/v1/audit?application=" + this.application)).get("records");
	}

}
