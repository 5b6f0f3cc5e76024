package dev.viewstamped.manifests;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Renders manifests with {@code kubectl kustomize}. The calling test is skipped if
 * {@code kubectl} is not installed.
 */
final class Kustomization {

	private Kustomization() {
	}

	static List<Map<String, Object>> render(Path directory) {
		Optional<Path> kubectl = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
			.map((folder) -> Path.of(folder, "kubectl"))
			.filter(Files::isExecutable)
			.findFirst();
		assumeThat(kubectl).as("kubectl on the PATH").isPresent();
		try {
			Process process = new ProcessBuilder(kubectl.orElseThrow().toString(), "kustomize", directory.toString())
				.start();
			String rendered = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
			assertThat(process.onExit().join().exitValue()).as(errors).isZero();
			return YamlDocuments.parse(rendered);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
