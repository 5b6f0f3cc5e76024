package dev.viewstamped.sample.config.security;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.sample.config.Http;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.http.server.PathContainer;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.handler.AbstractUrlHandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;
import org.springframework.web.util.pattern.PathPatternParser;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests every endpoint against every role. The users without a prefix have their role for
 * the application {@code shop}, and those with {@code other-} for another one.
 */
@SecuredServiceTest
@Tag("thorough")
class AccessTableTests {

	private static final String ANONYMOUS = "anonymous";

	private static final List<String> USERS = List.of(ANONYMOUS, "reader", "client", "editor", "operator",
			"other-reader", "other-client", "other-editor", "other-operator", "monitor", "root");

	/**
	 * The method, the path, a pattern for the users who are allowed besides root, the
	 * status that these get, and the body.
	 */
	private static final List<Row> TABLE = """
			GET    | /api/v1/configs/shop/prod/key                   | reader,client,editor,operator | 200
			GET    | /api/v1/configs/shop/prod                       | reader,client,editor,operator | 200
			GET    | /api/v1/configs/shop/prod/key/history           | reader,client,editor,operator | 200
			GET    | /api/v1/deleted/shop/prod                       | reader,client,editor,operator | 200
			GET    | /api/v1/effective/shop/prod                     | reader,client,editor,operator | 200
			GET    | /api/v1/export/shop/prod                        | reader,client,editor,operator | 200
			GET    | /api/v1/watch?application=shop                  | reader,client,editor,operator | 200
			GET    | /config-server/shop/prod                        | reader,client,editor,operator | 200
			GET    | /config-server/shop/prod/main                   | reader,client,editor,operator | 200
			GET    | /config-server/shop-prod.yml                    | reader,client,editor,operator | 200
			GET    | /config-server/main/shop-prod.json              | reader,client,editor,operator | 200
			GET    | /config-server/shop,other/prod                  | -                             | 200
			GET    | /config-server/shop/vault                       | client,operator               | 200
			GET    | /config-server/shop-vault.properties            | client,operator               | 200
			GET    | /api/v1/configs                                 | .*(reader,client,editor,operator) | 200
			GET    | /api/v1/search?q=key                            | .*(reader,client,editor,operator) | 200
			GET    | /api/v1/export                                  | .*(reader,client,editor,operator) | 200
			GET    | /api/v1/watch                                   | .*(reader,client,editor,operator) | 200
			GET    | /api/v1/audit                                   | .*operator                    | 200
			GET    | /api/v1/audit?application=shop                  | operator                      | 200
			POST   | /api/v1/configs/shop/vault/key/history/{secret}/reveal | operator               | 200
			PUT    | /api/v1/configs/shop/prod/key                   | editor,operator               | 200 | {"value":"2"}
			POST   | /api/v1/changes/{revision}/rollback             | editor,operator               | 200,412
			POST   | /api/v1/configs/shop/prod/key/rollback          | editor,operator               | 200 | {"revision":{revision}}
			POST   | /api/v1/changes                                 | editor,operator               | 200 | {"changes":[{"application":"shop","profile":"prod","key":"key","value":"3"}]}
			POST   | /api/v1/import/shop/prod?format=json            | editor,operator               | 200 | {"key":"4"}
			POST   | /api/v1/import/shop/prod?format=json&dryRun=true | editor,operator              | 200 | {"key":"5"}
			POST   | /api/v1/import                                  | editor,operator               | 200 | {zip}
			DELETE | /api/v1/configs/shop/prod/key                   | editor,operator               | 204,404
			DELETE | /api/v1/history/shop/prod/key?retain=0          | operator                      | 200
			DELETE | /api/v1/history/shop/prod?retain=0              | operator                      | 200
			DELETE | /api/v1/history/shop?retain=0                   | operator                      | 200
			DELETE | /api/v1/history?retain=0                        | -                             | 200
			POST   | /api/v1/secrets/rotation                        | -                             | 200
			GET    | /api/v1/session                                 | (?!anonymous).*               | 200
			GET    | /                                               | (?!anonymous).*               | 200
			GET    | /ui/theme.css                                   | (?!anonymous).*               | 200
			GET    | /ui/jsdiff/none.js                              | (?!anonymous).*               | 404
			GET    | /v3/api-docs                                    | (?!anonymous).*               | 200
			GET    | /v3/api-docs.yaml                               | (?!anonymous).*               | 200
			GET    | /login                                          | .*                            | 200
			GET    | /login/theme.css                                | .*                            | 200
			GET    | /actuator/health                                | .*                            | 200
			GET    | /actuator/health/liveness                       | .*                            | 200
			GET    | /actuator/health/readiness                      | .*                            | 200
			GET    | /actuator/prometheus                            | monitor                       | 200
			GET    | /actuator                                       | -                             | 200
			GET    | /actuator/info                                  | -                             | 200
			GET    | /actuator/metrics                               | -                             | 200
			GET    | /actuator/metrics/vr.view                       | -                             | 200
			GET    | /actuator/vr                                    | -                             | 200
			GET    | /actuator/vr/activity                           | -                             | 200
			GET    | /actuator/vr/timeline                           | -                             | 200
			GET    | /actuator/vr/backups                            | -                             | 200
			GET    | /actuator/vr/maps                               | -                             | 200
			GET    | /actuator/vr/maps/audit                         | -                             | 200
			GET    | /actuator/vr/entries/entries?key=none           | -                             | 404
			POST   | /actuator/vr/backup                             | -                             | 200
			POST   | /actuator/vr/backup?consistency=stale           | -                             | 200
			POST   | /actuator/vr/leadership-transfer                | -                             | 409,422
			POST   | /actuator/vr/reconfiguration                    | -                             | 409 | {"expectedEpoch":7,"members":["localhost:1","localhost:2","localhost:3"]}
			POST   | /actuator/vr/timers/none/retry                  | -                             | 400,404
			DELETE | /actuator/vr/timers/none                        | -                             | 400,404
			DELETE | /actuator/vr/locks?name=none&fencingToken=1     | -                             | 404,409
			GET    | /actuator/vr/demo                               | -                             | 404
			POST   | /actuator/vr/demo/crash/0                       | -                             | 404
			POST   | /actuator/vr/demo/load                          | -                             | 404
			GET    | /vr-console                                     | -                             | 302
			GET    | /vr-console/                                    | -                             | 200
			GET    | /vr-console/settings.json                       | -                             | 200
			GET    | /error                                          | -                             | 500
			GET    | /webjars/none.js                                | -                             | 404
			"""
		.lines()
		.map(Row::parse)
		.toList();

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final int port;

