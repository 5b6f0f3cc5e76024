package com.example.sessions;

import java.io.Serializable;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;

import dev.viewstamped.test.EmbeddedVrCluster;
import jakarta.servlet.http.HttpSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.util.SerializationUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.annotation.SessionScope;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the guide's advice on wrapping the repository, and on beans that refer to each
 * other.
 */
@Tag("slow")
@SuppressWarnings("serial")
class SessionsTests {

	@Test
	void wrappedRepositoryStoresABeanThatHasNoGeneratedClass() throws Exception {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class).size(1).build()) {
			cluster.start();
			HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
			HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.baseUrl(0) + "/add")).build();
			for (int count = 1; count <= 3; count++) {
				assertThat(browser.send(request, BodyHandlers.ofString()).body()).isEqualTo(count + " false");
			}
			assertThat(cluster.replica(0).getBean(AuditedSessions.class).created()).hasValue(1);
		}
	}

	@SessionScope
	static class Counter implements Serializable {

		private int count;

		int increment() {
			return ++this.count;
		}

	}

	@SessionScope
	static class Cart implements Serializable {

		private final ObjectProvider<Counter> counter;

		Cart(ObjectProvider<Counter> counter) {
			this.counter = counter;
		}

		int add() {
			return this.counter.getObject().increment();
		}

	}

	@RestController
	@EnableAutoConfiguration
	@Import({ SessionConfiguration.class, Counter.class, Cart.class })
	static class Application {

		private final Cart cart;

		Application(Cart cart) {
			this.cart = cart;
		}

		@GetMapping("/add")
		String add(HttpSession session) {
			int count = this.cart.add();
			byte[] stored = SerializationUtils.serialize(session.getAttribute("scopedTarget." + Cart.class.getName()));
			return count + " " + new String(stored, StandardCharsets.ISO_8859_1).contains("SpringCGLIB");
		}

	}

}
