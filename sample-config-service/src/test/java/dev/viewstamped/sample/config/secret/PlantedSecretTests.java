package dev.viewstamped.sample.config.secret;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import dev.viewstamped.sample.config.ConfigServiceApplication;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends a secret along every path that accepts one, with the most detailed logging, and
 * then searches for it wherever the service stores or reports something. A plain value is
 * planted too, to prove that the search would find it.
 */
@Tag("slow")
@Tag("thorough")
class PlantedSecretTests {

	private static final String SECRET = "planted7f3a9c1esecret";

	private static final String PLAIN = "planted5b0e6c1cplain";

	private static final String SOURCE = "/api/v1/configs/shop/prod/";

	private static final String BODY = "{\"value\":\"" + SECRET + "\",\"secret\":true}";

	private static final List<String> LOGGERS = List.of("dev.viewstamped", "org.springframework.web",
			"org.springframework.http", "org.springframework.security");

	private final List<String> responses = new ArrayList<>();

	@TempDir
	private Path directory;

	@Test
	void secretIsOnlyInTheResponsesThatAskForIt() throws IOException {
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		try (ConfigurableApplicationContext context = SpringApplication.run(ConfigServiceApplication.class,
				"--server.port=0", "--vr.embedded.replicas=0", "--vr.storage.directory=" + this.directory,
				"--vr.checkpoint.interval=5", "--vr.timing.request-timeout=60s",
				"--management.endpoint.vr.access=unrestricted",
				"--config.secrets.keys.test=" + ServiceTest.ENCRYPTION_KEY)) {
			Http http = new Http(
					"http://localhost:" + context.getEnvironment().getRequiredProperty("local.server.port"));
			Runnable stopCapturing = capture(log);
			try {
				store(http);
				sendInvalidRequests(http);
				read(http);
			}
			finally {
				stopCapturing.run();
			}
			assertThat(http.send("POST", "/actuator/vr/backup", null).body()).contains(PLAIN)
				.satisfies(PlantedSecretTests::assertNoSecret);
			assertThat(filesContaining(PLAIN)).as("the journal").isNotEmpty();
			assertThat(spellings()).flatMap(this::filesContaining).isEmpty();
			Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(() -> {
				http.put(SOURCE + "filler", "x".repeat(500_000));
				return Http.json(http.get("/actuator/vr")).at("/journal/checkpointNumber").longValue() > 0;
			});
		}
		assertThat(filesContaining(PLAIN)).anyMatch((name) -> name.startsWith("checkpoint"));
		assertThat(spellings()).flatMap(this::filesContaining).isEmpty();
		assertThat(this.responses).anyMatch((body) -> body.contains(PLAIN))
			.allSatisfy(PlantedSecretTests::assertNoSecret);
		assertThat(log.list).extracting(PlantedSecretTests::text)
			.anyMatch((text) -> text.contains(PLAIN))
			.allSatisfy(PlantedSecretTests::assertNoSecret);
	}

	private void store(Http http) {
		expect(201, http.put(SOURCE + "plain", PLAIN));
		expect(201, http.putBody(SOURCE + "a", BODY, "Idempotency-Key", "first"));
		expect(201, http.putBody(SOURCE + "a", BODY, "Idempotency-Key", "first"));
		expect(200, http.putBody(SOURCE + "a", BODY));
		expect(200, http.postJson("/api/v1/changes", changes("'secret':true")));
		expect(200, importYaml(http, "&dryRun=true", "c: " + SECRET));
		expect(200, importYaml(http, "", "c: " + SECRET));
		expect(204, http.delete(SOURCE + "b"));
	}

	private void sendInvalidRequests(Http http) {
		expect(422, http.putBody(SOURCE + "d", BODY, "Idempotency-Key", "first"));
		expect(412, http.putBody(SOURCE + "a", BODY, "If-None-Match", "*"));
		expect(409, http.put(SOURCE + "a", SECRET));
		expect(400, http.putBody(SOURCE + "a", "{\"secret\":true,\"value\":" + SECRET + "}"));
		expect(400, http.putBody(SOURCE + "a", "{\"secret\":\"" + SECRET + "\"}"));
		expect(400, http.putBody(SOURCE + "a", BODY.substring(0, BODY.length() - 1)));
		expect(413, http.putBody(SOURCE + "a", BODY.replace(SECRET, SECRET.repeat(50_000))));
		expect(400, http.postJson("/api/v1/changes", changes("'secret':true,'delete':true")));
		expect(400, importYaml(http, "", "c: [" + SECRET));
		expect(400, importYaml(http, "", "c: " + SECRET + "\nc: " + SECRET));
	}

	private void read(Http http) {
		String revision = Http.json(http.get(SOURCE + "a")).get("revision").toString();
		assertThat(http.send("POST", SOURCE + "a/history/" + revision + "/reveal", null).body()).contains(SECRET);
		assertThat(http.get("/config-server/shop/prod").body()).contains(SECRET);
		assertThat(http.get("/config-server/shop-prod.yml").body()).contains(SECRET);
		for (String path : List.of("/api/v1/audit", "/api/v1/configs/shop/prod", SOURCE + "a/history",
				SOURCE + "b/history", "/api/v1/search?q=planted", "/api/v1/export/shop/prod",
				"/actuator/vr/maps/entries", "/actuator/vr/maps/history", "/actuator/prometheus")) {
			expect(200, http.get(path));
		}
	}

	private static String changes(String properties) {
		return "{'changes':[{'application':'shop','profile':'prod','key':'b','value':'%s',%s}]}".formatted(SECRET,
				properties);
	}

	private static HttpResponse<String> importYaml(Http http, String parameters, String yaml) {
		return http.send("POST", "/api/v1/import/shop/prod?format=yaml&secret=c" + parameters, yaml);
	}

	private void expect(int status, HttpResponse<String> response) {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
		this.responses.add(response.body());
	}

	/**
	 * Send everything that the loggers can say to the appender, instead of the console.
	 * @return an action that restores the loggers
	 */
	private static Runnable capture(ListAppender<ILoggingEvent> appender) {
		appender.start();
		List<Runnable> restore = new ArrayList<>();
		for (String name : LOGGERS) {
			Logger logger = (Logger) LoggerFactory.getLogger(name);
			Level level = logger.getLevel();
			logger.addAppender(appender);
			logger.setAdditive(false);
			logger.setLevel(Level.TRACE);
			restore.add(() -> {
				logger.setLevel(level);
				logger.setAdditive(true);
				logger.detachAppender(appender);
			});
		}
		return () -> {
			restore.forEach(Runnable::run);
			synchronized (appender) {
				appender.stop();
			}
		};
	}

	private static String text(ILoggingEvent event) {
		return event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy());
	}

	private List<String> filesContaining(String text) throws IOException {
		List<String> names = new ArrayList<>();
		try (Stream<Path> files = Files.walk(this.directory)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
					names.add(file.getFileName().toString());
				}
			}
		}
		return names;
	}

	private static void assertNoSecret(String text) {
		assertThat(text).doesNotContain(spellings());
	}

	/**
	 * Return the secret, and what it looks like at each alignment within Base64.
	 */
	private static List<String> spellings() {
		byte[] bytes = SECRET.getBytes(StandardCharsets.US_ASCII);
		return Stream
			.concat(Stream.of(SECRET), IntStream.range(0, 3)
				.mapToObj((start) -> Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, start, start + 18))))
			.toList();
	}

}
