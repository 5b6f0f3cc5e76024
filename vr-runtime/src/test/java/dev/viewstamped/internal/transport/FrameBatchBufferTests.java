package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the size of the buffer that a {@link FrameBatch} reuses.
 */
class FrameBatchBufferTests {

	private static final int LARGE = 1 << 17;

	private final FrameBatch<ClientMessage> batch = new FrameBatch<>(new MessageCodec<>(ClientMessageCodec.types()),
			1 << 20, 1 << 20);

	@Test
	void bufferStaysWhileLargeBatchesCome() {
		byte[] buffer = write(LARGE);
		for (int i = 0; i < 1000; i++) {
			write((i % 50 == 0) ? LARGE : 10);
		}
		assertThat(write(10)).isSameAs(buffer);
	}

	@Test
	void bufferIsGivenBackWhenOnlySmallBatchesCome() {
		write(LARGE);
		for (int i = 0; i < 1000; i++) {
			write(10);
		}
		assertThat(write(10).length).isLessThan(LARGE / 8);
	}

	@Test
	void veryLargeBufferIsGivenBackSoon() {
		write(4 * LARGE);
		for (int i = 0; i < 7; i++) {
			write(10);
		}
		assertThat(write(10).length).isLessThan(3 * LARGE);
	}

	/**
	 * Send one message, and return the buffer that held it.
	 */
	private byte[] write(int bytes) {
		this.batch.add(new Request(Header.NO_GROUP, Header.NO_GROUP, 1, 1, 0, 1, Operation.COMMAND, new byte[bytes]));
		byte[] buffer = this.batch.frame(0).array();
		this.batch.clear();
		return buffer;
	}

}
