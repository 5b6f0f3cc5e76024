package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The reading end of the named pipe to which a process writes. It copies the text to a
 * file beside the pipe.
 */
public final class PipedOutput {

	private final Path pipe;

	private final Path copy;

	private final ExecutorService threads;

	private volatile boolean blocked;

	public PipedOutput(Path pipe, ExecutorService threads) throws IOException, InterruptedException {
		assertThat(new ProcessBuilder("mkfifo", pipe.toString()).inheritIO().start().waitFor()).isZero();
		this.pipe = pipe;
		this.copy = Files.createFile(pipe.resolveSibling("copy-of-" + pipe.getFileName()));
		this.threads = threads;
		threads.submit(this::read);
	}

	private Void read() throws IOException, InterruptedException {
		try (RandomAccessFile in = new RandomAccessFile(this.pipe.toFile(), "r");
				OutputStream out = Files.newOutputStream(this.copy)) {
			byte[] buffer = new byte[4096];
			for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
				out.write(buffer, 0, length);
				while (this.blocked) {
					TimeUnit.MILLISECONDS.sleep(10);
				}
			}
		}
		return null;
	}

	public boolean contains(String text) throws IOException {
		return Files.readString(this.copy, StandardCharsets.ISO_8859_1).contains(text);
	}

	/**
	 * Stop reading, and fill the pipe.
	 */
	public void block() throws InterruptedException {
		this.blocked = true;
		this.threads.submit(() -> {
			byte[] filler = new byte[1 << 21];
			Arrays.fill(filler, (byte) '\n');
			try (RandomAccessFile out = new RandomAccessFile(this.pipe.toFile(), "rw")) {
				out.write(filler);
			}
			return null;
		});
		TimeUnit.SECONDS.sleep(1);
	}

	public void unblock() {
		this.blocked = false;
	}

}
