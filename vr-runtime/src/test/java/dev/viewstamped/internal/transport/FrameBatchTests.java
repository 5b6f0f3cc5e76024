package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.MessageCodec.WireFormat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FrameBatchTests {

	private static final UUID ID = new UUID(1, 2);

	private static final int MAX_FRAME_BYTES = 1000;

	private static final int MAX_BYTES = 10_000;

	private final MessageCodec<ClientMessage> codec = new MessageCodec<>(ClientMessageCodec.types());

	private final FrameBatch<ClientMessage> batch = new FrameBatch<>(this.codec, MAX_FRAME_BYTES, MAX_BYTES);

	@Test
	void messageThatTheVersionOfTheConnectionLacksIsDropped() {
		MessageCodec<ClientMessage> older = new MessageCodec<>(ClientMessageCodec.types()
			.stream()
			.<WireFormat<? extends ClientMessage>>map(FrameBatchTests::inNextVersion)
			.toList());
		assertThat(new FrameBatch<>(older, MAX_FRAME_BYTES, MAX_BYTES).add(request(1))).isFalse();
		assertThat(new FrameBatch<>(older.of(Versions.NEWEST_PROTOCOL + 1), MAX_FRAME_BYTES, MAX_BYTES).add(request(1)))
			.isTrue();
	}

	private static <M extends ClientMessage> WireFormat<M> inNextVersion(WireFormat<M> format) {
		return new WireFormat<>(format.code(), format.type(), format.body(), format.reader(),
				Versions.NEWEST_PROTOCOL + 1);
	}

	@Test
	void largeMessagesUseTightArraysAndRespectQueueLimit() throws Exception {
		int payloadBytes = 300_000;
		FrameBatch<ClientMessage> large = new FrameBatch<>(this.codec, 17 << 20, 10 * payloadBytes);
		int accepted = 0;
		while (large.add(request(payloadBytes))) {
			accepted++;
		}
		assertThat(accepted).isEqualTo(10);
		assertThat(large.frames()).isEqualTo(accepted);
		for (int i = 0; i < large.frames(); i++) {
			assertThat(large.frame(i).array().length).isLessThan(payloadBytes + 1000);
			assertThat(this.codec.read(large.frame(i))).hasSize(1);
		}
	}

	@Test
	void packsMessagesIntoFewestFrames() throws Exception {
		List<ClientMessage> messages = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			messages.add(new Evicted(ID, ID, i));
		}
		assertThat(messages).allMatch(this.batch::add);
		List<ClientMessage> taken = new ArrayList<>();
		for (int i = 0; i < this.batch.frames(); i++) {
			ByteBuffer frame = this.batch.frame(i);
			assertThat(frame.remaining()).isLessThanOrEqualTo(MAX_FRAME_BYTES);
			taken.addAll(this.codec.read(frame));
			// Overwrite the frame, as a connection does when it sends the frame in place
			Arrays.fill(frame.array(), frame.position() - FrameSocket.HEADER_BYTES, frame.limit(), (byte) -1);
		}
		assertThat(taken).isEqualTo(messages);
		assertThat(this.batch.frames()).isEqualTo(4);
	}

	@Test
	void addWhenFullReturnsFalseAndRetainsQueuedMessages() throws Exception {
		int accepted = 0;
		while (this.batch.add(new Evicted(ID, ID, accepted))) {
			accepted++;
		}
		assertThat(accepted).isBetween(200, MAX_BYTES / 38 + 1);
		assertThat(this.batch.messages()).isEqualTo(accepted);
		int read = 0;
		for (int i = 0; i < this.batch.frames(); i++) {
			read += this.codec.read(this.batch.frame(i)).size();
		}
		assertThat(read).isEqualTo(accepted);
		this.batch.clear();
		assertThat(this.batch.add(new LocatePrimary(ID))).isTrue();
	}

	@Test
	void addWhenLargerThanAFrameReturnsFalse() throws Exception {
		assertThat(this.batch.add(new LocatePrimary(ID))).isTrue();
		assertThat(this.batch.add(request(MAX_FRAME_BYTES))).isFalse();
		assertThat(this.batch.add(request(MAX_BYTES))).isFalse();
		assertThat(this.batch.add(request(500))).isTrue();
		assertThat(this.batch.frames()).isEqualTo(1);
		assertThat(this.codec.read(this.batch.frame(0))).hasSize(2);
	}

	@Test
	void addWhenANumberIsNegativeReturnsFalse() throws Exception {
		assertThat(this.batch.add(new Evicted(ID, ID, -5))).isFalse();
		assertThat(this.batch.add(new LocatePrimary(ID))).isTrue();
		assertThat(this.codec.read(this.batch.frame(0))).containsExactly(new LocatePrimary(ID));
	}

	private static Request request(int payload) {
		return new Request(ID, ID, 1, 1, 0, 1, Operation.COMMAND, new byte[payload]);
	}

}
