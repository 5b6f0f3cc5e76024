package dev.viewstamped.embedded;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.boot.console.Http;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.transport.KeyStores;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the commands of an operator on a replica's machine. They run in a real shell,
 * against applications whose security rules refuse everything but the group's
 * connections.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@Tag("thorough")
class LocalOperatorTests {

	/** Has a line break, as a long secret from openssl does. */
	private static final String SECRET = "the members' \\secret\n*?$x";

	private static final String CLIENT_SECRET = "secret-of-the-clients";

	private static final Pattern COMMAND = Pattern.compile("`([^`]+/operator/backup[^`]*)`");

	private final Http http = new Http();

	@TempDir
	private Path directory;

	@BeforeAll
	static void needsShellAndCurl() {
		Assumptions.assumeTrue(Stream.of(String.valueOf(System.getenv("PATH")).split(":"))
			.anyMatch((path) -> Files.isExecutable(Path.of(path, "curl"))), "needs sh and curl");
	}

	@Test
	void commandOfTheConditionSavesTheSurvivorWhoseActuatorIsClosed(CapturedOutput output) throws Exception {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.transport.secret", SECRET)
			.property("vr.client.secret", CLIENT_SECRET)
			.property("management.endpoint.vr.access", "none")
			.property("management.endpoint.vr.roles", "ADMIN")
			.build()) {
			cluster.start();
			cluster.kill(1);
			cluster.kill(2);
			cluster.restart(1);
			cluster.restart(2);
			GroupCondition condition = Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> cluster.status(0).condition(),
						(it) -> it != null && it.code() == GroupCondition.Code.STATE_LOST);
			assertThat(run(condition.message(), CLIENT_SECRET)).contains("403");
			assertThat(run(condition.message(), "")).contains("403");
			assertThat(this.directory).isEmptyDirectory();
			assertSavesBackup(condition.message(), SECRET);
			assertThat(output)
				.contains("An operator on this machine requests 'backup'", "Refused an operator on this machine")
				.doesNotContain("members' \\secret", CLIENT_SECRET);
		}
	}

	@Test
	void commandFollowsTheSettingsOfTheWebServerAndBothSecretsOfARotationWork() throws Exception {
		Path keys = this.directory.resolve("keys.p12");
		KeyStores.create("replica", keys);
		try (ConfigurableApplicationContext context = start("vr.transport.secret=secret-before-the-rotation",
				"vr.transport.accepted-secret=secret-after-the-rotation", "server.address=localhost",
				"server.servlet.context-path=/shop", "spring.mvc.servlet.path=/app", "vr.transport.path=/group",
				"management.server.port=0", "server.forward-headers-strategy=native", "server.ssl.key-store=" + keys,
				"server.ssl.key-store-password=" + KeyStores.PASSWORD)) {
			assertSavesBackup(backupCommand(context), "secret-before-the-rotation");
			assertSavesBackup(backupCommand(context), "secret-after-the-rotation");
		}
	}

	@Test
	void withoutASecretOnlyTheOwnerOfAFileIsAnOperator() throws Exception {
		Path file;
		try (ConfigurableApplicationContext context = start("server.forward-headers-strategy=framework")) {
			String command = backupCommand(context);
			file = Path.of(command.split("'")[1]);
			assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
			assertSavesBackup(command, "");
			String[] secret = Files.readString(file).split(":");
			String url = "http://localhost:" + context.getEnvironment().getProperty("local.server.port")
					+ "/vr/operator/";
			assertThat(this.http.status("POST", url + "backup")).as("as a proxy without headers would").isEqualTo(403);
			for (String header : List.of("X-Forwarded-For", "X-Real-IP", "Via")) {
				assertThat(this.http.status("POST", url + "backup", secret[0], secret[1], header, "127.0.0.1"))
					.as(header)
					.isEqualTo(403);
			}
			assertThat(this.http.status("GET", url + "backup", secret)).isEqualTo(405);
			assertThat(this.http.status("POST", url + "leadership-transfer", secret)).isEqualTo(404);
			assertThat(this.http.status("POST", url + "backup?consistency=old", secret)).isEqualTo(400);
			assertThat(run(context.getBean(ShellCommands.class).of("backup", "-f -d '[1]'"), "")).contains("400");
			Files.delete(file);
			assertThat(run(command, "")).contains("403");
			assertSavesBackup(command, "");
		}
		assertThat(file).doesNotExist();
	}

	@Test
	void commandForAPodRunsNothingInIt() {
		try (ConfigurableApplicationContext context = start("spring.main.cloud-platform=kubernetes", "POD_NAME=shop-1",
				"POD_NAMESPACE=sales", "vr.transport.secret=secret-of-the-members")) {
			assertThat(backupCommand(context)).startsWith("`(kubectl -n sales port-forward pod/shop-1 ")
				.doesNotContain(" exec ");
		}
	}

	private static ConfigurableApplicationContext start(String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.properties("server.port=0", "server.shutdown=immediate", "vr.drain.timeout=0s")
			.properties(properties)
			.run();
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> context.getBean(GroupMonitor.class).status().available());
		return context;
	}

	private static String backupCommand(ConfigurableApplicationContext context) {
		return context.getBean(ShellCommands.class).of("backup", "-f -X POST -o survivor.vrbackup");
	}

	private void assertSavesBackup(String text, String secret) throws Exception {
		assertThat(run(text, secret)).isEmpty();
		Path file = this.directory.resolve("survivor.vrbackup");
		assertThat(BackupFile.read(() -> Files.newInputStream(file), 0).header().groupId()).isNotNull();
		Files.delete(file);
	}

	/**
	 * Run the backup command that a text quotes, and return what it prints.
	 */
	private String run(String text, String secret) throws Exception {
		ProcessBuilder shell = new ProcessBuilder("sh", "-c",
				COMMAND.matcher(text).results().findFirst().orElseThrow().group(1))
			.directory(this.directory.toFile())
			.redirectErrorStream(true);
		shell.environment().putAll(Map.of("VR_TRANSPORT_SECRET", secret, "ALL_PROXY", "http://localhost:1"));
		return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Application {

		@Bean
		SecurityFilterChain rules(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().denyAll()).build();
		}

	}

}
