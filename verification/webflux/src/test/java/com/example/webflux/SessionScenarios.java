package com.example.webflux;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What a reactive session repository does, whether it is ours or Spring Session's for
 * Redis.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SessionScenarios {

	abstract Browser browser();

	@Test
	void attributeIsSharedUntilTheSessionIsInvalidated() {
		Browser browser = browser();
		browser.get("/get/cart");
		assertThat(browser.cookie).doesNotContain("SESSION");
		browser.post("/put/cart");
		Browser thief = browser.duplicate();
		assertThat(browser.get("/get/cart")).isEqualTo("[a]");
		browser.post("/invalidate");
		assertThat(browser.cookie).isEqualTo("SESSION=");
		assertThat(thief.get("/get/cart")).isEqualTo("null");
	}

	@Test
	void onlyAStartedSessionGetsACookie() {
		for (String steps : List.of("read", "change-id", "put,remove", "start", "read,put", "change-id,put")) {
			Browser browser = browser();
			assertThat(browser.post("/save/" + steps).statusCode()).isEqualTo(200);
			assertThat(browser.cookie.startsWith("SESSION=")).as(steps).isEqualTo(steps.matches("start|.*put"));
			assertThat(browser.get("/get/cart")).as(steps).isEqualTo(steps.endsWith("put") ? "[a]" : "null");
		}
	}

	@Test
	void sessionIsFoundByItsPrincipalNameAttribute() {
		Browser browser = browser();
		browser.post("/name/eve");
		assertThat(browser.get("/sessions/eve")).isEqualTo("1");
		browser.post("/name/joe");
		assertThat(browser.get("/sessions/eve") + browser.get("/sessions/joe")).isEqualTo("01");
	}

	@Test
	@Tag("thorough")
	void loginReplacesTheIdAndKeepsTheAttributes() {
		Browser browser = browser();
		browser.post("/put/cart");
		Browser thief = browser.duplicate();
		browser.logIn("ann");
		assertThat(browser.get("/me") + browser.get("/get/cart")).isEqualTo("ann[a]");
		assertThat(thief.get("/me") + thief.get("/get/cart")).isEqualTo("nobodynull");
		browser.post("/logout");
		assertThat(browser.get("/me")).isEqualTo("nobody");
	}

	@Test
	@Tag("thorough")
	void secondLoginEndsTheFirst() {
		Browser first = browser().logIn("bob");
		Browser second = browser().logIn("bob");
		assertThat(first.get("/me") + " " + second.get("/me")).isEqualTo("nobody bob");
	}

	@Test
	@Tag("thorough")
	void parallelRequestsKeepEachOthersChanges() throws Exception {
		Browser browser = browser();
		browser.post("/put/cart");
		during(browser, "first", () -> browser.post("/put/second"));
		assertThat(browser.get("/get/first") + browser.get("/get/second")).isEqualTo("[a][a]");
	}

	@Test
	@Tag("thorough")
	void idleSessionExpires() {
		Browser browser = browser();
		browser.post("/put/cart");
		browser.post("/expire");
		await().atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(1500))
			.until(() -> browser.get("/get/cart").equals("null"));
	}

	@Test
	@Tag("thorough")
	void requestFromBeforeALoginGetsNoIdForIt() throws Exception {
		Browser victim = browser();
		victim.post("/put/cart");
		Browser attacker = victim.duplicate();
		during(attacker, "change-id", () -> victim.logIn("ann"));
		assertThat(attacker.get("/me")).isNotEqualTo("ann");
		assertThat(victim.get("/me")).isEqualTo("ann");
	}

	@Test
	@Tag("thorough")
	void requestFromBeforeALogoutDoesNotRestoreTheLogin() throws Exception {
		Browser browser = browser().logIn("ann");
		during(browser.duplicate(), "refresh", () -> browser.post("/logout"));
		assertThat(browser.get("/me")).isEqualTo("nobody");
	}

	/**
	 * Do something after a request has loaded its session, and before it acts.
	 */
	static HttpResponse<String> during(Browser browser, String action, Runnable meanwhile) throws InterruptedException {
		CompletableFuture<HttpResponse<String>> response = browser.send("POST", "/paused/" + action);
		CompletableFuture<Void> paused = Shop.PAUSED.take();
		meanwhile.run();
		paused.complete(null);
		return response.join();
	}

}
