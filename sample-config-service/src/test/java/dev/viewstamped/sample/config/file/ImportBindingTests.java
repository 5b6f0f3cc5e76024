package dev.viewstamped.sample.config.file;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares what Spring Boot binds from random files with what it binds from the service
 * after their import.
 */
@ServiceTest
@Tag("thorough")
class ImportBindingTests {

	private static final List<String> PROFILES = List.of("dev", "prod");

	private final Http http;

	ImportBindingTests(@LocalServerPort int port) {
		this.http = new Http("http://localhost:" + port);
	}

	@Test
	void clientsBindWhatSpringBootBindsFromTheFile(@TempDir Path directory) throws IOException {
		int compared = 0;
		for (int seed = 0; seed < 80; seed++) {
			String file = randomFile(new Random(seed));
			String application = "bound" + seed;
			HttpResponse<String> response = this.http.send("POST",
					"/api/v1/import/" + application + "/default?format=yaml", file);
			if (response.statusCode() != 200) {
				assertThat(response.body()).as(file).containsPattern("the key 'app\\..+' is set for a profile");
				continue;
			}
			compared++;
			Path original = Files.writeString(directory.resolve(seed + ".yml"), file);
			for (String profile : PROFILES) {
				Settings expected = bind(profile, original);
				assertThat(asClient(application, profile)).as(file).isEqualTo(expected);
				assertThat(bind(profile, save(directory, "/config-server/" + application + "-" + profile + ".yml")))
					.as(file)
					.isEqualTo(expected);
				assertThat(bind(profile, save(directory, "/api/v1/export/" + application + "/default"),
						save(directory, "/api/v1/export/" + application + "/" + profile)))
					.as(file)
					.isEqualTo(expected);
			}
		}
		assertThat(compared).isGreaterThan(40);
	}

	private static String randomFile(Random random) {
		StringJoiner file = new StringJoiner("---\n");
		for (int documents = random.nextInt(2, 5); documents > 0; documents--) {
			StringBuilder document = new StringBuilder("document" + documents + ": true\n");
			if (random.nextInt(documents + 1) == 0) {
				document.append("spring.config.activate.on-profile: " + any(random, "dev", "prod", "dev, prod") + "\n");
			}
			int value = random.nextInt(1000);
			Stream
				.of(any(random, "max-size", "maxSize", "max_size", "MAXSIZE") + ": " + value,
						any(random, "allowed-hosts", "allowedHosts") + ": "
								+ any(random, "[a#]", "[a#, b#, c#]", "[]", "x#,y#"),
						any(random, "servers", "Servers") + ": "
								+ any(random, "[{host-name: a#, port: 1}, {hostName: b#}]", "[{port: #}]"),
						"regions: {" + any(random, "eu", "EU", "Eu") + ": " + any(random, "[a#]", "[a#, b#]", "'x#,y#'")
								+ "}",
						"errors: {" + any(random, "404", "500") + ": e#}",
						"labels: {" + any(random, "one", "One", "o-ne", "'[a.b]'") + ": l#}")
				.filter((_) -> random.nextBoolean())
				.forEach((line) -> document.append("app." + line.replace("#", String.valueOf(value)) + "\n"));
			file.add(document);
		}
		return file.toString();
	}

	private static String any(Random random, String... choices) {
		return choices[random.nextInt(choices.length)];
	}

	private Path save(Path directory, String path) throws IOException {
		return Files.writeString(Files.createTempFile(directory, "served", ".yml"), this.http.get(path).body());
	}

	private static Settings bind(String profile, Path... files) {
		MockEnvironment environment = new MockEnvironment().withProperty("spring.config.location",
				Stream.of(files).map((file) -> file.toUri().toString()).collect(Collectors.joining(",")));
		ConfigDataEnvironmentPostProcessor.applyTo(environment, new DefaultResourceLoader(), null, profile);
		return Binder.get(environment).bindOrCreate("app", Settings.class);
	}

	private Settings asClient(String application, String profile) {
		MockEnvironment environment = new MockEnvironment();
		for (JsonNode source : Http.json(this.http.get("/config-server/" + application + "/" + profile))
			.get("propertySources")) {
			Map<String, Object> values = new LinkedHashMap<>();
			source.get("source").forEachEntry((key, value) -> values.put(key, value.asString()));
			environment.getPropertySources().addLast(new MapPropertySource(source.get("name").asString(), values));
		}
		return Binder.get(environment).bindOrCreate("app", Settings.class);
	}

	record Settings(int maxSize, List<String> allowedHosts, List<Server> servers, Map<Integer, String> errors,
			Map<String, String> labels, Map<String, List<String>> regions) {

	}

	record Server(String hostName, int port) {

	}

}
