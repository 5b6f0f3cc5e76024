package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

import dev.viewstamped.internal.protocol.model.Digest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.state.Entries.checkpoint;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link CheckpointStream}.
 */
@Tag("slow")
class CheckpointStreamTests {

	private final Checkpoint checkpoint = checkpoint(Entries.maps(100));

	private byte[] written = {};

	@BeforeEach
	void write() throws IOException {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		this.checkpoint.write(out);
		this.written = out.toByteArray();
	}

	@Test
	void readRestoresCheckpointAndLeavesTrailingBytes() throws IOException {
		ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(this.written, this.written.length + 7));
		Checkpoint read = Checkpoint.read(this.checkpoint.digest(), in);
		assertThat(in.available()).isEqualTo(7);
		assertThat(read.viewstamp()).isEqualTo(this.checkpoint.viewstamp());
		assertThat(read.digest()).isEqualTo(this.checkpoint.digest());
		assertThat(read.snapshot().map("m").size()).isEqualTo(100);
	}

	@Test
	void largeCheckpointPassesVerification() throws IOException {
		Checkpoint large = checkpoint(Entries.maps(50_000));
		assertThat(Checkpoints.written(large).snapshot().map("m").size()).isEqualTo(50_000);
	}

	@Test
	@Tag("thorough")
	void corruptionIsDetectedAtEveryOffset() {
		for (int i = 0; i < this.written.length; i++) {
			byte[] damaged = this.written.clone();
			damaged[i] ^= (byte) (1 << i % 8);
			assertDamaged(damaged);
			assertDamaged(Arrays.copyOf(this.written, i));
		}
	}

	private void assertDamaged(byte[] bytes) {
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> Checkpoint.read(this.checkpoint.digest(), new ByteArrayInputStream(bytes)));
	}

	@Test
	void unknownFormatIsNotReportedAsCorruption() throws IOException {
		byte[][] format = { Entries.bytes("vr checkpoint 99") };
		Leaf header = new Leaf(PageBytes.of(0, format, new byte[1][0]), null, null);
		Branch root = new Branch(PageBytes.of(0xFF, new byte[1][0], Branch.noDigests(1)), null, new Page[] { header },
				null);
		Digest digest = root.seal(new Digester());
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		CheckpointStream.write(root, out);
		assertThatIllegalStateException()
			.isThrownBy(() -> Checkpoint.read(digest, new ByteArrayInputStream(out.toByteArray())))
			.withMessageContaining("vr checkpoint 99")
			.withMessageContaining("Run the same version");
	}

}
