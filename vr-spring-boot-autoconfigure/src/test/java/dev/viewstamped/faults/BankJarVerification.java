package dev.viewstamped.faults;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

import org.junit.jupiter.api.Test;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Packages the {@link BankApplication} as {@code target/bank/bank.jar}, with its
 * dependencies in {@code lib}. That is the layout of an extracted Spring Boot jar. See
 * {@code CONTRIBUTING.md}.
 */
class BankJarVerification {

	private static final Path FOLDER = Path.of("target", "bank").toAbsolutePath();

	@Test
	void jarStarts() throws Exception {
		FileSystemUtils.deleteRecursively(FOLDER);
		Files.createDirectories(FOLDER.resolve("lib"));
		List<String> libraries = new ArrayList<>();
		for (String jar : StarterPrograms.of(BankApplication.class, "256m").classPath().split(File.pathSeparator)) {
			String library = "lib/" + Path.of(jar).getFileName();
			Files.copy(Path.of(jar), FOLDER.resolve(library));
			libraries.add(library);
		}
		Manifest manifest = new Manifest();
		manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
		manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, BankApplication.class.getName());
		manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", libraries));
		Path jar = FOLDER.resolve("bank.jar");
		new JarOutputStream(Files.newOutputStream(jar), manifest).close();
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-Dspring.context.exit=onRefresh", "-jar", jar.toString())
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

}
