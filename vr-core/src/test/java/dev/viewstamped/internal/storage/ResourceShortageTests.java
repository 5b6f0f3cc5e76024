package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link ResourceShortage}.
 */
class ResourceShortageTests {

	private final AtomicInteger attempts = new AtomicInteger();

	private final ResourceShortage shortage = new ResourceShortage("somewhere", Long.MAX_VALUE);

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
			.isThrownBy(() -> runWithRetry(new ResourceShortage("somewhere", 0), 1, "Too many open files"))
			.withMessageContaining("Too many open files");
	}

	@Test
	void shortageIsNotRetriedDuringShutdown() {
		this.shortage.disableRetries();
		assertThatIOException().isThrownBy(() -> runWithRetry(this.shortage, 1, "No space left on device"));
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
