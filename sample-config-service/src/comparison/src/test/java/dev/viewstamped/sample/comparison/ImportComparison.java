package dev.viewstamped.sample.comparison;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Serves a directory with the real Config Server, imports it into the sample, and serves
 * the sample's export with the real Config Server again. The unmodified client must find
 * the same configuration each time.
 */
class ImportComparison {

	private static final String LEGACY_KEY = "the key of the Config Server";

	private static final String PASSWORD = "pä+ss=wörd";

	private static final List<String> APPLICATIONS = List.of("order-service", "shop", "mail-relay", "unknown");

	private static final List<String> PROFILES = List.of("default", "prod", "eu-west", "prod,eu-west", "qa");

	private static final ConfigFiles KEYS = new ConfigFiles().add("application", "default",
			Stream
				.of("greeting", "region", "password", "first", "second", "third", "flag", "octal", "release", "time",
						"nothing", "list", "map", "errors[404]", "latin", "unicode", "document", "later", "url")
				.flatMap((key) -> Stream.of(key, ""))
				.toArray(String[]::new));

	private static final String RULES = "rules: {'[/login]': anon, '[/admin/**]': admin, '[/**]': user}\n";

	private static final RestClient HTTP = RestClient.create();

	@TempDir
	private static Path directory;

	private static RealServer real;

	private static ChildProcess sample;

	private static String sampleUrl;

	@BeforeAll
	static void start() throws IOException {
		startSample();
		Path files = Files.createDirectory(directory.resolve("files"));
		real = new RealServer(files, "encrypt.key=" + LEGACY_KEY);
		String ciphertext = HTTP.post()
			.uri(real.url() + "/encrypt")
			.contentType(MediaType.TEXT_PLAIN)
			.body(PASSWORD.getBytes(StandardCharsets.UTF_8))
			.retrieve()
			.body(String.class);
		ByteArrayOutputStream zip = new ByteArrayOutputStream();
		try (ZipOutputStream output = new ZipOutputStream(zip)) {
			Map<String, String> contents = new TreeMap<>(files(ciphertext));
			contents.putAll(filesWithRules());
			for (Map.Entry<String, String> file : contents.entrySet()) {
				output.putNextEntry(new ZipEntry("config-main/" + file.getKey()));
				Files.copy(Files.writeString(files.resolve(file.getKey()), file.getValue()), output);
			}
		}
		SampleGroup.awaitHealthy(sample, sampleUrl);
		HTTP.post().uri(sampleUrl + "/api/v1/import").body(zip.toByteArray()).retrieve().toBodilessEntity();
	}

	private static Map<String, String> files(String ciphertext) {
		return Map.of("application.yml",
				"greeting: all\nregion: none\nurl: //${region}/\n---\nspring.config.activate.on-profile: qa\nthird: shared document\n",
				"application-eu-west.yml", "region: eu-west\n", "order-service.yml", """
						greeting: orders
						flag: on
						octal: 010
						release: 1.10
						time: 1:30
						nothing: ~
						list: []
						map: {}
						errors:
						  404: missing
						unicode: é日本
						---
						spring.config.activate.on-profile: prod, qa
						document: for two profiles
						first: document
						---
						later: later document
						""", "order-service-prod.yml", "first: file\npassword: '{cipher}" + ciphertext + "'\n",
				"shop.properties", "first=properties\nlatin=é\n", "shop.yml", "first: yml\nsecond: yml\n", "shop.yaml",
				"first: yaml\nsecond: yaml\nthird: yaml\n", "shop-eu-west.properties", "greeting=shop in eu-west\n",
				"mail-relay.yml", "greeting: mail\n", "README.md", "Not configuration\n");
	}

	private static Map<String, String> filesWithRules() {
		return Map.of("gate.yml", RULES, "wall.yml", RULES + """
				---
				rules: {'[/shop]': later, '[/admin/**]': later}
				---
				spring.config.activate.on-profile: prod
				rules: {'[/z]': document, '[/y]': document}
				""", "wall.properties", "rules[/q]=properties\nrules[/p]=properties\n", "wall-prod.yml",
				"rules: {'[/x]': file, '[/y]': file}\n");
	}

