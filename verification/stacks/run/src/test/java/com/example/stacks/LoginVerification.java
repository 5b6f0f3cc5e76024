package com.example.stacks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static com.example.stacks.Instances.HTTP_PORT;
import static com.example.stacks.Instances.send;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Logs in at three processes, with a real OpenID provider. Needs Node.js 26. See
 * {@code docs/guide/sessions.md}.
 */
class LoginVerification {

	private static final int PROVIDER_PORT = 23070;

	private static final String PROVIDER = "http://127.0.0.1:" + PROVIDER_PORT;

	private static final Pattern FORM = Pattern
		.compile("(?s)action=\"([^\"]+)\".*?name=\"(prompt|xsrf)\" value=\"([^\"]+)\"");

	private static ChildProcess provider;

	/** The instances that the load balancer uses. */
	private volatile List<Integer> running = List.of(0, 1, 2);

	private final AtomicInteger turn = new AtomicInteger();

	@BeforeAll
	static void startProvider() throws Exception {
		Path folder = Files.createDirectories(Path.of("target", "provider"));
		FileSystemUtils.copyRecursively(Path.of("src/test/provider"), folder);
		Path log = folder.resolve("provider.log");
		ChildProcess npm = Launcher.of("npm", "install", "--no-audit", "--engine-strict").directory(folder).start(log);
		assertThat(npm.awaitExit(Duration.ofMinutes(10))).as("exit code of %s", npm).isZero();
		provider = Launcher.of("node", "provider.mjs", "" + PROVIDER_PORT, "" + HTTP_PORT).directory(folder).start(log);
		provider.awaitReady(Instances.TIMEOUT, () -> send("GET", PROVIDER_PORT, "/test/refreshes").status() == 200);
	}

	@AfterAll
	static void stopProvider() {
		provider.kill();
	}

	@ParameterizedTest
	@ValueSource(strings = { "gateway", "logins" })
	void loginsHoldThroughAKillAndARollout(String module) throws Exception {
		String client = "-Dspring.security.oauth2.client.";
		String route = "-Dspring.cloud.gateway.server.webflux.routes[0].";
		try (Instances instances = new Instances("logins-" + module, module, true, "-Dlogins=true",
				"-XX:+AllowRedefinitionToAddDeleteMethods", "-Djdk.attach.allowAttachSelf=true",
				client + "provider.idp.issuer-uri=" + PROVIDER, client + "registration.idp.client-id=shop",
				client + "registration.idp.client-secret=the-client-secret", client + "registration.idp.scope=openid",
				route + "id=me", route + "uri=" + PROVIDER, route + "predicates[0]=Path=/api/**",
				route + "filters[0]=TokenRelay=", route + "filters[1]=StripPrefix=1")) {
			instances.startAll();
			assertThat(instances.log(0)).doesNotContain("keeps parts of a login");
			List<Browser> ann = IntStream.range(0, 4).mapToObj((i) -> new Browser().logIn("ann")).toList();
			Browser bob = new Browser().logIn("bob");
			List<String> tokens = IntStream.range(0, 3)
				.mapToObj((i) -> new Browser().post("/ott/generate", "username=cat").body())
				.toList();
			verify(ann.get(0), ann.get(1), bob, tokens.get(0));

			int primary = instances.primary();
			instances.kill(primary);
			this.running = List.of((primary + 1) % 3, (primary + 2) % 3);
			verify(ann.get(1), ann.get(2), bob, tokens.get(1));
			instances.start(primary);
			instances.awaitReady(primary);

			instances.addOption("-Dlogins.refresh-once=true");
			for (int id = 0; id < 3; id++) {
				instances.stop(id);
				assertNotBlocked(instances, id);
				instances.start(id);
				instances.awaitReady(id);
			}
			this.running = List.of(0, 1, 2);
			verify(ann.get(2), ann.get(3), bob, tokens.get(2));
			verifyRefreshByOlderLogin();
			verifyOneRefresh();
			IntStream.range(0, 3).forEach((id) -> assertNotBlocked(instances, id));
		}
	}

	private static void assertNotBlocked(Instances instances, int id) {
		assertThat(instances.log(id).lines()).noneMatch(
				(line) -> line.startsWith("Blocked by") && line.contains("dev.viewstamped.internal.feature.login"));
	}

