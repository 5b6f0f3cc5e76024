package dev.viewstamped.sample.config.security;

import java.net.HttpCookie;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.sample.config.ConfigServiceApplication;
import dev.viewstamped.sample.config.Http;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for sessions and OpenID Connect, with two embedded replicas that take turns as
 * they would behind a load balancer.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("thorough")
class SignInTests {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final String ENTRY = "/api/v1/configs/shop/prod/";

	private static final String SESSION = "/api/v1/session";

	private static Issuer issuer;

	private static ConfigurableApplicationContext context;

	private static Http first;

	private static Http second;

	private static Http management;

	private final Map<String, String> cookies = new HashMap<>();

	@BeforeAll
	static void start() throws Exception {
		issuer = new Issuer();
		String client = "--spring.security.oauth2.client.";
		String jwt = "--spring.security.oauth2.resourceserver.jwt.";
		context = new SpringApplicationBuilder(ConfigServiceApplication.class).run("--server.port=0",
				"--management.server.port=0", "--management.server.address=localhost", "--vr.embedded.replicas=2",
				"--spring.config.import=classpath:users.yaml", "--config.security.roles-claim=realm_access.roles",
				client + "registration.company.client-id=" + Issuer.AUDIENCE,
				client + "registration.company.client-secret=secret",
				client + "registration.company.client-name=<Company>", client + "registration.company.scope=openid",
				client + "provider.company.issuer-uri=" + issuer.url(),
				client + "provider.company.user-name-attribute=preferred_username", jwt + "issuer-uri=" + issuer.url(),
				jwt + "audiences=" + Issuer.AUDIENCE, jwt + "principal-claim-name=preferred_username");
		GroupMonitor group = context.getBean(GroupMonitor.class);
		Awaitility.await().atMost(TIMEOUT).until(() -> group.status().available());
		List<GroupStatus.Member> members = Objects.requireNonNull(group.status().replica()).members();
		first = new Http("http://" + members.get(0).address());
		second = new Http("http://" + members.get(1).address());
		management = new Http("http://localhost:" + context.getEnvironment().getProperty("local.management.port"));
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> second.get("/api/v1/configs", AccessTableTests.basic("reader")).statusCode() == 200);
	}

	@AfterAll
	static void stop() {
		context.close();
		issuer.close();
	}

	@Test
	void browserReturnsToItsPageAfterSigningIn() {
		HttpResponse<String> page = send(management, "GET", "/vr-console/", null, "Accept", "text/html");
		String login = Http.requiredHeader(page, "Location");
		assertThat(Http.header(signIn(management, login, "root", "password"), "Location")).isEqualTo("/vr-console/");
		assertThat(send(management, "GET", "/vr-console/", null).statusCode()).isEqualTo(200);
		assertThat(Http.json(send(second, "GET", SESSION, null)).get("user").asString()).isEqualTo("root");
	}

	@Test
	void transportSecretSignsNobodyIn() {
		for (String property : List.of("vr.transport.secret", "config.security.session-key")) {
			MockHttpServletResponse forged = new MockHttpServletResponse();
			new EncryptedCookies(context.getEnvironment().getRequiredProperty(property), Clock.systemUTC()).write(
					"config-session",
					new JWTClaimsSet.Builder().subject("mallory")
						.claim("start", 1)
						.claim("roles", List.of("operator:*")),
					TIMEOUT, new MockHttpServletRequest(), forged);
			assertThat(
					second.get(SESSION, "Cookie", "config-session=" + forged.getCookies()[0].getValue()).statusCode())
				.as(property)
				.isEqualTo(property.startsWith("vr.") ? 401 : 200);
		}
	}

	@Test
	void signInNeverLeadsToAnotherSite() {
		assertThat(Http.header(signIn(first, "/login?continue=//example.com/", "reader", "password"), "Location"))
			.isEqualTo("/");
	}

	@Test
	void wrongPasswordOrMissingTokenOpensNoSession() {
		String location = Http.requiredHeader(signIn(first, "/login", "reader", "wrong"), "Location");
		assertThat(send(second, "GET", location, null).body()).contains("the password is wrong");
		assertThat(form(first, "/login", "username=reader&password=password").statusCode()).isEqualTo(403);
		assertThat(this.cookies).containsOnlyKeys("XSRF-TOKEN");
	}

	@Test
	void pageWithoutSessionGetsNoPasswordDialog() {
		HttpResponse<String> response = first.get(SESSION, "Sec-Fetch-Site", "same-origin");
		assertThat(response.statusCode()).isEqualTo(401);
		assertThat(Http.header(response, "WWW-Authenticate")).isNull();
	}

	@Test
	void writeWithCookieNeedsCsrfToken() {
		signIn(first, "/login", "editor", "password");
		assertThat(send(second, "PUT", ENTRY + "cookie", "{\"value\":\"1\"}").statusCode()).isEqualTo(403);
		assertThat(send(second, "PUT", ENTRY + "cookie", "{\"value\":\"1\"}", csrf(first, SESSION)).statusCode())
			.isEqualTo(201);
	}

	@Test
	void signOutEndsCopiesOfTheCookieOnAllReplicas() {
		signIn(first, "/login", "client", "password");
		String copy = "config-session=" + this.cookies.get("config-session");
		assertThat(second.get(SESSION, "Cookie", copy).statusCode()).isEqualTo(200);
		assertThat(send(first, "POST", "/logout", null, csrf(first, SESSION)).statusCode()).isEqualTo(302);
		assertThat(this.cookies).doesNotContainKey("config-session");
		for (Http replica : List.of(first, second)) {
			Awaitility.await().atMost(TIMEOUT).until(() -> replica.get(SESSION, "Cookie", copy).statusCode() == 401);
		}
		signIn(second, "/login", "client", "password");
		assertThat(send(first, "GET", SESSION, null).statusCode()).isEqualTo(200);
	}

	@Test
	void oidcSignInStartsOnOneReplicaAndEndsOnAnother() throws Exception {
		assertThat(first.get("/login").body()).contains("href=\"oauth2/authorization/company?continue=/\"",
				"&lt;Company&gt;");
		// The provider's user is not the configured user of the same name
		String callback = issuer.authorize(startOidc(), issuer.claims("root", "editor:shop", "offline_access"));
		assertThat(Http.header(send(second, "GET", callback, null), "Location")).isEqualTo("/vr-console/");
		assertThat(this.cookies).containsOnlyKeys("config-session");
		JsonNode session = Http.json(send(first, "GET", SESSION, null));
		assertThat(session.get("user").asString()).isEqualTo("root");
		assertThat(session.at("/roles/editor/applications").toString()).isEqualTo("[\"shop\"]");
		assertThat(send(management, "GET", "/actuator/vr", null).statusCode()).isEqualTo(403);
	}

	@Test
	void oidcSignInOfAnotherBrowserOrForAnotherClientFails() throws Exception {
		String foreign = issuer.authorize(startOidc(), issuer.claims("mallory", "operator:*"));
		String own = issuer.authorize(startOidc(), issuer.claims("bob", "operator:*").audience("another"));
		for (String callback : List.of(foreign, own)) {
			assertThat(Http.header(send(second, "GET", callback, null), "Location")).endsWith("&failed");
		}
		assertThat(this.cookies).isEmpty();
	}

	private String startOidc() {
		return Http.requiredHeader(send(first, "GET", "/oauth2/authorization/company?continue=/vr-console/", null),
				"Location");
	}

	@Test
	void bearerTokenHasTheRolesOfItsClaim() throws Exception {
		String bearer = "Bearer " + issuer.sign(issuer.claims("pipeline", "editor:shop"));
		HttpResponse<String> written = second.put(ENTRY + "token", "1", "Authorization", bearer);
		assertThat(written.statusCode()).isEqualTo(201);
		assertThat(written.headers().allValues("Set-Cookie")).isEmpty();
		assertThat(first.get(ENTRY + "token/history", "Authorization", bearer).body()).contains("\"pipeline\"");
		assertThat(first.put("/api/v1/configs/other/prod/token", "1", "Authorization", bearer).statusCode())
			.isEqualTo(403);
		assertThat(Http.json(management.get("/actuator/vr", "Authorization", bearer)).get("status").asInt())
			.isEqualTo(403);
	}

	@Test
	void bearerTokenThatIsNotValidIsRefused() throws Exception {
		try (Issuer impostor = new Issuer()) {
			Instant past = Instant.now().minusSeconds(600);
			for (String token : List.of(impostor.sign(issuer.claims("a", "reader:*")),
					issuer.sign(impostor.claims("a", "reader:*")),
					issuer.sign(issuer.claims("a", "reader:*").audience("another")),
					issuer.sign(issuer.claims("a", "reader:*")
						.issueTime(Date.from(past.minusSeconds(1)))
						.expirationTime(Date.from(past))))) {
				assertThat(Http.json(first.get("/api/v1/configs", "Authorization", "Bearer " + token))
					.get("status")
					.asInt()).isEqualTo(401);
			}
		}
	}

	@Test
	@Order(Integer.MAX_VALUE)
	@ExtendWith(OutputCaptureExtension.class)
	void operatorSignsInAndTakesStaleBackupWithoutQuorum(CapturedOutput output) {
		HttpResponse<String> crash = management.send("POST", "/actuator/vr/demo/crash/1", null,
				AccessTableTests.basic("root"));
		assertThat(crash.statusCode()).as(crash.body()).isLessThan(300);
		Awaitility.await().atMost(TIMEOUT).until(() -> !context.getBean(GroupMonitor.class).status().available());
		signIn(management, "/login", "root", "password");
		assertThat(send(management, "GET", "/actuator/vr", null).statusCode()).isEqualTo(200);
		assertThat(send(management, "POST", "/actuator/vr/backup?consistency=stale", null,
				csrf(management, "/vr-console/settings.json"))
			.statusCode()).isEqualTo(200);
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> output.getAll().contains("Operator action by root: POST /actuator/vr/backup"));
		HttpResponse<String> signOut = send(first, "POST", "/logout", null, csrf(first, SESSION));
		assertThat(signOut.statusCode()).isEqualTo(503);
		assertThat(signOut.body()).contains("You are still signed in");
		assertThat(signOut.headers().firstValue("VR-Member")).isPresent();
		assertThat(this.cookies).containsKey("config-session");
	}

	private HttpResponse<String> signIn(Http replica, String path, String user, String password) {
		Matcher token = Pattern.compile("name=\"_csrf\" value=\"([^\"]+)\"")
			.matcher(send(replica, "GET", path, null).body());
		assertThat(token.find()).isTrue();
		return form(replica, path, "username=" + user + "&password=" + password + "&_csrf=" + token.group(1));
	}

	private HttpResponse<String> form(Http replica, String path, String body) {
		return send(replica, "POST", path, body, "Content-Type", "application/x-www-form-urlencoded");
	}

	private String[] csrf(Http replica, String path) {
		JsonNode csrf = Http.json(send(replica, "GET", path, null)).get("csrf");
		return new String[] { csrf.get("header").asString(), csrf.get("token").asString() };
	}

	/**
	 * Send a request as a browser does, which shares cookies among the ports of a host.
	 */
	private HttpResponse<String> send(Http replica, String method, String path, @Nullable String body,
			String... headers) {
		String cookie = this.cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
		HttpResponse<String> response = replica.send(method, path, body,
				Stream.concat(Stream.of(headers), Stream.of("Cookie", cookie)).toArray(String[]::new));
		for (String header : response.headers().allValues("Set-Cookie")) {
			HttpCookie received = HttpCookie.parse(header).get(0);
			this.cookies.compute(received.getName(),
					(name, before) -> received.getValue().isEmpty() ? null : received.getValue());
		}
		return response;
	}

}
