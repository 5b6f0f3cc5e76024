package dev.viewstamped.faults;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.Program;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs one of the {@link StarterPrograms} on the library of an earlier commit.
 */
final class EarlierRelease {

	private static final String MODULES = "vr-(core|runtime|spring|groups|spring-boot-autoconfigure)";

	private EarlierRelease() {
	}

	static Program of(String commit, Program current) throws IOException, InterruptedException {
		return new Program(current.application(), current.jvmOptions(),
				jarsOf(commit) + File.pathSeparator + withoutTheLibrary(current.classPath()));
	}

	private static String withoutTheLibrary(String classPath) throws IOException {
		List<String> entries = new ArrayList<>();
		for (String entry : classPath.split(File.pathSeparator)) {
			if (Files.isDirectory(Path.of(entry)) || !isOfTheLibrary(entry)) {
				entries.add(entry);
			}
		}
		return String.join(File.pathSeparator, entries);
	}

	private static boolean isOfTheLibrary(String jar) throws IOException {
		try (JarFile file = new JarFile(jar)) {
			return file.getEntry("dev/viewstamped/faults/KeyedApplication.class") == null
					&& file.stream().anyMatch((entry) -> entry.getName().startsWith("dev/viewstamped/"));
		}
	}

	private static String jarsOf(String commit) throws IOException, InterruptedException {
		Path source = Path.of("target", "release-" + commit).toAbsolutePath();
		FileSystemUtils.deleteRecursively(source);
		Files.createDirectories(source);
		Process build = new ProcessBuilder("sh", "-c",
				"git -C ../../../.. archive %s | tar x && mvn -B -q package -Dmaven.test.skip -Dspring-javaformat.skip -Dcheckstyle.skip -pl vr-groups,vr-spring-boot-autoconfigure -am"
					.formatted(commit))
			.directory(source.toFile())
			.redirectErrorStream(true)
			.redirectOutput(source.resolve("build.log").toFile())
			.start();
		assertThat(build.waitFor()).as("exit code of the build in %s", source).isZero();
		try (Stream<Path> files = Files.walk(source, 3)) {
			return files.filter((file) -> file.getFileName().toString().matches(MODULES + "-\\d.*SNAPSHOT\\.jar"))
				.map(Path::toString)
				.collect(Collectors.joining(File.pathSeparator));
		}
	}

}
