package dev.viewstamped.internal.storage;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link OverflowFile}.
 */
class OverflowFileTests {

	private static final int QUARTER_BYTES = 64 * 1024;

	@TempDir
	private Path directory;

	@Test
	void pagesAreReadBackByAnInterruptedThread() {
		Random random = new Random(1);
		List<byte[]> pages = Stream.of(8, 16_376, 1, 50_000, 4096).map(byte[]::new).toList();
		pages.forEach(random::nextBytes);
		List<Supplier<byte[]>> readers = open(this.directory).store(pages, false);
		Thread.currentThread().interrupt();
		List<byte[]> read = readers.stream().map(Supplier::get).toList();
		assertThat(Thread.interrupted()).isTrue();
		assertThat(read).containsExactlyElementsOf(pages);
	}

	@Test
	@Timeout(120)
	void readsLeaveAQuarterAndGarbageReturnsItsSpace() throws InterruptedException {
		OverflowFile file = open(this.directory);
		List<Supplier<byte[]>> readers = new ArrayList<>(file.store(List.of(new byte[3 * QUARTER_BYTES]), true));
		assertThat(file.store(List.of(new byte[1]), true)).isEmpty();
		Supplier<byte[]> kept = file.store(List.of(new byte[QUARTER_BYTES]), false).get(0);
		assertThat(file.store(List.of(new byte[1]), false)).isEmpty();
		readers.clear();
		while (file.usedBytes() > QUARTER_BYTES) {
			System.gc();
			Thread.sleep(10);
		}
		assertThat(file.store(List.of(new byte[3 * QUARTER_BYTES]), false)).hasSize(1);
		assertThat(kept.get()).isEqualTo(new byte[QUARTER_BYTES]);
	}

	@Test
	void failedWriteTakesNoSpaceAndIsTriedAgain() throws IOException {
		OverflowFile file = open(this.directory.resolve("later"));
		assertThat(file.store(List.of(new byte[1]), false)).isEmpty();
		assertThat(file.usedBytes()).isZero();
		Files.createDirectory(this.directory.resolve("later"));
		assertThat(file.store(List.of(new byte[1]), false)).hasSize(1);
	}

	@Test
	@EnabledOnOs(OS.LINUX)
	void fileIsUnlinkedEncryptedAndChecked() throws IOException {
		Supplier<byte[]> page = open(this.directory)
			.store(List.of("secret".repeat(100).getBytes(StandardCharsets.UTF_8)), false)
			.get(0);
		assertThat(this.directory).isEmptyDirectory();
		Path descriptor = descriptor();
		assertThat(Files.readString(descriptor, StandardCharsets.ISO_8859_1)).isNotEmpty().doesNotContain("secret");
		Files.write(descriptor, new byte[10], StandardOpenOption.WRITE);
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(page::get)
			.withStackTraceContaining("checksum");
	}

	private Path descriptor() throws IOException {
		for (File link : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
			try {
				if (Files.readSymbolicLink(link.toPath()).startsWith(this.directory.toRealPath())) {
					return link.toPath();
				}
			}
			catch (NoSuchFileException ex) {
				// Another descriptor has been closed since the listing
			}
		}
		throw new AssertionError("The file is not open");
	}

	private static OverflowFile open(Path directory) {
		return new OverflowFile(directory, 4 * QUARTER_BYTES, new Random(0), Thread::new);
	}

}
