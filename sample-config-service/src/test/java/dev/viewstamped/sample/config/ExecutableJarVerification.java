package dev.viewstamped.sample.config;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import dev.viewstamped.sample.config.store.AuditLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the commands from {@code docs/to-production.md} that speed up the start of the
 * executable jar. Runs in {@code mvn verify}, after the jar is packaged.
 */
@Tag("thorough")
class ExecutableJarVerification {

	private static final Path MANUAL = Path.of("../docs/to-production.md");

	private static final Path JAR = Path.of("target/sample-config-service.jar");

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@Test
	void startsFromCdsArchive() throws IOException {
		startsWithSharedClasses("-XX:SharedArchiveFile");
	}

	@Test
	void startsFromAotCache() throws IOException {
		startsWithSharedClasses("-XX:AOTCache");
	}

	private void startsWithSharedClasses(String option) throws IOException {
		Files.copy(JAR, this.directory.resolve("app.jar"));
		Path output = this.directory.resolve("output.log");
		ChildProcess process = run(commands(option), output);
		try {
			process.awaitReady(TIMEOUT, () -> process.readLog().contains("status normal"));
			process.checkAlive();
		}
		finally {
			process.stop(TIMEOUT);
		}
		assertThat(Files.readAllLines(this.directory.resolve("classes-" + process.pid() + ".log")))
			.anyMatch((line) -> line.contains(AuditLog.class.getName() + " source: shared objects file"));
	}

	/**
	 * Return the command block that contains the given option. Its last command runs the
	 * application.
	 */
	private static List<String> commands(String option) throws IOException {
		for (String block : Files.readString(MANUAL).split("```shell\n")) {
			String commands = block.substring(0, Math.max(0, block.indexOf("```")));
			if (commands.contains(option + "=")) {
				return commands.lines().toList();
			}
		}
		throw new IllegalStateException("No command in " + MANUAL + " has " + option);
	}

	private ChildProcess run(List<String> commands, Path output) throws IOException {
		int last = commands.size() - 1;
		String script = String.join("\n", commands.subList(0, last)) + "\nexec " + commands.get(last);
		String path = Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + System.getenv("PATH");
		Path classes = this.directory.resolve("classes-%p.log");
		// Each process runs for only seconds, too short for the C2 compiler to pay off
		String options = "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + classes;
		return Launcher.of("sh", "-e", "-c", script)
			.directory(this.directory)
			.environment(Map.of("PATH", path, "JAVA_TOOL_OPTIONS", options, "SERVER_PORT", "0", "VR_MODE", "single",
					"VR_BOOTSTRAP", "auto"))
			.start(output);
	}

}