	private void verify(Browser leaving, Browser sameUser, Browser otherUser, String oneTimeToken) {
		this.running.forEach((id) -> assertThat(leaving.get("/api/me").body()).contains("\"ann\""));
		send("POST", PROVIDER_PORT, "/test/log-out-at/" + nextInstance());
		leaving.submitForms(leaving.get(PROVIDER + "/session/end"), "logout=yes");
		this.running.forEach((id) -> assertThat(leaving.get("/me").statusCode()).isEqualTo(302));
		this.running.forEach((id) -> assertThat(sameUser.get("/me").body()).isEqualTo("ann"));
		this.running.forEach((id) -> assertThat(otherUser.get("/api/me").body()).contains("\"bob\""));
		assertThat(inParallel(20, (i) -> {
			Browser browser = new Browser();
			browser.post("/login/ott", "token=" + oneTimeToken);
			return browser.get("/me").body();
		})).containsOnlyOnce("cat");
	}

	private void verifyRefreshByOlderLogin() {
		Browser older = new Browser().logIn("stale-too");
		Browser newer = new Browser().logIn("stale-too");
		assertThat(older.get("/api/me").body()).contains("\"stale-too\"");
		assertThat(newer.get("/api/me").body()).contains("\"stale-too\"");
	}

	private void verifyOneRefresh() {
		List<Browser> browsers = List.of(new Browser().logIn("stale"), new Browser().logIn("stale"));
		int before = Integer.parseInt(send("GET", PROVIDER_PORT, "/test/refreshes").body());
		assertThat(inParallel(6, (i) -> browsers.get(i % 2).get("/api/me").body()))
			.allMatch((body) -> body.contains("\"stale\""));
		assertThat(send("GET", PROVIDER_PORT, "/test/refreshes").body()).isEqualTo(Integer.toString(before + 1));
	}

	private static List<String> inParallel(int count, IntFunction<String> request) {
		return IntStream.range(0, count)
			.mapToObj((i) -> CompletableFuture.supplyAsync(() -> request.apply(i), (task) -> new Thread(task).start()))
			.toList()
			.stream()
			.map(CompletableFuture::join)
			.toList();
	}

	private int nextInstance() {
		List<Integer> ids = this.running;
		return ids.get(this.turn.incrementAndGet() % ids.size());
	}

	/** A browser behind a load balancer that takes the instances in turn. */
	private final class Browser {

		private final HttpClient client = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.cookieHandler(new CookieManager())
			.build();

		Browser logIn(String user) {
			submitForms(get("/oauth2/authorization/idp"), "password=any&login=" + user);
			assertThat(get("/me").body()).isEqualTo(user);
			return this;
		}

		/** Follow redirects, and fill in the provider's forms until there is no other. */
		void submitForms(HttpResponse<String> first, String fields) {
			HttpResponse<String> response = first;
			while (true) {
				Matcher form = FORM.matcher(response.body());
				if (response.statusCode() / 100 == 3) {
					response = get(
							response.uri().resolve(response.headers().firstValue("Location").orElseThrow()).toString());
				}
				else if (response.uri().getPort() == PROVIDER_PORT && form.find()) {
					response = post(form.group(1), form.group(2) + "=" + form.group(3) + "&" + fields);
				}
				else {
					return;
				}
			}
		}

		HttpResponse<String> get(String address) {
			return exchange(request(address));
		}

		HttpResponse<String> post(String address, String form) {
			return exchange(request(address).header("Content-Type", "application/x-www-form-urlencoded")
				.POST(HttpRequest.BodyPublishers.ofString(form)));
		}

		private HttpRequest.Builder request(String address) {
			return (address.startsWith(PROVIDER) ? HttpRequest.newBuilder(URI.create(address))
					: Instances.request(HTTP_PORT + nextInstance(), address.replaceFirst("http://[^/]+", "")))
				.header("Accept", "text/html,*/*");
		}

		private HttpResponse<String> exchange(HttpRequest.Builder request) {
			try {
				return this.client.send(request.build(), HttpResponse.BodyHandlers.ofString());
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
