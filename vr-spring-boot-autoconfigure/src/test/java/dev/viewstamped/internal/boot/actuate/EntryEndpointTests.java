package dev.viewstamped.internal.boot.actuate;

import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.management.ObjectName;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.console.Http;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.CurrentHandler;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for finding and correcting entries, and for the check of parameters, with real
 * web servers.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class EntryEndpointTests {

	private static final String STORED = """
			{"id":"A","customer":"ada","note":null,"total":19.90,"rate":1.0E-4,"parts":{"9":null,"1":"é😀"}}""";

	private static final String ENTRY = "entries/shop/orders?key=1";

	private static final String UNRESTRICTED = "management.endpoint.vr.access=unrestricted";

	private static final String ALLOWED = "management.endpoint.vr.allow-corrections=true";

	private static final String SHOWN = "management.endpoint.vr.show-values=always";

	private static volatile @Nullable CurrentHandler handlers;

	private static volatile @Nullable String lastWriter;

	private final Http http = new Http();

	private ConfigurableApplicationContext context;

	private String user = "ada";

	@AfterEach
	void stop() {
		this.context.close();
	}

	@Test
	void entryIsFoundAndCorrectedInSpringMvc() {
		start(WriteAuthorizationTests.Application.class, UNRESTRICTED, ALLOWED, SHOWN, "vr.limits.command-size=64KB");
		checkParameters();
		checkSearch();
		checkCorrections();
	}

	@Test
	@Tag("thorough")
	void entryIsFoundAndCorrectedOnWebFlux() {
		start(WriteAuthorizationTests.Application.class, UNRESTRICTED, ALLOWED, SHOWN, "vr.limits.command-size=64KB",
				"spring.main.web-application-type=reactive");
		checkParameters();
		checkSearch();
		checkCorrections();
	}

	private void checkParameters() {
		for (String request : List.of("DELETE maps/old?key=1", "DELETE maps/old?path=maps", "GET maps/shop/orders?x=1",
				"GET maps?size=1", "GET status?from=1", "GET ?x", "GET timers/parked?size=1", "POST upgrade?dry=true",
				"POST leadership-transfer?memberId=1", "POST backup?consistancy=stale", "POST recovery?memberId=1",
				"DELETE events/listener?key=1", "DELETE indexes/a/b?key=1", "DELETE " + ENTRY + "&index=id")) {
			expect(send(request, ""), 400, "unknown parameter");
		}
		expect(send("GET maps/shop/orders?key=1&key=2", ""), 400, "must have one value");
		expect(send("DELETE maps/old", "{\"key\":1}"), 400, "takes no body");
		expect(send("POST leadership-transfer", "{\"memberId\":\"1\"}"), 400, "takes no body");
		expect(send("POST repair", "{}"), 409, "");
		expect(send("GET timers/parked?continue", ""), 200, "timers");
	}

	private void checkSearch() {
		expect(send("GET maps/shop/orders?key=1", ""), 200, "\"value\":" + STORED + ",");
		String search = "maps/shop/orders?index=customer&value=ada&order=descending&size=1";
		JsonNode first = this.http.json(url(search));
		assertThat(first.findValuesAsString("id")).containsExactly("C");
		JsonNode second = this.http.json(url(search + "&from=" + first.path("next").asString()));
		assertThat(second.findValuesAsString("id")).containsExactly("A");
		assertThat(second.propertyNames()).containsExactly("entries");
		assertThat(this.http.json(url("maps/shop/orders?start=2&end=3")).findValuesAsString("id")).containsExactly("B");
		assertThat(this.http.json(url("maps/shop/orders?index=customer&prefix=b")).findValuesAsString("id"))
			.containsExactly("B");
		expect(send("GET maps/shop/orders?index=author&value=ada", ""), 404, "no index named 'author'");
		expect(send("GET maps/shop/orders?index=id&partition=a", ""), 400, "not partitioned");
		expect(send("GET maps/shop/orders?order=desc", ""), 400, "but is 'desc'");
	}

	private void checkCorrections() {
		assertThat(send("GET " + ENTRY, "").body()).isEqualTo(STORED);
		String seen = tag();
		String changed = STORED.replace("19.90", "20.00");
		expect(send("POST " + ENTRY, changed), 428, "If-Match");
		expect(send("DELETE " + ENTRY, "", "If-Match", "*"), 400, "If-Match");
		expect(send("DELETE entries/shop/orders", "", "If-Match", seen), 400, "'key'");
		expect(send("PUT entries/shop/orders", ""), 405, "Use GET, POST or DELETE");
		expect(send("POST " + ENTRY, changed, "If-Match", seen, "Sec-Fetch-Site", "cross-site"), 403, "");
		expect(send("DELETE entries/vr.timers?key=1", "", "If-Match", seen), 403, "library");
		expect(send("GET entries/vr.timers?key=1", ""), 403, "library");
		expect(send("POST " + ENTRY, "", "If-Match", seen), 400, "as the body");
		expect(send("POST " + ENTRY, "{", "If-Match", seen), 400, "not valid JSON");
		expect(send("POST " + ENTRY, changed.replace("total", "totl"), "If-Match", seen), 422, "totl");
		expect(send("POST " + ENTRY, changed.replace("\"A\"", "\"B\""), "If-Match", seen), 409, "unique index 'id'");
		for (int length : List.of(60_000, 70_000)) {
			expect(send("POST " + ENTRY, changed.replace("ada", "a".repeat(length)), "If-Match", seen), 413, "bytes");
		}
		assertThat(tag()).isEqualTo(seen);
		expect(send("POST " + ENTRY, changed, "If-Match", seen), 200, "replaced");
		assertThat(send("GET " + ENTRY, "").body()).isEqualTo(changed);
		expect(send("DELETE " + ENTRY, "", "If-Match", seen), 412, "has changed");
		expect(send("DELETE " + ENTRY, "", "If-Match", "W/" + tag()), 200, "deleted");
		expect(send("GET " + ENTRY, ""), 404, "No entry");
	}

	@Test
	@Tag("thorough")
	void correctionNeedsARoleAndNamesItsOperator(CapturedOutput output) {
		start(WriteAuthorizationTests.SecuredApplication.class, UNRESTRICTED, ALLOWED,
				"management.endpoint.vr.show-values=when-authorized", "management.endpoint.vr.roles=ADMIN",
				"management.server.port=0");
		String seen = tag();
		String changed = STORED.replace("ada", "bea");
		this.user = "eve";
		expect(send("POST " + ENTRY, changed, "If-Match", seen), 403, "management.endpoint.vr.roles");
		for (String search : List.of("key=1", "prefix=1", "start=1", "end=1", "index=customer",
				"index=customer&value=ada", "index=none")) {
			expect(send("GET maps/shop/orders?" + search, ""), 403, "show-values");
		}
		expect(send("GET " + ENTRY, ""), 403, "show-values");
		expect(send("GET maps/shop/orders?order=descending&size=2", ""), 200, "\"next\":\"2\"");
		this.user = "ada";
		expect(send("POST " + ENTRY, changed, "If-Match", seen), 200, "replaced");
		assertThat(lastWriter).isEqualTo("ada");
		String correction = "Replaced an entry of the map 'shop/orders' for the user 'ada'";
		assertThat(output).contains(correction, "Refused 'POST entries/shop/orders' for the user 'eve'");
		expect(send("GET timeline", ""), 200, correction);
	}

	@ParameterizedTest
	@Tag("thorough")
	@ValueSource(strings = { UNRESTRICTED, ALLOWED, SHOWN })
	void correctionNeedsEachProperty(String missing) {
		start(WriteAuthorizationTests.Application.class,
				List.of(UNRESTRICTED, ALLOWED, SHOWN)
					.stream()
					.filter((it) -> !it.equals(missing))
					.toArray(String[]::new));
		expect(send("DELETE " + ENTRY, "", "If-Match", "0".repeat(64)), missing.equals(UNRESTRICTED) ? 405 : 403,
				missing.split("=")[0]);
	}

	@Test
	@Tag("thorough")
	void valuesAreMapsOverJmx() throws Exception {
		start(WriteAuthorizationTests.Application.class, SHOWN, "spring.jmx.enabled=true",
				"management.endpoints.jmx.exposure.include=vr", "management.endpoints.jmx.domain=entries");
		Object response = ManagementFactory.getPlatformMBeanServer()
			.invoke(new ObjectName("entries:type=Endpoint,name=Vr"), "item",
					new Object[] { null, null, "1", "maps,shop/orders" }, null);
		assertThat(response).asString().contains("value={id=A, customer=ada");
	}

	private void start(Class<?> application, String... properties) {
		this.context = new SpringApplicationBuilder(application, Orders.class)
			.properties("server.port=0", "server.shutdown=immediate", "vr.drain.timeout=0s",
					"management.endpoints.web.exposure.include=vr")
			.properties(properties)
			.run();
		this.context.getBean(VrOperations.class).execute(new Fill());
	}

	private String url(String path) {
		return "http://localhost:%s/actuator/vr%s".formatted(
				this.context.getEnvironment().getProperty("local.management.port"),
				path.startsWith("?") ? path : "/" + path);
	}

	private HttpResponse<String> send(String request, String body, String... headers) {
		String[] parts = request.split(" ");
		List<String> all = new ArrayList<>(List.of(headers));
		all.addAll(List.of("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(this.user, "secret", null)));
		if (!body.isEmpty()) {
			all.addAll(List.of("Content-Type", "application/json"));
		}
		return this.http.sendWithBody(parts[0], url(parts[1]), body, all.toArray(String[]::new));
	}

	private String tag() {
		return send("GET " + ENTRY, "").headers().firstValue("ETag").orElseThrow();
	}

	private static void expect(HttpResponse<String> response, int status, String text) {
		assertThat(response.statusCode() + " " + response.body()).as("%s", response.request())
			.startsWith(status + " ")
			.contains(text);
	}

	record Order(String id, String customer, @Nullable String note, BigDecimal total, double rate,
			Map<Integer, @Nullable String> parts) {

		Order {
			// The only code of the application that runs inside a correction
			if (handlers != null && handlers.isRunningCommand()) {
				lastWriter = handlers.command().principal().name();
			}
		}

	}

	record Fill() implements Command<Void> {
	}

	static class Orders {

		private final ReplicatedMap<Long, Order> orders;

		Orders(ReplicatedState state, ReplicaGroup group) {
			this.orders = state.map("shop/orders", Long.class, Order.class);
			this.orders.uniqueIndex("id", String.class, Order::id);
			this.orders.index("customer", String.class, Order::customer);
			handlers = group.maps().handlers();
		}

		@ReplicatedCommand
		void fill(Fill command) {
			Map<Integer, @Nullable String> parts = new LinkedHashMap<>();
			parts.put(9, null);
			parts.put(1, "é😀");
			this.orders.put(1L, new Order("A", "ada", null, new BigDecimal("19.90"), 0.0001, parts));
			this.orders.put(2L, new Order("B", "bob", null, BigDecimal.ONE, 0, Map.of()));
			this.orders.put(3L, new Order("C", "ada", null, BigDecimal.ONE, 0, Map.of()));
		}

	}

}
