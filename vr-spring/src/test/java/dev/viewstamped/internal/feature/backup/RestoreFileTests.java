package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.runtime.HeapBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link RestoreFile}.
 */
class RestoreFileTests {

	private static final Versions LEVEL_2 = new Versions(Versions.NEWEST_PROTOCOL, 2);

	private static final HeapBudget HEAP = new HeapBudget(1 << 20);

	@TempDir
	private Path directory;

	@Test
	void missingFileIsReportedWithItsPath() {
		RestoreFile missing = new RestoreFile(this.directory.resolve("missing"), 0, LEVEL_2, HEAP, false);
		String message = "vr.restore.from=" + missing.file() + ": The file does not exist";
		assertThatIOException().isThrownBy(missing::read).withMessage(message);
		assertThatIOException().isThrownBy(missing::readHeader).withMessage(message);
	}

	@Test
	void backupOfALaterApplicationLevelIsRefused() throws IOException {
		Path file = write(LEVEL_2);
		assertThat(new RestoreFile(file, 0, LEVEL_2, HEAP, false).read().header().versions()).isEqualTo(LEVEL_2);
		assertThatIOException()
			.isThrownBy(new RestoreFile(file, 0, new Versions(Versions.NEWEST_PROTOCOL, 1), HEAP, false)::read)
			.withMessageContaining("requires application level 2, but vr.application.level is 1");
	}

	@Test
	void backupOfALaterProtocolIsRefused() throws IOException {
		Path file = write(new Versions(Versions.NEWEST_PROTOCOL + 1, 0));
		assertThatIOException().isThrownBy(new RestoreFile(file, 0, LEVEL_2, HEAP, false)::read)
			.withMessageContaining("requires protocol " + (Versions.NEWEST_PROTOCOL + 1));
	}

	@Test
	void backupThatWouldFillTheHeapIsRefused() throws IOException {
		assertThatIOException()
			.isThrownBy(new RestoreFile(write(LEVEL_2), 0, LEVEL_2, new HeapBudget(100), false)::read)
			.withMessageContaining("larger -Xmx");
	}

	private Path write(Versions versions) throws IOException {
		Path file = this.directory.resolve("group.vrbackup");
		try (OutputStream out = Files.newOutputStream(file)) {
			SampleBackups.of(Snapshot.EMPTY, 7, 1, versions).write(out);
		}
		return file;
	}

}
