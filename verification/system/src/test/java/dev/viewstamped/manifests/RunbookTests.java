package dev.viewstamped.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.internal.feature.kubernetes.ObservedStatefulSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Verifies that the runbook, {@code docs/operations/kubernetes.md}, uses the same names
 * as the code and the manifests.
 */
class RunbookTests {

	private static final Path MANIFESTS = ROOT.resolve("k8s");

	private static final Pattern OWN_NAME = Pattern.compile("[\\w.-]*viewstamped\\.dev/[\\w.-]*\\w");

	private static final Pattern REASON = Pattern.compile("(?<=`)[a-z]+(-[a-z]+)+(?=`)");

	private static final Pattern SCENARIO_COMMAND = Pattern.compile("(?<=\\.(run|json)\\(\")[^\"]+");

	private final String runbook = Stream.of("kubernetes.md", "kubernetes-runbook.md", "groups.md", "witnesses.md")
		.map((page) -> read(ROOT.resolve("docs/operations").resolve(page)))
		.collect(Collectors.joining("\n"));

	@Test
	void annotationsAndLabelsMatchCodeAndManifests() {
		Set<String> names = find(OWN_NAME, this.runbook);
		assertThat(names).contains(ObservedStatefulSet.TARGET_ANNOTATION)
			.isEqualTo(find(OWN_NAME, text(MANIFESTS, ".yaml")));
		assertThat(names).containsAll(find(OWN_NAME, text(ROOT.resolve("docs/operations"), ".md")));
	}

	/**
	 * Every term that looks like a reason must be a reason that the code reports or a
	 * name in the manifests.
	 */
	@Test
	void documentedReasonsExistInCode() {
		String code = text(ROOT.resolve(
				"integrations/vr-spring-boot-kubernetes/src/main/java/dev/viewstamped/internal/feature/kubernetes"),
				".java")
				+ text(ROOT.resolve("vr-core/src/main/java/dev/viewstamped/internal/protocol/replica"), ".java");
		String manifests = text(MANIFESTS, ".yaml");
		List<String> conditions = Stream.of(GroupCondition.Code.values()).map(GroupCondition.Code::label).toList();
		assertThat(find(REASON, this.runbook)).contains("member-not-normal", "state-lost")
			.allMatch(
					(name) -> conditions.contains(name) || code.contains('"' + name + '"') || manifests.contains(name));
	}

	/**
	 * The end-to-end scenarios refuse a command that is not in the runbook, but they are
	 * not part of this build.
	 */
	@Test
	void commandsOfTheScenariosAreInTheRunbook() {
		Set<String> commands = find(SCENARIO_COMMAND, text(MANIFESTS.resolve("e2e/scenarios"), ".py"));
		assertThat(commands).contains("kubectl delete node <node>")
			.allSatisfy((command) -> assertThat(this.runbook).contains(command));
	}

	@Test
	void usersHaveNoPlainPasswordsBecauseTheWitnessGetsThem() {
		assertThat(this.runbook).contains("config.security.users.admin.password=").doesNotContain("{noop}");
	}

	@Test
	@Tag("thorough")
	void certificateCoversAllServiceNames() throws IOException, InterruptedException {
		assumeThat(Path.of("/bin/bash")).isExecutable();
		String loop = this.runbook.lines().filter((line) -> line.startsWith("for host in ")).findFirst().orElseThrow();
		Process bash = new ProcessBuilder("/bin/bash", "-c", "NS=payments; " + loop + "; echo \"$names\"").start();
		String names = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(bash.waitFor()).isZero();
		List<String> hosts = new ArrayList<>();
		for (Map<String, Object> object : Kustomization.render(MANIFESTS.resolve("overlays/production"))) {
			if ("Service".equals(object.get("kind"))) {
				String name = (String) YamlDocuments.asMap(object.get("metadata")).get("name");
				boolean headless = "None".equals(YamlDocuments.asMap(object.get("spec")).get("clusterIP"));
				(headless ? Stream.of("vr-0.", "vr-1.", "vr-2.", "vr-3.", "vr-4.", "vr-witness-0.") : Stream.of(""))
					.forEach((pod) -> hosts.add(pod + name));
			}
		}
		assertThat(hosts).hasSize(7);
		assertThat(names.strip().split(",DNS:")).containsExactlyInAnyOrderElementsOf(
				Stream.concat(Stream.of(""), hosts.stream().flatMap(RunbookTests::inNamespace)).toList());
	}

	private static Stream<String> inNamespace(String host) {
		return Stream.of("", ".payments", ".payments.svc", ".payments.svc.cluster.local").map(host::concat);
	}

	private static Set<String> find(Pattern pattern, String text) {
		return pattern.matcher(text)
			.results()
			.map((result) -> result.group())
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static String text(Path directory, String suffix) {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.filter((file) -> file.toString().endsWith(suffix))
				.map(RunbookTests::read)
				.collect(Collectors.joining("\n"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
