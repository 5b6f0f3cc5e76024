package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

import dev.viewstamped.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for where and how real web servers serve the console, and for the protection of
 * the endpoint.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class ConsoleServingTests {

	private final Http http = new Http();

	@Test
	void separateManagementServerServesTheFilesButNoDemoForConfiguredMembers() throws IOException {
		int port = FreePorts.find(18_000, 1);
		try (ConfigurableApplicationContext context = start(Application.class, "server.port=" + port,
				"vr.members=localhost:" + port, "vr.embedded.replicas=3", "vr.console.enabled=true",
				"vr.console.notice=Staging", "vr.console.home-url=/shop", "management.server.port=0",
				"management.server.base-path=/manage")) {
			String base = url(context, "management") + "/manage";
			String console = base + "/vr-console/";
			assertThat(this.http.status("GET", url(context, "server") + "/vr-console/")).isEqualTo(404);
			assertThat(this.http.send("GET", base + "/vr-console").headers().firstValue("Location"))
				.hasValue("vr-console/");
			assertThat(this.http.json(console + "settings.json")).hasToString(
					"{\"endpoint\":\"/manage/actuator/vr\",\"writable\":false,\"home\":\"/shop\",\"notice\":\"Staging\"}");
			Map.of("", "text/html", "console.js", "text/javascript", "lib/uplot.js", "text/javascript", "lib/uplot.css",
					"text/css")
				.forEach((file, type) -> {
					HttpResponse<String> response = this.http.send("GET", console + file);
					assertThat(response.statusCode()).as(file).isEqualTo(200);
					assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith(type);
					assertThat(response.headers().firstValue("Content-Security-Policy").orElseThrow())
						.contains("default-src 'none'", "frame-ancestors 'none'")
						.doesNotContain("unsafe");
					assertThat(response.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
					assertThat(response.headers().firstValue("Cache-Control")).hasValue("no-cache");
					assertThat(response.headers().firstValue("Last-Modified")).isEmpty();
					assertThat(this.http.status("GET", console + file, "If-None-Match",
							response.headers().firstValue("ETag").orElseThrow()))
						.isEqualTo(304);
				});
			assertThat(this.http.status("GET", console + "missing.js")).isEqualTo(404);
			assertThat(this.http.status("POST", console + "settings.json")).isEqualTo(405);
			for (String request : List.of("GET ", "POST /crash/0", "POST /restart/0", "POST /load", "DELETE /load")) {
				String[] parts = request.split(" ", -1);
				assertThat(this.http.status(parts[0], base + "/actuator/vr/demo" + parts[1])).as(request)
					.isEqualTo(404);
			}
		}
	}

	@Test
	void consoleFollowsAllPathsAndHandsOverTheTokenOfSpringSecurity() {
		try (ConfigurableApplicationContext context = start(SecuredApplication.class, "vr.console.enabled=true",
				"server.servlet.context-path=/shop", "spring.mvc.servlet.path=/app",
				"management.endpoints.web.base-path=/ops", "management.endpoints.web.path-mapping.vr=group",
				"management.endpoint.vr.access=unrestricted")) {
			String server = url(context, "server");
			String user = "Basic " + HttpHeaders.encodeBasicAuth("ada", "secret", null);
			assertThat(this.http.status("GET", server + "/shop/app/vr-console/settings.json", "Accept",
					"application/json"))
				.isEqualTo(401);
			JsonNode settings = this.http.json(server + "/shop/app/vr-console/settings.json", "Authorization", user);
			assertThat(settings.path("endpoint").asString()).isEqualTo("/shop/app/ops/group");
			assertThat(settings.path("writable").asBoolean()).isTrue();
			String endpoint = server + "/shop/app/ops/group";
			assertThat(this.http.json(endpoint, "Authorization", user).at("/configuration/0/consoleUrl").asString())
				.endsWith(server.substring(server.lastIndexOf(':')) + "/shop/app/vr-console/");
			String header = settings.at("/csrf/header").asString();
			String token = settings.at("/csrf/token").asString();
			assertThat(this.http.status("POST", endpoint + "/repair", "Authorization", user)).isIn(401, 403, 302);
			assertThat(this.http.status("POST", endpoint + "/repair", "Authorization", user, header, token))
				.as("nothing to repair")
				.isEqualTo(409);
			assertThat(this.http.status("POST", endpoint + "/repair", "Authorization", user, header, token,
					"Sec-Fetch-Site", "cross-site"))
				.isEqualTo(403);
		}
	}

	@Test
	void crossSiteWritesAreRefusedWithoutTheConsole() {
		try (ConfigurableApplicationContext context = start(Application.class,
				"management.endpoint.vr.access=unrestricted")) {
			String server = url(context, "server");
			assertThat(this.http.status("GET", server + "/vr-console/")).isEqualTo(404);
			assertThat(this.http.status("GET", server + "/actuator/vr/activity")).isEqualTo(404);
			assertThat(this.http.status("GET", server + "/actuator/vr/timeline", "Sec-Fetch-Site", "cross-site"))
				.isEqualTo(200);
			for (String path : List.of("/actuator/vr/repair", "/actuator/%76r/repair", "/actuator;a=b/vr;c/repair")) {
				assertThat(this.http.status("POST", server + path)).as(path).isEqualTo(409);
				assertThat(this.http.status("POST", server + path, "Origin", server)).as(path).isEqualTo(409);
				assertThat(this.http.status("POST", server + path, "Origin", "http://example.com")).as(path)
					.isEqualTo(403);
			}
			assertThat(this.http.status("DELETE", server + "/actuator/vr/maps/old", "Sec-Fetch-Site", "same-site"))
				.isEqualTo(403);
			assertThat(this.http.status("POST", server + "/actuator/vrooms", "Sec-Fetch-Site", "cross-site"))
				.isEqualTo(404);
		}
	}

	@Test
	void crossSiteWritesAreRefusedInAClientOnWebFlux() {
		try (ConfigurableApplicationContext context = start(Application.class,
				"spring.main.web-application-type=reactive", "vr.mode=client", "vr.members=localhost:1",
				"management.endpoint.vr.access=unrestricted")) {
			String repair = url(context, "server") + "/actuator/%76r/repair";
			assertThat(this.http.status("POST", repair)).isEqualTo(409);
			assertThat(this.http.status("POST", repair, "Sec-Fetch-Site", "cross-site")).isEqualTo(403);
		}
	}

	@Test
	void consoleIsNotServedWithoutAccessToTheEndpoint(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(Application.class, "vr.console.enabled=true",
				"management.endpoint.vr.access=none")) {
			assertThat(this.http.status("GET", url(context, "server") + "/vr-console/")).isEqualTo(404);
			assertThat(output).contains("the console is not served",
					"Add 'vr' to 'management.endpoints.web.exposure.include'");
		}
	}

	private static ConfigurableApplicationContext start(Class<?> application, String... properties) {
		return new SpringApplicationBuilder(application)
			.properties("server.port=0", "server.shutdown=immediate", "vr.drain.timeout=0s",
					"management.endpoints.web.exposure.include=vr")
			.properties(properties)
			.run();
	}

	private static String url(ConfigurableApplicationContext context, String server) {
		return "http://localhost:" + context.getEnvironment().getProperty("local." + server + ".port");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class SecuredApplication {

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(User.withUsername("ada").password("{noop}secret").build());
		}

	}

}