	private static void startSample() throws IOException {
		int port;
		try (ServerSocket socket = new ServerSocket(0)) {
			port = socket.getLocalPort();
		}
		sampleUrl = "http://localhost:" + port;
		sample = Launcher.java("-jar", System.getProperty("sample.jar"))
			.arguments("--server.port=" + port, "--vr.embedded.replicas=1", "--vr.storage.mode=memory",
					"--config.import.legacy-key=" + LEGACY_KEY,
					"--config.secrets.keys.test=" + Base64.getEncoder().encodeToString(new byte[32]))
			.start(directory.resolve("sample.log"));
	}

	@AfterAll
	static void stop() {
		sample.kill();
		real.close();
	}

	@Test
	void clientsFindTheSameAfterAnImport() throws IOException {
		assertThat(find(real.url(), "order-service", "prod")).containsEntry("password", PASSWORD);
		for (String application : APPLICATIONS) {
			for (String profiles : PROFILES) {
				assertThat(find(sampleUrl + "/config-server", application, profiles)).as(application + "/" + profiles)
					.isEqualTo(find(real.url(), application, profiles));
			}
		}
	}

	@Test
	void clientsBindMapsInTheSameOrder() throws IOException {
		for (String profile : List.of("default", "prod")) {
			assertThat(rules(sampleUrl + "/config-server", "wall", profile)).as(profile)
				.isEqualTo(rules(real.url(), "wall", profile));
		}
	}

	@Test
	void orderSurvivesAnEditAnExportAnImportAndARollback() throws IOException {
		String url = sampleUrl + "/config-server";
		assertThat(rules(url, "gate", "default")).isEqualTo(rules(real.url(), "gate", "default"))
			.containsExactly("/login=anon", "/admin/**=admin", "/**=user");
		HTTP.put()
			.uri(URI.create(sampleUrl + "/api/v1/configs/gate/default/rules%5B%2Flogin%5D"))
			.body(Map.of("value", "all"))
			.retrieve()
			.toBodilessEntity();
		List<String> edited = List.of("/login=all", "/admin/**=admin", "/**=user");
		assertThat(rules(url, "gate", "default")).isEqualTo(edited);
		importFile("copy", HTTP.get().uri(sampleUrl + "/api/v1/export/gate/default").retrieve().body(String.class));
		assertThat(rules(url, "copy", "default")).isEqualTo(edited);
		Object revision = importFile("gate", "rules: {'[/**]': user, '[/new]': anon, '[/login]': all}");
		assertThat(rules(url, "gate", "default")).containsExactly("/**=user", "/new=anon", "/login=all");
		HTTP.post().uri(sampleUrl + "/api/v1/changes/" + revision + "/rollback").retrieve().toBodilessEntity();
		assertThat(rules(url, "gate", "default")).isEqualTo(edited);
	}

	@Test
	void configServerServesTheExportExceptForSecrets() throws IOException {
		Path files = Files.createDirectory(directory.resolve("export"));
		byte[] zip = Objects.requireNonNull(HTTP.get().uri(sampleUrl + "/api/v1/export").retrieve().body(byte[].class));
		try (ZipInputStream input = new ZipInputStream(new ByteArrayInputStream(zip))) {
			for (ZipEntry entry = input.getNextEntry(); entry != null; entry = input.getNextEntry()) {
				Files.copy(input, files.resolve(entry.getName()));
			}
		}
		try (RealServer second = new RealServer(files, "encrypt.key=" + LEGACY_KEY)) {
			for (String application : APPLICATIONS) {
				Map<String, String> expected = find(real.url(), application, "prod,eu-west");
				expected.remove("password");
				assertThat(find(second.url(), application, "prod,eu-west")).as(application).isEqualTo(expected);
			}
			assertThat(rules(second.url(), "wall", "prod")).isEqualTo(rules(real.url(), "wall", "prod"));
		}
	}

	/**
	 * Replace the defaults of an application, and return the revision.
	 */
	private static Object importFile(String application, String yaml) {
		return HTTP.post()
			.uri(sampleUrl + "/api/v1/import/" + application + "/default?format=yaml&replace=true")
			.body(yaml)
			.retrieve()
			.body(Map.class)
			.get("revision");
	}

	private static List<String> rules(String url, String application, String profile) throws IOException {
		return Client.rules(directory.resolve("client"), "configserver:" + url,
				"--spring.application.name=" + application, "--spring.profiles.active=" + profile);
	}

	private static Map<String, String> find(String url, String application, String profiles) throws IOException {
		return Client.start(directory.resolve("client"), "configserver:" + url, KEYS,
				"--spring.application.name=" + application, "--spring.profiles.active=" + profiles);
	}

}
