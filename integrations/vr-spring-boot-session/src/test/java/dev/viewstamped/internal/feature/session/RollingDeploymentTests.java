package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.test.EmbeddedVrCluster;
import jakarta.servlet.http.HttpSession;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner.Mode;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests HTTP sessions during a rolling restart. Two browsers send their requests in turn
 * to three replicas and one client-only application.
 */
@Tag("slow")
@Tag("thorough")
class RollingDeploymentTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void sessionsSurviveRollingRestart() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(CartApplication.class)
			.property("vr.transport.trusted-network", true)
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			try (ConfigurableApplicationContext client = startClient(cluster)) {
				String clientUrl = "http://localhost:" + client.getEnvironment().getProperty("local.server.port");
				List<Supplier<String>> urls = List.of(() -> cluster.baseUrl(0), () -> cluster.baseUrl(1),
						() -> cluster.baseUrl(2), () -> clientUrl);
				List<Browser> browsers = List.of(new Browser("ann", urls), new Browser("bob", urls));
				List<CompletableFuture<Void>> running = browsers.stream().map(CompletableFuture::runAsync).toList();
				for (int memberId = 0; memberId < cluster.size(); memberId++) {
					cluster.stop(memberId);
					cluster.restart(memberId);
					cluster.awaitReady();
					browsers.forEach(Browser::awaitRounds);
				}
				browsers.forEach((browser) -> browser.done = true);
				running.forEach(CompletableFuture::join);
			}
		}
	}

	private static ConfigurableApplicationContext startClient(EmbeddedVrCluster cluster) {
		VrConnectionDetails members = () -> IntStream.range(0, cluster.size())
			.mapToObj((memberId) -> addressOf(cluster, memberId))
			.toList();
		return new SpringApplicationBuilder(CartApplication.class).bannerMode(Mode.OFF)
			.properties("vr.mode=client", "server.port=0")
			.initializers((context) -> context.getBeanFactory().registerSingleton("members", members))
			.run();
	}

	private static String addressOf(EmbeddedVrCluster cluster, int memberId) {
		try {
			return URI.create(cluster.baseUrl(memberId)).getAuthority();
		}
		catch (IllegalStateException ex) {
			// The replica is not running
			return "localhost:0";
		}
	}

	/**
	 * Logs in once and then keeps filling its cart, reading it back from a different
	 * instance each time.
	 */
	private static final class Browser implements Runnable {

		private static final int KINDS = 5;

		private final HttpClient client = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

		private final String user;

		private final List<Supplier<String>> urls;

		private final Map<String, String> cart = new TreeMap<>();

		private final AtomicInteger rounds = new AtomicInteger();

		private int next;

		private volatile boolean done;

		private Browser(String user, List<Supplier<String>> urls) {
			this.user = user;
			this.urls = urls;
		}

		private void awaitRounds() {
			int before = this.rounds.get();
			Awaitility.await().atMost(TIMEOUT).until(() -> this.rounds.get() > before + this.urls.size());
		}

		@Override
		public void run() {
			send("PUT", "/cart/user/" + this.user);
			this.cart.put("user", this.user);
			while (!this.done) {
				int round = this.rounds.incrementAndGet();
				this.cart.put("item" + round % KINDS, String.valueOf(round));
				send("PUT", "/cart/item%s/%s".formatted(round % KINDS, round));
				assertThat(send("GET", "/cart")).isEqualTo(this.cart.toString());
			}
		}

		/**
		 * Send a request and, like a load balancer, retry on the next instance if it
		 * fails.
		 */
		private String send(String method, String path) {
			while (true) {
				this.next = (this.next + 1) % this.urls.size();
				try {
					HttpRequest request = HttpRequest.newBuilder(URI.create(this.urls.get(this.next).get() + path))
						.method(method, BodyPublishers.noBody())
						.build();
					HttpResponse<String> response = this.client.send(request, BodyHandlers.ofString());
					if (response.statusCode() < 500) {
						return response.body();
					}
				}
				catch (IOException | IllegalStateException ex) {
					// This replica is being restarted
				}
				catch (InterruptedException ex) {
					throw new IllegalStateException(ex);
				}
			}
		}

	}

	@RestController
	static class CartController {

		@PutMapping("/cart/{name}/{value}")
		void put(@PathVariable String name, @PathVariable String value, HttpSession session) {
			session.setAttribute(name, value);
		}

		@GetMapping("/cart")
		String get(HttpSession session) {
			Map<String, Object> cart = new TreeMap<>();
			session.getAttributeNames()
				.asIterator()
				.forEachRemaining((name) -> cart.put(name, session.getAttribute(name)));
			return cart.toString();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(CartController.class)
	static class CartApplication {

	}

}
