package dev.viewstamped.internal.feature.backup;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link BackupFiles}.
 */
class BackupFilesTests {

	@Test
	void explainsPathsThatAreNotFiles(@TempDir Path directory) {
		assertThatIOException().isThrownBy(() -> BackupFiles.read(directory, 0))
			.withMessageContaining("is a directory");
		assertThatIOException().isThrownBy(() -> BackupFiles.readHeader(directory.resolve("missing")))
			.withMessageContaining("does not exist");
	}

}
