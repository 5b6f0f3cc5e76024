package dev.viewstamped.internal.storage;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link ResourceShortage}.
 */
class ResourceShortageTests {

	private final AtomicInteger attempts = new AtomicInteger();

	private final ResourceShortage shortage = new ResourceShortage(new File("somewhere"), Long.MAX_VALUE);

	@ParameterizedTest
	@ValueSource(strings = { "Too many open files", "Too many open files in system", "No space left on device",
			"Disk quota exceeded" })
	void transientShortageIsRetried(String reason) throws IOException {
		assertThat(runWithRetry(this.shortage, 2, reason)).isEqualTo("done");
		assertThat(this.attempts).hasValue(3);
	}

	@Test
	void persistentShortageThrowsException() {
		assertThatIOException()
			.isThrownBy(() -> runWithRetry(new ResourceShortage(new File("somewhere"), 0), 1, "Too many open files"))
			.withMessageContaining("Too many open files");
	}

	@Test
	void shortageIsNotRetriedDuringShutdown() {
		this.shortage.disableRetries();
		assertThatIOException().isThrownBy(() -> runWithRetry(this.shortage, 1, "No space left on device"));
	}

	@Test
	void fullDiskIsRecognizedInAnyLanguage(@TempDir File directory) throws IOException {
		@SuppressWarnings("serial")
		File full = new File(directory.getPath()) {

			@Override
			public long getUsableSpace() {
				return 0;
			}

		};
		String reason = "Auf dem Gerät ist kein Speicherplatz mehr verfügbar";
		runWithRetry(new ResourceShortage(full, Long.MAX_VALUE), 2, reason);
		assertThat(this.attempts.getAndSet(0)).isEqualTo(3);
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> runWithRetry(new ResourceShortage(directory, Long.MAX_VALUE), 1, reason));
	}

	@Test
	void diskErrorIsNotRetried() {
		assertThatIOException().isThrownBy(() -> runWithRetry(this.shortage, 1, "Input/output error"));
		assertThat(this.attempts).hasValue(1);
	}

	private String runWithRetry(ResourceShortage policy, int failures, String reason) throws IOException {
		return policy.retry(() -> {
			if (this.attempts.incrementAndGet() <= failures) {
				throw new FileSystemException("journal-1", null, reason);
			}
			return "done";
		});
	}

}
