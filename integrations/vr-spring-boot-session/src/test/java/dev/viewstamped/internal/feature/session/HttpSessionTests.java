package dev.viewstamped.internal.feature.session;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.session.ReplicatedSessionRepository;
import dev.viewstamped.session.autoconfigure.VrSessionAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.security.jackson.SecurityJacksonModules;
import org.springframework.web.util.UriComponentsBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the same requests against Tomcat's own sessions and against a group of two
 * replicas that serve requests in turn.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class HttpSessionTests {

	private static final AtomicInteger TURN = new AtomicInteger();

	private static final AtomicInteger CALLS = new AtomicInteger();

	private static final AtomicInteger READS = new AtomicInteger();

	private static ConfigurableApplicationContext tomcat;

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		tomcat = new SpringApplicationBuilder(ShopApplication.class)
			.properties("server.port=0", "vr.enabled=false", "server.servlet.session.timeout=0",
					"spring.autoconfigure.exclude=" + VrSessionAutoConfiguration.class.getName())
			.run();
		cluster = EmbeddedVrCluster.of(ShopApplication.class, CallCounter.class)
			.size(2)
			.property("server.servlet.session.timeout", "0")
			.build();
		cluster.start();
	}

	@AfterAll
	static void stop() {
		tomcat.close();
		cluster.close();
	}

	@ParameterizedTest
	@EnumSource
	void sessionScopedBeanCountsEveryRequest(Store store) {
		Browser browser = store.browser();
		for (int i = 1; i <= 50; i++) {
			assertThat(browser.text("/count")).isEqualTo("" + i);
		}
	}

	@ParameterizedTest
	@EnumSource
	void changesInPlaceAreSaved(Store store) {
		Browser browser = store.browser();
		List.of("/add", "/add", "/add-and-fail", "/add-late", "/add-callable", "/add-async").forEach(browser::get);
		assertThat(browser.text("/cart")).isEqualTo("[plain, plain, failed, late, callable, async]");
	}

	@ParameterizedTest
	@EnumSource
	void invalidateAfterChangingTheIdLogsOut(Store store) {
		Browser browser = store.browser().logIn("ann");
		Browser thief = browser.duplicate();
		assertThat(thief.text("/me")).isEqualTo("ann");
		assertThat(browser.text("/quit")).isEqualTo("[]");
		assertThat(thief.get("/me").statusCode()).isEqualTo(302);
		assertThat(browser.get("/me").statusCode()).isEqualTo(302);
	}

	@ParameterizedTest
	@EnumSource
	void logoutInvalidatesSessionWhoseIdWasChangedConcurrently(Store store) throws InterruptedException {
		Browser browser = store.browser().logIn("amy");
		ShopApplication.polling = new CountDownLatch(1);
		ShopApplication.resume = new CountDownLatch(1);
		CompletableFuture<HttpResponse<String>> logout = get(browser.duplicate(), "/quit-slowly");
		ShopApplication.polling.await();
		browser.get("/change-id");
		assertThat(browser.text("/me")).isEqualTo("amy");
		ShopApplication.resume.countDown();
		assertThat(logout.join().body()).isEqualTo("out");
		assertThat(browser.get("/me").statusCode()).isEqualTo(302);
	}

	@ParameterizedTest
	@EnumSource
	void timeoutOfZeroOrLessNeverExpires(Store store) {
		Browser browser = store.browser().logIn("bob");
		assertThat(browser.text("/me")).isEqualTo("bob");
		for (String seconds : List.of("600", "0", "-5")) {
			browser.get("/timeout?seconds=" + seconds);
			assertThat(browser.text("/timeout")).isEqualTo(seconds);
			assertThat(browser.text("/me")).isEqualTo("bob");
		}
	}

	@ParameterizedTest
	@EnumSource
	void maximumSessionsExpiresTheLeastRecentlyUsed(Store store) {
		Browser first = store.browser().logIn("cat");
		Browser second = store.browser().logIn("cat");
		// Both session stores compare times with millisecond precision
		long loggedInMillis = System.currentTimeMillis();
		Awaitility.await().until(() -> System.currentTimeMillis() > loggedInMillis + 1);
		assertThat(first.text("/me")).isEqualTo("cat");
		Browser third = store.browser().logIn("cat");
		assertThat(second.text("/me")).contains("expired");
		assertThat(first.text("/me")).isEqualTo("cat");
		assertThat(third.text("/me")).isEqualTo("cat");
	}

	@ParameterizedTest
	@EnumSource
	void longPollUndoesNeitherALoginNorAChange(Store store) throws InterruptedException {
		Browser browser = store.browser();
		browser.get("/add");
		ShopApplication.polling = new CountDownLatch(1);
		ShopApplication.resume = new CountDownLatch(1);
		CompletableFuture<String> poll = CompletableFuture.supplyAsync(() -> browser.text("/poll"));
		ShopApplication.polling.await();
		browser.logIn("dan").get("/add");
		ShopApplication.resume.countDown();
		assertThat(poll.join()).isEqualTo("news");
		assertThat(browser.text("/me")).isEqualTo("dan");
		assertThat(browser.text("/cart")).isEqualTo("[plain, plain]");
	}

	@ParameterizedTest
	@EnumSource
	void oidcLoginWorks(Store store) {
		Browser browser = store.browser();
		assertThat(logInWithOidc(browser).statusCode()).isEqualTo(302);
		assertThat(browser.text("/me")).isEqualTo("olga");
	}

	@Test
	@Tag("thorough")
	void loginAndLogoutReadTheSessionOnceEach() {
		try (EmbeddedVrCluster single = EmbeddedVrCluster.of(ShopApplication.class, CallCounter.class)
			.size(1)
			.property("shop.limit-sessions", false)
			.build()) {
			single.start();
			Browser browser = new Browser(() -> single.baseUrl(0));
			browser.get("/add");
			int before = READS.get();
			browser.logIn("hal").send("POST", "/logout");
			assertThat(READS).hasValue(before + 2);
		}
	}

	@ParameterizedTest
	@EnumSource
	void errorPageOfAnEarlierRequestDoesNotUndoALogin(Store store) throws InterruptedException {
		Browser browser = store.browser();
		browser.get("/add");
		ShopApplication.polling = new CountDownLatch(1);
		ShopApplication.resume = new CountDownLatch(1);
		CompletableFuture<HttpResponse<String>> slow = get(browser, "/fail-slowly");
		ShopApplication.polling.await();
		browser.logIn("ida");
		ShopApplication.resume.countDown();
		assertThat(slow.join().statusCode()).isEqualTo(404);
		assertThat(browser.text("/me")).isEqualTo("ida");
	}

	@Test
	void applicationReadsItsOwnSessionAsItIsStored() throws InterruptedException {
		Browser browser = Store.GROUP.browser();
		browser.get("/add");
		ShopApplication.polling = new CountDownLatch(1);
		ShopApplication.resume = new CountDownLatch(1);
		CompletableFuture<HttpResponse<String>> slow = get(browser, "/read-again");
		ShopApplication.polling.await();
		browser.get("/add");
		ShopApplication.resume.countDown();
		assertThat(slow.join().body()).isEqualTo("[plain, plain]");
	}

	@Test
	void readingTheOnlySessionOfAUserCostsOneCall() {
		Browser browser = Store.GROUP.browser().logIn("eve");
		int before = CALLS.get();
		browser.get("/me");
		assertThat(CALLS).hasValue(before + 1);
	}

	@Test
	void unreadablePrincipalLogsOutWithoutDestroyingTheSession(CapturedOutput output) {
		Browser browser = new Browser(() -> cluster.baseUrl(0)).logIn("fay");
		ShopApplication.customerChanged = true;
		try {
			assertThat(browser.get("/me").statusCode()).isEqualTo(302);
			assertThat(browser.get("/login").statusCode()).isEqualTo(200);
			assertThat(
					cluster.replica(0).getBean(ReplicatedSessionRepository.class).findByPrincipalName("fay").values())
				.singleElement()
				.satisfies(
						(session) -> assertThat(session.getAttributeNames()).doesNotContain("SPRING_SECURITY_CONTEXT"));
			assertThat(output.getAll().lines().filter((line) -> line.contains("is treated as absent"))).singleElement()
				.asString()
				.contains("ShopApplication$Customer");
			ShopApplication.customerChanged = false;
			assertThat(browser.text("/me")).as("in a release that can read the attribute").isEqualTo("fay");
			ShopApplication.customerChanged = true;
			logInWithOidc(browser);
			assertThat(browser.text("/me")).isEqualTo("olga");
		}
		finally {
			ShopApplication.customerChanged = false;
		}
	}

	@Test
	void jsonThatCannotBeReadBackIsRefusedWithTheCause(CapturedOutput output) {
		try (EmbeddedVrCluster json = EmbeddedVrCluster.of(ShopApplication.class, Json.class).size(1).build()) {
			json.start();
			assertThat(logInWithOidc(new Browser(() -> json.baseUrl(0))).statusCode()).isEqualTo(500);
			assertThat(output).contains("cannot read back its own output");
		}
	}

	@Test
	@Tag("thorough")
	void withoutAQuorumARequestWaitsOnce() {
		try (EmbeddedVrCluster small = EmbeddedVrCluster.of(ShopApplication.class, CallCounter.class)
			.size(2)
			.property("shop.limit-sessions", false)
			.property("vr.timing.request-timeout", "1500ms")
			.build()) {
			small.start();
			Browser browser = new Browser(() -> small.baseUrl(0));
			Awaitility.await().until(() -> browser.logIn("gus").text("/me").equals("gus"));
			small.kill(1);
			Browser visitor = new Browser(() -> small.baseUrl(0));
			int before = CALLS.get();
			List<HttpResponse<String>> responses = List
				.of(get(browser, "/me"), get(visitor.duplicate(), "/me"), get(browser, "/public"), get(visitor, "/add"))
				.stream()
				.map(CompletableFuture::join)
				.toList();
			assertThat(responses).extracting(HttpResponse::statusCode).containsExactly(503, 503, 200, 500);
			assertThat(CALLS).hasValue(before + responses.size());
			assertThat(responses.get(0).headers().firstValue("Retry-After")).hasValue("1");
			assertThat(responses.get(0).headers().firstValue("Content-Type")).hasValue("application/problem+json");
			assertThat(responses.get(3).headers().firstValue("Retry-After")).isEmpty();
			assertThat(responses.get(3).body()).contains("session-not-saved");
		}
	}

	private static CompletableFuture<HttpResponse<String>> get(Browser browser, String path) {
		return CompletableFuture.supplyAsync(() -> browser.get(path), (task) -> new Thread(task).start());
	}

	private static HttpResponse<String> logInWithOidc(Browser browser) {
		String provider = browser.get("/oauth2/authorization/idp").headers().firstValue("Location").orElseThrow();
		Map<String, String> query = UriComponentsBuilder.fromUriString(provider)
			.build()
			.getQueryParams()
			.toSingleValueMap();
		return browser.get("/login/oauth2/code/idp?code=%s&state=%s".formatted(query.get("nonce"), query.get("state")));
	}

	enum Store {

		TOMCAT, GROUP;

		Browser browser() {
			return new Browser(() -> (this == GROUP) ? cluster.baseUrl(TURN.incrementAndGet() % 2)
					: "http://localhost:" + tomcat.getEnvironment().getProperty("local.server.port"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class CallCounter {

		@Bean
		CommandObserver callCounter() {
			return (name, outcome, nanos) -> {
				CALLS.addAndGet(name.startsWith("vr.session.") ? 1 : 0);
				READS.addAndGet(name.equals("vr.session.find") ? 1 : 0);
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Json {

		@Bean
		ConversionService springSessionConversionService() {
			JsonMapper mapper = JsonMapper.builder()
				.addModules(SecurityJacksonModules.getModules(getClass().getClassLoader()))
				.build();
			GenericConversionService service = new GenericConversionService();
			service.addConverter(Object.class, byte[].class, mapper::writeValueAsBytes);
			service.addConverter(byte[].class, Object.class, (bytes) -> mapper.readValue(bytes, Object.class));
			return service;
		}

	}

}
