package dev.viewstamped.sample.console;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

import dev.viewstamped.sample.config.ConfigServiceApplication;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * The sample as the README starts it, with three replicas in this JVM, and with a
 * {@link Shop}.
 */
final class ShopGroup implements AutoCloseable {

	private final RestClient http = RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()).build();

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	private final List<String> addresses = new ArrayList<>();

	private final Path directory;

	private final List<String> options;

	ShopGroup(Path directory, String... options) {
		this.options = List.of(options);
		this.directory = directory;
		String first = start("--server.port=" + freePorts(3));
		JsonNode members = Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> get(first, "").path("configuration"), (configuration) -> configuration.size() == 3);
		members.forEach((member) -> this.addresses.add(member.get("address").stringValue()));
	}

	/**
	 * Return the first of some consecutive free ports. With {@code server.port=0}, the
	 * group could not tell a standby where its members are. The ports are below those
	 * that the system assigns, so other tests do not take them meanwhile.
	 */
	private static int freePorts(int count) {
		return ThreadLocalRandom.current()
			.ints(20_000, 32_000)
			.filter((first) -> IntStream.range(first, first + count).allMatch(ShopGroup::isFree))
			.findFirst()
			.orElseThrow();
	}

	private static boolean isFree(int port) {
		try {
			new ServerSocket(port).close();
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** Start a process that joins the group, and return its address. */
	String startStandby() {
		int port = freePorts(1);
		return start("--server.port=" + port, "--vr.address=localhost:" + port,
				"--vr.join=" + String.join(",", this.addresses));
	}

	private String start(String... arguments) {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.addAll(this.options);
		all.addAll(List.of("--vr.storage.directory=" + this.directory.resolve("data-" + this.contexts.size()),
				"--vr.backup.directory=" + this.directory.resolve("backups-" + this.contexts.size()),
				// A busy machine must not cause view changes of its own
				"--vr.timing.view-change-timeout=5s", "--vr.transport.secret=only-for-this-test",
				"--vr.application.level=1", "--vr.application.release=2.4.0",
				"--management.endpoint.vr.show-values=always"));
		ConfigurableApplicationContext context = new SpringApplicationBuilder(ConfigServiceApplication.class,
				Shop.class)
			.run(all.toArray(String[]::new));
		this.contexts.add(context);
		return "localhost:" + context.getEnvironment().getRequiredProperty("local.server.port");
	}

	/** Return a bean of member 0, which the tests never crash. */
	<T> T bean(Class<T> type) {
		return this.contexts.get(0).getBean(type);
	}

	String console(int memberId, String page) {
		return "http://" + this.addresses.get(memberId) + "/vr-console/#/" + page;
	}

	/** Read a path below the Actuator endpoint of member 0. */
	JsonNode get(String path) {
		return get(this.addresses.get(0), path);
	}

	private JsonNode get(String address, String path) {
		return this.http.get().uri("http://" + address + "/actuator/vr" + path).retrieve().requiredBody(JsonNode.class);
	}

	void post(String path) {
		this.http.post().uri("http://" + this.addresses.get(0) + "/actuator/vr" + path).retrieve().toBodilessEntity();
	}

	int primary() {
		return get("").path("primary").path("memberId").asInt(-1);
	}

	@Override
	public void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

}
