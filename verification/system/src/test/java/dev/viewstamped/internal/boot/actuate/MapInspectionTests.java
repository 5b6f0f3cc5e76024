package dev.viewstamped.internal.boot.actuate;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

import dev.viewstamped.Command;
import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.SourceTree;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.autoconfigure.VrEndpointAutoConfiguration;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests how operators see and handle the maps, indexes and migrations that a second
 * release finds in the state of the first.
 */
@Tag("slow")
@Timeout(180)
@ExtendWith(OutputCaptureExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("thorough")
class MapInspectionTests {

	private static final String SECRET = "0123456789abcdef0123456789abcdef";

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final String MASK = "******";

	private static volatile boolean migrationFails = true;

	private static EmbeddedVrCluster cluster;

	private static List<String> reports;

	@BeforeAll
	static void start(@TempDir Path directory, CapturedOutput output) {
		try (EmbeddedVrCluster first = start(directory, FirstRelease.class, 1)) {
			first.replica(0).getBean(VrOperations.class).execute(new Fill());
		}
		cluster = start(directory, SecondRelease.class, 2);
		reports = Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> output.getAll()
				.lines()
				.filter((line) -> line.contains("does not declare the replicated map"))
				.toList(), (lines) -> lines.size() >= cluster.size());
	}

	private static EmbeddedVrCluster start(Path directory, Class<?> release, int level) {
		EmbeddedVrCluster started = EmbeddedVrCluster.of(Application.class, release)
			.property("vr.transport.trusted-network", true)
			.size(2)
			.property("vr.group", "inspection")
			.property("vr.client.secret", SECRET)
			.property("vr.storage.mode", "durable")
			.property("vr.storage.directory", directory.toString())
			.property("vr.application.level", level)
			.property("vr.upgrade.soak", "0s")
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.access", "unrestricted")
			.property("management.endpoint.vr.show-values", "when-authorized")
			.timeout(TIMEOUT)
			.build();
		started.start();
		return started;
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void mapsAreListedWithTheirSizes() {
		JsonNode orders = named("maps", "orders");
		assertThat(orders.path("kind").asString()).isEqualTo("application");
		assertThat(orders.path("entries").asInt()).isEqualTo(3);
		assertThat(orders.path("expiringEntries").asInt()).isOne();
		assertThat(named("maps", "vr.timers").path("kind").asString()).isEqualTo("library");
		await(() -> {
			assertThat(gauge("vr.map.entries", "map", "orders")).isEqualTo(3);
			assertThat(gauge("vr.map.size", "map", "orders")).isGreaterThan(orders.path("bytes").asDouble());
		});
	}

	@Test
	void mapIsReadInPages() {
		JsonNode first = get("maps/orders?size=2", true);
		assertThat(first.findValues("key")).extracting(JsonNode::asInt).containsExactly(1, 2);
		assertThat(first.at("/entries/0/value/customer").asString()).isEqualTo("ada");
		assertThat(first.findValues("expiresAt")).hasSize(1);
		JsonNode second = get("maps/orders?size=2&from=" + first.path("next").asString(), true);
		assertThat(second.findValues("key")).extracting(JsonNode::asInt).containsExactly(3);
		assertThat(second.has("next")).isFalse();
	}

	@Test
	void entryIsLookedUpByItsKey() {
		assertThat(get("maps/orders?key=2", true).findValues("key")).extracting(JsonNode::asInt).containsExactly(2);
		assertThat(get("maps/orders?key=9", true).path("entries")).isEmpty();
		assertThat(web().get().uri("/actuator/vr/maps/orders?key=2")).hasStatus(403);
	}

	@Test
	void lookupNeedsEveryComponentOfARecordKey() {
		String uri = "/actuator/vr/maps/refunds?key={key}";
		assertThat(web().get().uri(uri, "{\"customer\":null,\"total\":1}").principal(() -> "user")).hasStatusOk();
		assertThat(web().get().uri(uri, "{\"costumer\":\"ada\",\"total\":1}").principal(() -> "user")).hasStatus(400);
	}

	@Test
	void keysAreNeitherShownNorProbedWithoutAuthorization() {
		JsonNode page = get("maps/orders?size=2", false);
		assertThat(page.findValuesAsString("key")).containsExactly(MASK, MASK);
		assertThat(page.findValuesAsString("value")).containsExactly(MASK, MASK);
		assertThat(page.path("next").asString()).isEqualTo("2");
		String position = get("maps/orders?size=2", true).path("next").asString();
		assertThat(web().get().uri("/actuator/vr/maps/orders?from=" + position)).hasStatus(400);
	}

	@ParameterizedTest
	@CsvSource({ "GET,maps/vr.sessions,403", "GET,maps/vr.idempotency,403", "GET,maps/vr.expiry.orders,403",
			"GET,maps/none,404", "GET,maps/,404", "GET,maps/orders?size=0,400", "GET,maps/orders?size=1001,400",
			"GET,maps/orders?from=x,400", "GET,maps/orders?key=x,400", "GET,maps/orders?key=,400",
			"GET,maps/vr.sessions?key=a,403", "DELETE,maps/orders,409", "DELETE,maps/vr.timers,409",
			"DELETE,maps/none,404", "DELETE,indexes/orders/customer,409", "DELETE,indexes/orders/none,404",
			"DELETE,indexes/orders,400", "POST,migrations/orders/none,404", "POST,migrations/orders/later,409" })
	void requestIsRefused(String method, String path, int status) {
		assertThat(web().method(HttpMethod.valueOf(method)).uri("/actuator/vr/" + path).principal(() -> "user"))
			.hasStatus(status);
	}

	@Test
	void undeclaredMapIsReportedAndDropped() {
		String name = "shop/carts.json";
		JsonNode carts = named("maps", name);
		assertThat(carts.path("kind").asString()).isEqualTo("undeclared");
		String described = "'%s' (2500 entries, %s bytes)".formatted(name, carts.path("bytes"));
		assertThat(reports).hasSize(cluster.size())
			.allMatch((line) -> line.contains(" WARN ") && line.contains(described));
		await(() -> {

			assertThat(health().get("undeclaredMaps")).asString().endsWith(described);
			assertThat(gauge("vr.maps.undeclared")).isOne();
			assertThat(gauge("vr.maps.undeclared.size")).isEqualTo(carts.path("bytes").asDouble());
		});
		assertThat(get("maps/" + name, true).findValuesAsString("rawKey")).hasSize(100).startsWith("cart-0");
		assertThat(get("maps/" + name, false).toString()).doesNotContain("cart-");
		assertThat(web().delete().uri("/actuator/vr/maps/" + name)).hasStatusOk();
		await(() -> {
			assertThat(get("maps", false).findValuesAsString("name")).doesNotContain(name);
			assertThat(health()).doesNotContainKey("undeclaredMaps");
		});
	}

	@Test
	void undeclaredIndexIsDropped() {
		assertThat(named("indexes", "total").path("declared").asBoolean()).isFalse();
		await(() -> assertThat(gauge("vr.indexes.undeclared.size")).isPositive());
		assertThat(web().delete().uri("/actuator/vr/indexes/seats/total")).hasStatus(202);
		await(() -> assertThat(gauge("vr.indexes.undeclared.size")).isZero());
	}

	@Test
	void stoppedBuildNamesBothKeysOnlyWithAuthorization() {
		await(() -> {
			assertThat(named("indexes", "customer").path("failure").asString("")).contains("'1' and '3'");
			assertThat(health()).containsEntry("indexWarning",
					"The build of the index 'customer' of 'orders' has failed at 66%");
			assertThat(gauge("vr.index.progress", "index", "customer")).isEqualTo(0.66);
			assertThat(gauge("vr.index.failed", "index", "customer")).isOne();
		});
		assertThat(get("indexes", false).findValuesAsString("failure"))
			.containsExactly(MASK + " (see the log of the primary)");
	}

	@Test
	void failedMigrationIsReportedAndRetried() {
		await(() -> {
			assertThat(named("migrations", "cents").path("failure").asString("")).contains("key '1'");
			assertThat(String.valueOf(health().get("migrationWarning"))).contains("requireMigration(\"trim\", 1)",
					"The migration 'cents' of 'orders' has failed at 0%");
			assertThat(gauge("vr.migrations.failed")).isOne();
			assertThat(gauge("vr.migrations.pending")).isEqualTo(2);
		});
		assertThat(named("migrations", "later").path("waitingFor").asString())
			.isEqualTo("level 3. Deploy a release with vr.application.level=3");
		assertThat(named("migrations", "trim").path("state").asString()).isEqualTo("completed");
		assertThat(get("migrations", false).toString()).doesNotContain("key '1'");
		assertThat(web().post().uri("/actuator/vr/migrations/orders/cents")).hasStatus(409)
			.bodyText()
			.contains("failed again")
			.doesNotContain("key '1'");
		migrationFails = false;
		assertThat(web().post().uri("/actuator/vr/migrations/orders/cents")).hasStatus(202);
		await(() -> {
			assertThat(named("migrations", "cents").path("state").asString()).isEqualTo("completed");
			assertThat(String.valueOf(health().get("migrationWarning"))).doesNotContain("cents");
		});
		assertThat(named("migrations", "cents").path("processed").asInt()).isEqualTo(3);
	}

	@Test
	void refusalsOfMapsReachTheCallerAndBecomeProblemDetails(CapturedOutput output) {
		Users users = backup().getBean(Users.class);
		users.register("ada", "ada@example.com");
		assertThatExceptionOfType(UniqueIndexViolationException.class)
			.isThrownBy(() -> users.register("eve", "ada@example.com"))
			.satisfies((ex) -> assertThat(ex.getIndex()).isEqualTo("mail"));
		assertThatExceptionOfType(InvalidCursorException.class).isThrownBy(() -> users.count("?"));
		assertThat(web().put().uri("/users/eve?mail=ada@example.com")).hasStatus(409)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyText()
			.contains("unique-index-violation")
			.doesNotContain("eve");
		assertThat(web().get().uri("/users?cursor=x")).hasStatus(400).bodyText().contains("invalid-cursor");
		assertThat(output.getAll()).doesNotContain("users.register", "users.count");
	}

	@Test
	void guideListsTheMeters() throws IOException {
		MeterRegistry registry = new SimpleMeterRegistry();
		backup().getBean("vrMapMeters", MeterContributor.class).bindTo(new Meters(registry));
		assertThat(Files.readString(SourceTree.ROOT.resolve("docs/operations/monitoring.md")))
			.contains(registry.getMeters().stream().map((meter) -> "| `" + meter.getId().getName() + "` |").toList());
	}

	@Test
	void clientSeesTheDeclarationsOfTheReplicas() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class, VrEndpointAutoConfiguration.class,
					EndpointAutoConfiguration.class, JmxEndpointAutoConfiguration.class))
			.withBean(MBeanServer.class, MBeanServerFactory::newMBeanServer)
			.withPropertyValues("vr.mode=client", "vr.group=inspection", "vr.client.secret=" + SECRET,
					"spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=vr",
					"vr.members=" + URI.create(cluster.baseUrl(0)).getAuthority() + ","
							+ URI.create(cluster.baseUrl(1)).getAuthority())
			.run((client) -> {
				VrEndpoint endpoint = client.getBean(VrEndpoint.class);
				await(() -> assertThat(endpoint.part("maps", null).getBody()).asString()
					.contains("name=orders, kind=application"));
				assertThat(endpoint.item(null, null, null, "maps", "orders").getBody()).asString()
					.contains(MASK)
					.doesNotContain("ada");
				assertThat(client.getBean(MBeanServer.class)
					.invoke(new ObjectName("org.springframework.boot:type=Endpoint,name=Vr"), "item",
							new Object[] { null, null, null, "maps,/no//map" }, null))
					.asString()
					.contains("There is no map named '/no//map'");
				assertThat(endpoint.deleteItem("maps", "orders").getBody()).asString()
					.contains("the primary declares it");
			});
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void readingNeedsNoQuorum() {
		int survivor = 1 - cluster.primary();
		MockMvcTester web = web();
		cluster.kill(1 - survivor);
		await(() -> assertThat(cluster.status(survivor).available()).isFalse());
		for (String path : List.of("maps", "maps/orders", "indexes", "migrations")) {
			assertThat(web.get().uri("/actuator/vr/" + path)).hasStatusOk();
		}
	}

	private static ConfigurableApplicationContext backup() {
		return cluster.replica(1 - cluster.primary());
	}

	private static MockMvcTester web() {
		return MockMvcTester.from((WebApplicationContext) backup());
	}

	private static JsonNode get(String path, boolean authorized) {
		MvcTestResult result = web().get().uri("/actuator/vr/" + path).with((request) -> {
			request.setUserPrincipal(authorized ? () -> "user" : null);
			return request;
		}).exchange();
		assertThat(result).hasStatusOk();
		return JsonMapper.shared().readTree(result.getResponse().getContentAsByteArray());
	}

	private static JsonNode named(String part, String name) {
		return get(part, true).path(part)
			.valueStream()
			.filter((item) -> item.path("name").asString().equals(name))
			.findFirst()
			.orElseThrow();
	}

	private static double gauge(String name, String... tags) {
		return backup().getBean(MeterRegistry.class).get(name).tags(tags).gauge().value();
	}

	private static Map<String, Object> health() {
		Health health = backup().getBean(VrHealthIndicator.class).health();
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		return health.getDetails();
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(TIMEOUT).untilAsserted(assertion);
	}

	record Purchase(String customer, int total) {

	}

	record Fill() implements Command<Void> {

	}

	static class FirstRelease {

		private final ReplicatedMap<Long, Purchase> orders;

		private final ReplicatedMap<String, Integer> seats;

		private final ReplicatedMap<String, Integer> carts;

		FirstRelease(ReplicatedState state) {
			this.orders = state.map("orders", Long.class, Purchase.class).migrate("trim", 1, (key, order) -> order);
			this.seats = state.map("seats", String.class, Integer.class);
			this.seats.index("total", Integer.class, (total) -> total);
			this.carts = state.map("shop/carts.json", String.class, Integer.class);
		}

		@ReplicatedCommand
		void fill(Fill command) {
			this.orders.put(1L, new Purchase("ada", 12));
			this.orders.put(2L, new Purchase("bob", 30), Duration.ofDays(1));
			this.orders.put(3L, new Purchase("ada", 7));
			this.seats.put("stalls", 40);
			IntStream.range(0, 2500).forEach((cart) -> this.carts.put("cart-" + cart, cart));
		}

	}

	static class SecondRelease {

		SecondRelease(ReplicatedState state) {
			state.map("refunds", Purchase.class, Integer.class);
			state.map("seats", String.class, Integer.class);
			state.map("orders", Long.class, Purchase.class).migrate("cents", 2, (key, order) -> {
				Assert.state(!migrationFails, "No exchange rate");
				return order;
			}).migrate("later", 3, (key, order) -> order).uniqueIndex("customer", String.class, Purchase::customer);
		}

	}

	static class Users {

		private final ReplicatedMap<String, String> mails;

		Users(ReplicatedState state) {
			this.mails = state.map("users", String.class, String.class);
			this.mails.uniqueIndex("mail", String.class, (mail) -> mail);
		}

		@ReplicatedCommand("users.register")
		public void register(String name, String mail) {
			this.mails.put(name, mail);
		}

		@ReplicatedQuery("users.count")
		public int count(String cursor) {
			return this.mails.all().page(cursor, 10).content().size();
		}

	}

	@RestController
	static class UserController {

		private final Users users;

		UserController(Users users) {
			this.users = users;
		}

		@PutMapping("/users/{name}")
		void register(@PathVariable String name, @RequestParam String mail) {
			this.users.register(name, mail);
		}

		@GetMapping("/users")
		int count(@RequestParam String cursor) {
			return this.users.count(cursor);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Users.class, UserController.class })
	static class Application {

	}

}
