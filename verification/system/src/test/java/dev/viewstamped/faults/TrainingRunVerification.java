package dev.viewstamped.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the training run of {@code to-production.md} with the settings of a deployment, on
 * a machine that has none of its secrets.
 */
class TrainingRunVerification {

	private static final String FILES = " --vr.storage.directory=data --vr.backup.directory=backups";

	@ParameterizedTest
	@ValueSource(strings = { "--vr.discovery.dns=shop --vr.discovery.voters=1 --vr.bootstrap=never" + FILES,
			"--vr.discovery.dns=shop --vr.transport.secret=${A} --vr.transport.accepted-secret=${B}",
			"--vr.members=a:8080,b:8080,c:8080 --vr.restore.from=missing.vrbackup" + FILES,
			"--vr.members=localhost:8081,localhost:8082,localhost:8083 --server.port=8081",
			"--vr.mode=client --vr.members=a:8080 --vr.client.secret=${A}" })
	void succeedsAndCreatesNoFile(String settings, @TempDir Path folder) throws Exception {
		Path work = Files.createDirectory(folder.resolve("work"));
		Path log = folder.resolve("log");
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-Dspring.context.exit=onRefresh", "-cp", Program.TEST_CLASS_PATH, Program.Main.class.getName(),
						FloodedApplication.class.getName()));
		command.addAll(List.of(settings.split(" ")));
		Process process = new ProcessBuilder(command).directory(work.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).as(Files.readString(log)).isZero();
			assertThat(work).isEmptyDirectory();
		}
		finally {
			process.destroyForcibly();
		}
	}

}
