package dev.viewstamped.internal.boot.actuate;

import java.lang.management.ManagementFactory;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import javax.management.ObjectName;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.boot.console.Http;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for who may take backups and perform write operations, with Spring Security and
 * real web servers.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class WriteAuthorizationTests {

	private static final String WARNING = "Anyone who can reach the Actuator's port can download a backup";

	private static final List<String> WRITES = List.of("POST backup", "POST backup?consistency=stale",
			"POST leadership-transfer", "POST repair", "POST upgrade", "POST reconfiguration", "POST timers/1",
			"POST events/listener/1", "DELETE maps/old", "DELETE locks?name=a&fencingToken=1");

	private final Http http = new Http();

	@Test
	void everyWriteNeedsARoleAndIsLoggedWithItsUser(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(SecuredApplication.class,
				"management.endpoint.vr.access=unrestricted", "management.endpoint.vr.roles=ADMIN,ROLE_OPS,backup:all",
				"management.server.port=0", "vr.embedded.replicas=2", "vr.console.enabled=true")) {
			String endpoint = endpoint(context, "management");
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> context.getBean(GroupMonitor.class).status().available()
						&& send("GET demo", endpoint, "eve").statusCode() == 200);
			for (String write : Stream.concat(WRITES.stream(), Stream.of("POST demo/crash/1", "POST demo/load"))
				.toList()) {
				for (String header : List.of("Content-Type", "Accept")) {
					HttpResponse<String> response = send(write, endpoint, "eve", header, "application/json");
					assertThat(response.statusCode()).as(write).isEqualTo(403);
					assertThat(response.body()).as(write).contains("management.endpoint.vr.roles");
				}
			}
			assertThat(send("GET status", endpoint, "eve").statusCode()).isEqualTo(200);
			for (String user : List.of("ada", "olga", "bea")) {
				assertThat(send("POST backup", endpoint, user, "Accept", "application/octet-stream").statusCode())
					.as(user)
					.isEqualTo(200);
			}
			assertThat(send("DELETE demo/load", endpoint, "ada").statusCode()).isEqualTo(200);
			assertThat(output)
				.contains("Refused 'POST leadership-transfer' for the user 'eve'",
						"Refused 'DELETE maps/old' for the user 'eve'", "Performing 'POST backup' for the user 'ada'",
						"to the user 'ada' at ", "Performing 'DELETE demo/load' for the user 'ada'")
				.doesNotContain(WARNING);
		}
	}

	@Test
	void withoutRolesTheRulesOfTheApplicationDecide(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(SecuredApplication.class,
				"management.endpoint.vr.access=unrestricted")) {
			assertThat(send("POST repair", endpoint(context, "server"), "eve").statusCode()).isEqualTo(409);
			assertThat(output).contains("Performing 'POST repair' for the user 'eve'").doesNotContain(WARNING);
		}
	}

	@Test
	void callersWithoutAUserHaveNoRoleOnWebFluxAndJmx(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext context = start(Application.class,
				"spring.main.web-application-type=reactive", "vr.mode=client", "vr.members=localhost:1",
				"management.endpoint.vr.access=unrestricted", "management.endpoint.vr.roles=ADMIN",
				"spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=vr",
				"management.endpoints.jmx.domain=roles")) {
			assertThat(this.http.status("POST", endpoint(context, "server") + "repair")).isEqualTo(403);
			assertThat(ManagementFactory.getPlatformMBeanServer()
				.invoke(new ObjectName("roles:type=Endpoint,name=Vr"), "act", new Object[] { "repair" }, null))
				.asString()
				.contains("management.endpoint.vr.roles");
			assertThat(output).doesNotContain(WARNING);
		}
	}

	@ParameterizedTest
	@CsvSource({ "management.endpoint.vr.access=unrestricted, true",
			"management.endpoints.access.default=unrestricted, true",
			"management.endpoint.vr.access=read-only, false" })
	void openEndpointIsReportedAtStartup(String property, boolean warns, CapturedOutput output) {
		start(Application.class, property).close();
		assertThat(output.toString().contains(WARNING)).isEqualTo(warns);
	}

	private HttpResponse<String> send(String request, String endpoint, String user, String... headers) {
		String[] parts = request.split(" ");
		return this.http
			.send(parts[0], endpoint + parts[1], Objects.requireNonNull(StringUtils.concatenateStringArrays(headers,
					new String[] { "Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", null) })));
	}

	private static ConfigurableApplicationContext start(Class<?> application, String... properties) {
		return new SpringApplicationBuilder(application)
			.properties("server.port=0", "server.shutdown=immediate", "vr.drain.timeout=0s",
					"management.endpoints.web.exposure.include=vr")
			.properties(properties)
			.run();
	}

	private static String endpoint(ConfigurableApplicationContext context, String server) {
		return "http://localhost:" + context.getEnvironment().getProperty("local." + server + ".port")
				+ "/actuator/vr/";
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
		SecurityFilterChain rules(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.httpBasic(Customizer.withDefaults())
				.csrf(AbstractHttpConfigurer::disable)
				.build();
		}

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(
					Map.of("eve", "ROLE_USER", "ada", "ROLE_ADMIN", "olga", "ROLE_OPS", "bea", "backup:all")
						.entrySet()
						.stream()
						.map((user) -> User.withUsername(user.getKey())
							.password("{noop}secret")
							.authorities(user.getValue())
							.build())
						.toList());
		}

	}

}
