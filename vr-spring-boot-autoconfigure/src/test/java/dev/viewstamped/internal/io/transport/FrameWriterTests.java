package dev.viewstamped.internal.io.transport;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the buffer of {@link FrameWriter}; what is in it is tested with the messages.
 */
class FrameWriterTests {

	private static final int LARGE = 1 << 17;

	private final FrameWriter out = new FrameWriter(1 << 20);

	@Test
	void bufferStaysWhileLargeBatchesCome() {
		write(LARGE);
		byte[] buffer = this.out.buffer();
		for (int i = 0; i < 1000; i++) {
			write((i % 50 == 0) ? LARGE : 10);
		}
		assertThat(this.out.buffer()).isSameAs(buffer);
	}

	@Test
	void bufferIsGivenBackWhenOnlySmallBatchesCome() {
		write(LARGE);
		for (int i = 0; i < 1000; i++) {
			write(10);
		}
		assertThat(this.out.buffer().length).isLessThan(LARGE / 8);
	}

	@Test
	void veryLargeBufferIsGivenBackSoon() {
		write(4 * LARGE);
		for (int i = 0; i < 7; i++) {
			write(10);
		}
		assertThat(this.out.buffer().length).isLessThan(3 * LARGE);
	}

	private void write(int bytes) {
		this.out.writeBytes(new byte[bytes]);
		this.out.clear();
	}

}
