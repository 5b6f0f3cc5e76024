package dev.viewstamped.internal.transport;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.transport.http.HttpHead;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.PeerMessageCodec;

/**
 * Jazzer's target for everything that reads bytes from a connection. A decoder may refuse
 * its input with an {@link IOException}, and must not fail in any other way. See
 * {@code verification/README.md}.
 */
public final class DecoderFuzzer {

	private static final MessageCodec<PeerMessage> PEER = new MessageCodec<>(PeerMessageCodec.types());

	private static final MessageCodec<ClientMessage> CLIENT = new MessageCodec<>(ClientMessageCodec.types());

	private static final List<Target> TARGETS = List.of((data) -> HttpHead.readRequest(source(data)).contentLength(),
			(data) -> HttpHead.readResponse(source(data)).contentLength(), (data) -> parseFrames(true, data),
			(data) -> parseFrames(false, data), (data) -> HandshakeFrames.readHello(ByteBuffer.wrap(data)),
			(data) -> HandshakeFrames.readChallenge(ByteBuffer.wrap(data)),
			(data) -> HandshakeFrames.readProof(ByteBuffer.wrap(data)),
			(data) -> HandshakeFrames.readAccepted(ByteBuffer.wrap(data)),
			(data) -> HandshakeFrames.readRefused(ByteBuffer.wrap(data)),
			(data) -> ProbeCodec.read(new ByteReader(data)), (data) -> readMessage(PEER, data),
			(data) -> readMessage(CLIENT, data));

	private DecoderFuzzer() {
	}

	/**
	 * Run one input, whose first byte selects the decoder.
	 */
	private static boolean accepts(byte[] input) {
		try {
			TARGETS.get(Math.floorMod(input[0], TARGETS.size())).read(Arrays.copyOfRange(input, 1, input.length));
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	public static void fuzzerTestOneInput(byte[] input) {
		if (input.length > 0) {
			accepts(input);
		}
	}

	private static WebSocketInput.Source source(byte[] data) {
		return Channels.newChannel(new ByteArrayInputStream(data))::read;
	}

	/**
	 * Give the message a valid frame, because a fuzzer cannot guess a checksum.
	 */
	private static void readMessage(MessageCodec<?> codec, byte[] message) throws IOException {
		ByteWriter out = codec.writer(Integer.MAX_VALUE);
		codec.writeHeader(out);
		out.writeInt(message.length);
		for (byte next : message) {
			out.writeByte(next);
		}
		codec.seal(out, 0, out.toByteArray().length);
		codec.read(ByteBuffer.wrap(out.toByteArray()));
	}

	private static void parseFrames(boolean masked, byte[] data) throws IOException {
		WebSocketInput input = new WebSocketInput(masked);
		WebSocketInput.Source source = source(data);
		WebSocketInput.Receiver receiver = new DiscardingReceiver();
		while (input.parse(receiver) || input.readFrom(source) > 0) {
			// The end of the data ends the loop with an exception
		}
	}

	private interface Target {

		void read(byte[] data) throws IOException;

	}

	private static final class DiscardingReceiver implements WebSocketInput.Receiver {

		@Override
		public int maxFrameBytes() {
			return HandshakeFrames.MAX_BYTES;
		}

		@Override
		public void onData(ByteBuffer part, boolean last) {
		}

		@Override
		public void onPing(ByteBuffer content) {
		}

		@Override
		public void onClose(int code) {
		}

	}

}
