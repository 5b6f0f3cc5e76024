package dev.viewstamped.sample.config;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Checks the alert rules and the dashboard's queries with {@code promtool}.
 * {@link ConfigServiceTests} checks that their metrics exist.
 */
class MonitoringTests {

	private static final Path TESTS = Monitoring.DIRECTORY.resolve("alert-tests.yaml");

	@TempDir
	private Path directory;

	@Test
	@Tag("thorough")
	void alertsFireAsTheirTestsExpect() throws Exception {
		Files.writeString(this.directory.resolve("rules.yaml"), Monitoring.rules().toString());
		Files.copy(TESTS, this.directory.resolve("tests.yaml"));
		promtool("test", "rules", "tests.yaml");
	}

	/**
	 * The tests of the documentation check that its links lead somewhere.
	 */
	@Test
	void everyAlertIsTestedAndDocumentedWithItsRunbook() throws IOException {
		assertThat(Monitoring.rules().findParents("alert")).isNotEmpty().allSatisfy((rule) -> {
			String alert = rule.get("alert").stringValue();
			String runbook = rule.requiredAt("/annotations/runbook").stringValue();
			assertThat(TESTS).content().contains("{alertname=\"" + alert + "\"}");
			assertThat(runbook).startsWith("docs/");
			assertThat(Path.of("../docs/reference/troubleshooting.md")).content()
				.contains("[`" + alert + "`](../" + runbook.substring("docs/".length()) + ")");
		});
	}

	@Test
	void dashboardQueriesAreValid() throws Exception {
		List<Map<String, String>> rules = Monitoring.dashboardQueries()
			.stream()
			.map((query) -> Map.of("record", "panel", "expr", query.replaceAll("\\$__\\w+", "5m")))
			.toList();
		JsonMapper.shared()
			.writeValue(this.directory.resolve("panels.yaml"),
					Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));
		promtool("check", "rules", "--lint=none", "panels.yaml");
	}

	private void promtool(String... arguments) throws IOException, InterruptedException {
		Optional<Path> promtool = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
			.map((folder) -> Path.of(folder, "promtool"))
			.filter(Files::isExecutable)
			.findFirst();
		assumeThat(promtool).as("promtool on the PATH (it is in Debian's package 'prometheus')").isPresent();
		Process process = new ProcessBuilder(
				Stream.concat(promtool.map(Path::toString).stream(), Stream.of(arguments)).toList())
			.directory(this.directory.toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

}