	private final Http http;

	private final Map<String, String> variables = new HashMap<>();

	AccessTableTests(@LocalServerPort int port) {
		this.port = port;
		this.http = new Http("http://localhost:" + port);
	}

	@BeforeEach
	void storeEntries() {
		this.variables.put("{revision}",
				store("/api/v1/configs/shop/prod/key", "{\"value\":\"" + UUID.randomUUID() + "\"}"));
		this.variables.put("{secret}", store("/api/v1/configs/shop/vault/key", "{\"value\":\"1\",\"secret\":true}"));
	}

	private String store(String path, String body) {
		return Http.json(this.http.putBody(path, body, basic("root"))).get("revision").asString();
	}

	@Test
	void whatIsNotAllowedIsRefusedAndChangesNothing() throws Exception {
		List<String> before = state();
		SoftAssertions softly = new SoftAssertions();
		for (Row row : TABLE) {
			for (String user : USERS.stream().filter((each) -> !row.allows(each)).toList()) {
				HttpResponse<?> response = send(row, user);
				softly.assertThat(response.statusCode() + " " + Http.header(response, "Content-Type"))
					.as("%s %s by %s", row.method(), row.path(), user)
					.isEqualTo((user.equals(ANONYMOUS) ? 401 : 403) + " application/problem+json");
			}
		}
		softly.assertAll();
		assertThat(state()).isEqualTo(before);
	}

