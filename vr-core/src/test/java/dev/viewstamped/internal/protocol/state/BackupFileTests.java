package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link BackupFile}.
 */
class BackupFileTests {

	private static final int HEADER_END = 14 + 108 + 6 + 4;

	private final BackupFile backup = backup(new Versions(1, 2));

	private final byte[] file = bytes(this.backup);

	@Test
	void formatIsThatOfTheGoldenFile() throws IOException {
		assertThat(HexFormat.of().formatHex(this.file))
			.as("Backups outlive releases. A change needs a new format, and a reader for this one")
			.isEqualTo(hexIn("backup-1.txt"));
	}

	@Test
	void readsWhatItWrote() throws IOException {
		BackupFile read = BackupFile.read(() -> new ByteArrayInputStream(this.file), 0);
		assertThat(read.header()).isEqualTo(this.backup.header());
		assertThat(read.checkpoint().snapshot().map("entries").get(new byte[] { 2 })).containsExactly(2, 2);
		assertThat(BackupFile.sizeBytes(read.header())).isEqualTo(this.file.length);
	}

	@Test
	void readErrorInTheStateIsNotReportedAsDamage() {
		IOException error = new IOException("Input/output error");
		InputStream failing = new InputStream() {

			@Override
			public int read() throws IOException {
				throw error;
			}

		};
		Iterator<InputStream> reads = List
			.of(new ByteArrayInputStream(this.file), new ByteArrayInputStream(this.file),
					new SequenceInputStream(new ByteArrayInputStream(this.file, 0, HEADER_END + 10), failing))
			.iterator();
		assertThatThrownBy(() -> BackupFile.read(reads::next, 0)).isSameAs(error);
	}

	@Test
	void headerCanBeReadAlone() throws IOException {
		assertThat(BackupFile.readHeader(new ByteArrayInputStream(this.file, 0, HEADER_END)))
			.isEqualTo(this.backup.header());
	}

	@Test
	void everyCutIsReportedAsIncomplete() {
		for (int length = 1; length < this.file.length; length++) {
			assertThatRefusalOf(Arrays.copyOf(this.file, length)).withMessageContaining("is incomplete")
				.withMessageContaining(
						(length < HEADER_END) ? "within its header" : length + " of " + this.file.length + " bytes");
		}
	}

	@Test
	void everyChangedBitIsDetected() {
		for (int bit = 0; bit < 8 * this.file.length; bit++) {
			int index = bit / 8;
			byte[] changed = this.file.clone();
			changed[index] ^= (byte) (1 << (bit % 8));
			// A greater length of the header points beyond the end of this small file
			String expected = (index < 8) ? "not a backup" : (index == 12) ? "its header" : "is damaged";
			assertThatRefusalOf(changed).withMessageContaining(expected);
		}
	}

	@Test
	void refusesTrailingBytes() {
		assertThatRefusalOf(Arrays.copyOf(this.file, this.file.length + 1)).withMessageContaining("after the end");
	}

	@Test
	void refusesEmptyAndForeignFiles() {
		assertThatRefusalOf(new byte[0]).withMessageContaining("is empty");
		assertThatRefusalOf("{\"status\":405}".getBytes(StandardCharsets.UTF_8)).withMessageContaining("not a backup");
	}

	@ParameterizedTest
	@ValueSource(strings = { "prerelease-backup.txt", "prerelease-backup-2.txt" })
	void refusesABackupWithOtherMagicBytes(String resource) throws IOException {
		assertThatRefusalOf(HexFormat.of().parseHex(hexIn(resource)))
			.withMessageStartingWith("The file is not a backup");
	}

	private String hexIn(String resource) throws IOException {
		try (InputStream in = getClass().getResourceAsStream(resource)) {
			return (in != null) ? new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", "") : "";
		}
	}

	@Test
	void refusesNewerFormat() {
		ByteBuffer newer = ByteBuffer.wrap(this.file.clone()).putInt(8, 2);
		CRC32C checksum = new CRC32C();
		checksum.update(newer.array(), 0, HEADER_END - 4);
		newer.putInt(HEADER_END - 4, (int) checksum.getValue());
		assertThatRefusalOf(newer.array()).withMessageContaining("has format 2");
	}

	@Test
	void refusesNewerProtocol() {
		assertThatRefusalOf(bytes(backup(new Versions(99, 0)))).withMessageContaining("requires protocol 99");
	}

	private static ThrowableAssertAlternative<InvalidBackupException> assertThatRefusalOf(byte[] file) {
		return assertThatExceptionOfType(InvalidBackupException.class)
			.isThrownBy(() -> BackupFile.read(() -> new ByteArrayInputStream(file), 0));
	}

	private static BackupFile backup(Versions versions) {
		StateMaps maps = new StateMaps();
		for (byte key = 1; key <= 3; key++) {
			maps.map("entries").put(new byte[] { key }, new byte[] { key, key });
		}
		return BackupFile.of("config", new UUID(0x0102030405060708L, 0x090A0B0C0D0E0F10L), 1_700_000_000_123_456_789L,
				versions, Instant.parse("2026-01-02T03:04:05.678Z"),
				Checkpoint.take(new Viewstamp(1, 2, 3), maps.snapshot().with("replica", new byte[] { 7 })));
	}

	private static byte[] bytes(BackupFile backup) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		try {
			backup.write(out);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		return out.toByteArray();
	}

}
