package dev.viewstamped.sample.config.cloud;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadToken;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.watch.Position;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;

/**
 * Tests for {@link ConfigServerController}.
 */
@ServiceTest
class ConfigServerControllerTests {

	private static final String V2_JSON = "application/vnd.spring-cloud.config-server.v2+json";

	@Autowired
	private VrOperations vr;

	@Autowired
	private WebApplicationContext context;

	@LocalServerPort
	private int port;

	private Http http;

	private String application;

	private final List<String> written = new ArrayList<>();

	@BeforeEach
	void setUp() {
		this.http = new Http("http://localhost:" + this.port);
		this.application = "app-" + UUID.randomUUID();
	}

	/**
	 * The tests share a group, and the entries under "application" apply to every
	 * application.
	 */
	@AfterEach
	void deleteEntries() {
		this.written.forEach(this.http::delete);
	}

	@Test
	void environmentWhenNothingIsKnownHasNoSources() {
		HttpResponse<String> response = this.http.get("/config-server/" + this.application + "/dev");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(response.body())
			.startsWith("{\"name\":\"" + this.application + "\",\"profiles\":[\"dev\"],\"label\":null,\"version\":")
			.contains(",\"state\":\"\",\"propertySources\":[");
		// Other tests leave behind empty sources that apply to all applications
		assertThat(Http.json(response).get("propertySources").toString()).doesNotContain(this.application);
		assertThat(names(Http.json(response))).isEmpty();
		assertThat(Http.header(response, "Content-Type")).isEqualTo("application/json");
		assertThat(Http.header(response, "VR-Member")).isEqualTo("0");
		assertThat(Http.header(response, "VR-Token")).isNotBlank();
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.linearizable()));
	}

	@Test
	void environmentOrdersSourcesByProfileFirst() {
		for (String name : List.of(this.application, "billing", "application", "unused")) {
			for (String profile : List.of("default", "dev", "eu", "unused")) {
				write(name, profile, "key", name + " " + profile);
			}
		}
		JsonNode environment = Http
			.json(this.http.get("/config-server/" + this.application + ",%20billing/dev,eu/feature(_)x"));
		assertThat(environment.get("name").stringValue()).isEqualTo(this.application + ", billing");
		assertThat(environment.get("profiles").toString()).isEqualTo("[\"dev\",\"eu\"]");
		assertThat(environment.get("label").stringValue()).isEqualTo("feature/x");
		JsonNode latest = Http.json(this.http.get("/api/v1/configs/application/eu"));
		assertThat(environment.get("version").asString()).isEqualTo(latest.get("revision").asString());
		assertThat(names(environment)).containsExactly("billing-eu", this.application + "-eu", "application-eu",
				"billing-dev", this.application + "-dev", "application-dev", "billing", this.application,
				"application");
		assertThat(environment.get("propertySources").get(0).get("source").toString())
			.isEqualTo("{\"key\":\"billing eu\"}");
	}

	@Test
	void environmentIncludesSourcesWhoseLastEntryWasDeleted() {
		write(this.application, "dev", "a", "1");
		write(this.application, "default", "a", "2");
		deleteEntries();
		JsonNode environment = Http.json(this.http.get("/config-server/" + this.application + "/dev"));
		assertThat(environment.get("propertySources").toString()).contains(
				"{\"name\":\"" + this.application + "-dev\",\"source\":{}}",
				"{\"name\":\"" + this.application + "\",\"source\":{}}");
	}

	@Test
	void environmentOmitsSourcesThatNeverHadEntries() {
		write(this.application, "dev", "a.b", "1");
		write("application", "default", "c", "2");
		JsonNode environment = Http.json(this.http.get("/config-server/" + this.application + "/dev"));
		assertThat(names(environment)).containsExactly(this.application + "-dev", "application");
		assertThat(environment.get("propertySources").toString()).doesNotContain("\"" + this.application + "\"");
	}

	@Test
	void environmentOfSharedApplicationAndDefaultProfileHasNoDuplicates() {
		write("application", "default", "a", "1");
		assertThat(names(Http.json(this.http.get("/config-server/application/default"))))
			.containsExactly("application");
		assertThat(names(Http.json(this.http.get("/config-server/" + this.application + "/default,default"))))
			.containsExactly("application");
	}

	@Test
	void environmentVersionCountsDeletes() {
		write(this.application, "dev", "a", "1");
		String deleted = Http.requiredHeader(this.http.delete(this.written.remove(0)), "VR-Op");
		JsonNode environment = Http.json(this.http.get("/config-server/" + this.application + "/dev"));
		assertThat(environment.get("version").stringValue()).isEqualTo(deleted);
		assertThat(names(environment)).isEmpty();
	}

	@Test
	void environmentUsesRequestedMediaType() {
		HttpResponse<String> response = this.http.get("/config-server/" + this.application + "/dev", "Accept", V2_JSON);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.header(response, "Content-Type")).isEqualTo(V2_JSON);
	}

	@ParameterizedTest
	@ValueSource(strings = { "team(_)orders/a", "team(_)orders/a,b", "%5B/a", ",/a" })
	void environmentForInvalidNameHasOnlySharedSources(String path) {
		write("team", "orders", "a/b", "not for team/orders");
		write("application", "default", "b", "2");
		assertThat(names(Http.json(this.http.get("/config-server/" + path)))).containsExactly("application");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a,,b", ",", "%20a", "%5B", "a%2Fb", "a(_)b" })
	void environmentWhenProfileIsInvalidReturnsBadRequest(String profiles) {
		assertThat(this.http.get("/config-server/app/" + profiles).statusCode()).isEqualTo(400);
	}

	@Test
	void environmentWhenGroupIsUnavailableFallsBackToStaleRead() {
		write(this.application, "dev", "a", "1");
		String path = "/config-server/" + this.application + "/dev";
		assertThat(Http.header(this.http.get(path), "VR-Consistency")).isNull();
		willThrow(new ReplicaUnavailableException("No primary is known")).given(this.vr)
			.queryForResult(any(), eq(ReadOptions.linearizable()));
		HttpResponse<String> response = this.http.get(path);
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(Http.header(response, "VR-Consistency")).isEqualTo("stale");
		assertThat(names(Http.json(response))).containsExactly(this.application + "-dev");
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.stale()));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			orders-dev.properties                      | port: 10;hosts[0]: a;all: 0
			orders-dev.yml                             | port: '10';hosts:;- a;all: '0';
			main/orders-dev.yaml                       | port: '10';hosts:;- a;all: '0';
			feature(_)x/orders-dev.json                | {"port":"10","hosts":["a"],"all":"0"}
			orders-dev.json?resolvePlaceholders=false  | {"port":"1${all}","hosts":["a"],"all":"0"}
			orders-eu-west-1.json                      | {"port":"2","all":"0"}
			orders-eu-west-2.json                      | {"all":"0"}
			billing,orders-dev.json                    | {"port":"10","hosts":["a"],"all":"0"}
			""")
	void fileHasTheMergedProperties(String path, String content) {
		write("application", "default", "all", "0");
		write("orders", "dev", "port", "1${all}");
		write("orders", "dev", "hosts[0]", "a");
		write("orders", "eu-west-1", "port", "2");
		HttpResponse<String> response = this.http.get("/config-server/" + path);
		assertThat(response.body()).isEqualTo(content.replace(';', '\n'));
		assertThat(Http.header(response, "Content-Type"))
			.isEqualTo(path.contains(".json") ? "application/json" : "text/plain;charset=UTF-8");
	}

	@Test
	void fileWithoutProfileReturnsNotFound() {
		assertThat(this.http.get("/config-server/orders.yml").statusCode()).isEqualTo(404);
		assertThat(this.http.get("/config-server/main/orders.yml").statusCode()).isEqualTo(404);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			reader:APP              | APP/open               | 200
			reader:APP              | APP-open.yml           | 200
			reader:APP              | APP,other/open         | 403
			reader:APP              | APP,other-open.yml     | 403
			reader:APP              | application/open       | 403
			reader:other            | APP-open.yml           | 403
			none                    | ,/open                 | 403
			reader:APP              | APP/own                | 403
			editor:APP              | APP-own.yml            | 403
			reader:APP              | APP/shared             | 403
			reader:APP,client:other | APP,other/own          | 403
			client:APP              | APP/own,shared         | 200
			operator:APP            | APP-own,shared.json    | 200
			""")
	void rolesAreRequiredForApplicationsAndTheirSecrets(String authorities, String path, int status) throws Exception {
		write("application", "open", "a", "1");
		writeSecret(this.application, "own", "a", "planted");
		writeSecret("application", "shared", "b", "planted");
		MockHttpServletResponse response = getAs(authorities, path);
		assertThat(response.getStatus()).isEqualTo(status);
		assertThat(response.getContentAsString().contains("planted")).isEqualTo(status == 200 && path.contains("own"));
	}

	@Test
	void fileNameIsSplitWithoutRegardToApplicationsThatTheUserMayNotRead() throws Exception {
		write(this.application + "-eu", "west", "hidden", "1");
		write(this.application, "default", "own", "2");
		assertThat(getAs("reader:APP", "APP-eu-west.json").getContentAsString()).isEqualTo("{\"own\":\"2\"}");
	}

	@Test
	void secretIsNeitherResolvedNorLogged() {
		writeSecret(this.application, "dev", "a", "planted${b}");
		write(this.application, "dev", "b", "${a}!");
		assertThat(this.http.get("/config-server/" + this.application + "-dev.json").body())
			.isEqualTo("{\"a\":\"planted${b}\",\"b\":\"planted${b}!\"}");
		assertThat(new CloudEnvironment.PropertySource("shop", Map.of("a", "planted"), Set.of("a")))
			.hasToString("shop");
	}

	@Test
	void secretThatCannotBeDecryptedFailsTheRequest() {
		write(this.application, "default", "a", "weaker");
		Change change = Change.put(new EntryId(this.application, "dev", "a"), new Content("AAAA", "lost"),
				Precondition.NONE);
		this.vr.execute(new ApplyChanges("put", List.of(change), null, null, null));
		HttpResponse<String> response = this.http.get("/config-server/" + this.application + "/dev");
		// A rotation in another test of this service would fail on the entry
		this.http.delete("/api/v1/configs/" + this.application + "/dev/a");
		assertThat(response.statusCode()).isEqualTo(500);
		assertThat(response.body()).contains("config.secrets.keys.lost").doesNotContain("weaker", "AAAA");
	}

	@Test
	void refreshingClientGetsEverySourceWithItsPosition() {
		HttpResponse<String> written = this.http.put("/api/v1/configs/" + this.application + "/dev/a", "1");
		ReadToken token = ReadToken.parse(Http.requiredHeader(written, "VR-Token"));
		Position awaited = new Position(token.groupId(), token.opNumber());
		String path = "/config-server/" + this.application + "/dev";
		assertThat(Http.json(this.http.get(path, "X-Config-State", awaited.toString())).get("propertySources"))
			.hasSize(4)
			.allMatch((source) -> Position.parse(source.get("source").get("config.client.position").asString())
				.orElseThrow()
				.includes(awaited));
		assertThat(this.http.get(path, "X-Config-State", "foreign").body()).doesNotContain("config.client.position");
		assertThat(this.http.get(path, "X-Config-State", token.groupId() + ":999999999").statusCode()).isEqualTo(503);
		assertThat(this.http.get(path, "X-Config-State", UUID.randomUUID() + ":1").statusCode()).isEqualTo(503);
	}

	@Test
	void numberOfNamesIsLimited() {
		assertThat(this.http.get("/config-server/app/" + "a,".repeat(50) + "a").statusCode()).isEqualTo(400);
	}

	private MockHttpServletResponse getAs(String authorities, String path) throws Exception {
		SecurityContextHolder.getContext()
			.setAuthentication(new TestingAuthenticationToken("user", "",
					authorities.replace("APP", this.application).split(",")));
		try {
			return MockMvcBuilders.webAppContextSetup(this.context)
				.build()
				.perform(MockMvcRequestBuilders.get("/config-server/" + path.replace("APP", this.application)))
				.andReturn()
				.getResponse();
		}
		finally {
			SecurityContextHolder.clearContext();
		}
	}

	private void writeSecret(String name, String profile, String key, String value) {
		String path = "/api/v1/configs/" + name + "/" + profile + "/" + key;
		assertThat(this.http.putBody(path, "{\"secret\":true,\"value\":\"" + value + "\"}").statusCode())
			.isEqualTo(201);
		this.written.add(path);
	}

	private void write(String name, String profile, String key, String value) {
		String path = "/api/v1/configs/" + name + "/" + profile + "/" + UriUtils.encode(key, StandardCharsets.UTF_8);
		assertThat(this.http.put(path, value).statusCode()).isEqualTo(201);
		this.written.add(path);
	}

	/** Return the names of the non-empty sources. */
	private static List<String> names(JsonNode environment) {
		List<String> names = new ArrayList<>();
		environment.get("propertySources").forEach((source) -> {
			if (!source.get("source").isEmpty()) {
				names.add(source.get("name").stringValue());
			}
		});
		return names;
	}

}
