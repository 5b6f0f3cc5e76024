package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Injects faults into the storage directory of a process, through a preloaded library.
 * Needs Linux and {@code cc}.
 */
public final class FaultyDisk {

	private final Path directory;

	private final Path switches;

	private final Path library;

	public FaultyDisk(Path directory) throws IOException, InterruptedException {
		this.directory = directory;
		this.switches = Files.createDirectories(directory.resolveSibling("faults-of-" + directory.getFileName()));
		this.library = this.switches.resolve("faulty-disk.so");
		Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", this.library.toString(), "-x", "c", "-",
				"-ldl")
			.redirectErrorStream(true)
			.start();
		try (OutputStream source = compiler.getOutputStream()) {
			source.write(new ClassPathResource("faulty-disk.c", getClass()).getContentAsByteArray());
		}
		String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(compiler.waitFor()).as(output).isZero();
	}

	/**
	 * Return the environment that a process needs.
	 */
	public Map<String, String> environment() {
		return Map.of("LD_PRELOAD", this.library.toString(), "FAULTY_DIRECTORY", this.directory.toString(),
				"FAULT_SWITCHES", this.switches.toString());
	}

	/**
	 * Fail the next read of a file with EIO.
	 */
	public void failRead(String fileName) throws IOException {
		turnOn("fail-read-" + fileName);
	}

	/**
	 * Fail the next sync with EIO.
	 */
	public void failSync() throws IOException {
		turnOn("fail-sync");
	}

	/**
	 * Let each sync take 3 s.
	 */
	public void slowDown() throws IOException {
		turnOn("slow");
	}

	public void hang() throws IOException {
		turnOn("hang");
	}

	/**
	 * Let no checkpoint file finish, while the journal still works.
	 */
	public void hangCheckpoints() throws IOException {
		turnOn("hang-checkpoints");
	}

	public void heal() throws IOException {
		Files.deleteIfExists(this.switches.resolve("hang-checkpoints"));
		Files.deleteIfExists(this.switches.resolve("slow"));
		Files.deleteIfExists(this.switches.resolve("hang"));
	}

	private void turnOn(String name) throws IOException {
		Files.createFile(this.switches.resolve(name));
	}

}