	@Test
	void whatIsAllowedIsServedWithoutSession() throws Exception {
		SoftAssertions softly = new SoftAssertions();
		for (Row row : TABLE) {
			for (String user : USERS.stream().filter(row::allows).toList()) {
				HttpResponse<?> response = send(row, user);
				softly.assertThat(Integer.toString(response.statusCode()))
					.as("%s %s by %s", row.method(), row.path(), user)
					.matches(row.statuses());
				softly.assertThat(response.headers().allValues("Set-Cookie"))
					.allMatch((cookie) -> cookie.startsWith("XSRF-TOKEN="));
			}
		}
		softly.assertAll();
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(this.http.get("/api/v1/audit", basic("root")).body())
				.contains("\"operate\"", "POST /actuator/vr/backup?consistency=stale"));
	}

	@Test
	void tableHasEveryMappedEndpoint(@Autowired ApplicationContext context) {
		Set<String> mapped = new TreeSet<>();
		context.getBeansOfType(RequestMappingInfoHandlerMapping.class)
			.values()
			.forEach((mapping) -> mapping.getHandlerMethods().keySet().forEach((info) -> {
				Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
				info.getPatternValues()
					.forEach((pattern) -> (methods.isEmpty() ? Set.of(RequestMethod.GET) : methods)
						.forEach((method) -> mapped.add(method + " " + pattern)));
			}));
		context.getBeansOfType(AbstractUrlHandlerMapping.class)
			.values()
			.forEach((mapping) -> mapping.getHandlerMap().keySet().forEach((pattern) -> mapped.add("* " + pattern)));
		assertThat(mapped).contains("GET /actuator/vr", "GET /api/v1/session");
		assertThat(mapped).filteredOn((endpoint) -> TABLE.stream().noneMatch((row) -> row.covers(endpoint))).isEmpty();
	}

	@Test
	void listsHaveOnlyTheUsersApplications() {
		for (String path : List.of("/api/v1/configs", "/api/v1/search?q=key", "/api/v1/audit")) {
			assertThat(this.http.get(path, basic("operator")).body()).contains("shop");
			assertThat(this.http.get(path, basic("other-operator")).body()).doesNotContain("shop");
		}
	}

	@Test
	void healthDetailsNeedOperatorOfAllOrMonitor() {
		assertThat(Http.json(this.http.get("/actuator/health")).has("components")).isFalse();
		for (String user : List.of("operator", "monitor", "root")) {
			assertThat(Http.json(this.http.get("/actuator/health", basic(user))).has("components")).as(user)
				.isEqualTo(!user.equals("operator"));
		}
	}

	@Test
	void operatorSeesContentsOfMaps() {
		assertThat(this.http.get("/actuator/vr/maps/audit", basic("root")).body()).contains("shop");
	}

	@Test
	void wrongCredentialsAreRefusedWithChallenge() {
		for (String credentials : List.of("root:wrong", "nobody:password")) {
			HttpResponse<String> response = this.http.get("/api/v1/configs", "Authorization",
					"Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
			assertThat(response.statusCode()).isEqualTo(401);
			assertThat(Http.header(response, "WWW-Authenticate")).startsWith("Basic");
			assertThat(Http.header(response, "VR-Member")).isEqualTo("0");
		}
	}

	@Test
	void crossSiteWriteWithCachedPasswordIsRefused() {
		assertThat(this.http
			.delete("/api/v1/configs/shop/prod/key", "Authorization", basic("root")[1], "Sec-Fetch-Site", "cross-site")
			.statusCode()).isEqualTo(403);
	}

	@Test
	void keysMayContainAnyCharacter() {
		assertThat(this.http.put("/api/v1/configs/shop/odd/a%2F%2F..%2F%3B%25%5C", "1", basic("editor")).statusCode())
			.isEqualTo(201);
		assertThat(this.http.get("/actuator/health/a%3Bb").statusCode()).isEqualTo(400);
	}

	/**
	 * No user's password replaces the transport secret, which the service has generated.
	 */
	@ParameterizedTest
	@CsvSource({ "vr.mode=client, vr.members", "vr.address=localhost:1, vr.join" })
	void processWithoutTransportSecretIsRefused(String kind, String addresses) {
		new WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withPropertyValues("vr.group=config", "vr.transport.secret=not-the-secret-of-the-group", kind,
					addresses + "=localhost:" + this.port)
			.run((context) -> Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(
						() -> assertThat(String.valueOf(context.getBean(GroupMonitor.class).status().condition()))
							.containsIgnoringCase("secret")));
	}

	private List<String> state() {
		return Stream
			.of("/api/v1/search?q=", "/api/v1/audit", "/api/v1/configs/shop/prod/key/history", "/actuator/vr/view",
					"/actuator/vr/epoch")
			.map((path) -> this.http.get(path, basic("root")))
			.peek((response) -> assertThat(response.statusCode()).as(response.body()).isEqualTo(200))
			.map(HttpResponse::body)
			.toList();
	}

	private HttpResponse<?> send(Row row, String user) throws IOException, InterruptedException {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://localhost:" + this.port + expand(row.path())));
		boolean zip = row.body().equals("{zip}");
		request.method(row.method(),
				BodyPublishers.ofByteArray(zip ? zip() : expand(row.body()).getBytes(StandardCharsets.UTF_8)));
		if (!row.body().isEmpty()) {
			request.header("Content-Type", zip ? "application/zip" : "application/json");
		}
		if (!user.equals(ANONYMOUS)) {
			request.headers(basic(user));
		}
		HttpResponse<InputStream> response = this.client.send(request.build(), BodyHandlers.ofInputStream());
		try (InputStream body = response.body()) {
			if (!String.valueOf(Http.header(response, "Content-Type")).startsWith("text/event-stream")) {
				body.readAllBytes();
			}
		}
		return response;
	}

	private String expand(String text) {
		for (Map.Entry<String, String> variable : this.variables.entrySet()) {
			text = text.replace(variable.getKey(), variable.getValue());
		}
		return text;
	}

	private static byte[] zip() throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
			zip.putNextEntry(new ZipEntry("shop-prod.properties"));
			zip.write("key=6".getBytes(StandardCharsets.UTF_8));
		}
		return bytes.toByteArray();
	}

	static String[] basic(String user) {
		return new String[] { "Authorization",
				"Basic " + Base64.getEncoder().encodeToString((user + ":password").getBytes(StandardCharsets.UTF_8)) };
	}

	private record Row(String method, String path, String users, String statuses, String body) {

		static Row parse(String line) {
			String[] cells = line.split("\\s*\\|\\s*");
			return new Row(cells[0], cells[1], cells[2].replace(',', '|'), cells[3].replace(',', '|'),
					(cells.length > 4) ? cells[4] : "");
		}

		boolean allows(String user) {
			return user.equals("root") || user.matches(this.users);
		}

		boolean covers(String endpoint) {
			String[] parts = endpoint.split(" ", 2);
			return (parts[0].equals("*") || parts[0].equals(this.method))
					&& PathPatternParser.defaultInstance.parse(parts[1])
						.matches(PathContainer.parsePath(this.path.split("\\?")[0]));
		}

	}

}
