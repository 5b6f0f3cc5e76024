package dev.viewstamped.internal.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Versions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the encoding of every message with recorded digests, for each supported
 * protocol version. The digests for version 9 come from the last build that supported
 * only that version.
 */
class MessageFormatTests {

	private static final int MAX_BYTES = 1 << 20;

	private static final int SAMPLES = 100;

	private static final int DIGEST_BYTES = 8;

	/**
	 * A released version must never change. Format changes belong in the next version.
	 */
	@ParameterizedTest
	@MethodSource("versions")
	void messageEncodingMatchesRecordedDigests(int version) throws Exception {
		String formats = formats(new MessageCodec<>(PeerMessageCodec.types()).of(version), PeerMessage.class, version)
				+ formats(new MessageCodec<>(ClientMessageCodec.types()).of(version), ClientMessage.class, version);
		Path written = Files.writeString(Files.createDirectories(Path.of("target")).resolve(resource(version)),
				formats);
		assertThat(formats).as("If no release uses this version yet, copy %s to the resources of this test", written)
			.isEqualTo(recordedDigests(version));
	}

	static IntStream versions() {
		return IntStream.rangeClosed(Versions.OLDEST_PROTOCOL, Versions.NEWEST_PROTOCOL);
	}

	private static String recordedDigests(int version) throws IOException {
		try (InputStream file = MessageFormatTests.class.getResourceAsStream(resource(version))) {
			return (file != null) ? new String(file.readAllBytes(), StandardCharsets.US_ASCII) : "";
		}
	}

	private static String resource(int version) {
		return "protocol-" + version + ".txt";
	}

	private static <M extends Message> String formats(MessageCodec<M> codec, Class<M> family, int version) {
		return Arrays.stream(family.getPermittedSubclasses())
			.filter((type) -> RandomMessages.isIn(version, type))
			.map((type) -> recordedName(type) + " " + digest(codec, type.asSubclass(family), version) + "\n")
			.sorted()
			.collect(Collectors.joining());
	}

	private static String recordedName(Class<?> type) {
		return (type != QueryInProgress.class) ? type.getSimpleName() : "QueryUnderWay";
	}

	private static <M extends Message> String digest(MessageCodec<M> codec, Class<? extends M> type, int version) {
		try {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			for (int seed = 0; seed < SAMPLES; seed++) {
				RandomMessages messages = new RandomMessages(seed, version);
				M message = messages.next(type);
				Message content = (message instanceof Forward forward) ? forward.message() : message;
				digest.update((version < 12 && content instanceof Request request)
						? frameWithReplier(codec, message, messages.legacyReplier(request)) : frame(codec, message));
			}
			return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
		}
		catch (NoSuchAlgorithmException | MalformedDataException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Build the frame of an older client that names a backup as the replier. This release
	 * names no replier, so its frames differ from the recorded bytes only in that field.
	 * It must decode both frames to the same request.
	 */
	private static <M extends Message> ByteBuffer frameWithReplier(MessageCodec<M> codec, M message, int replier)
			throws MalformedDataException {
		ByteWriter out = codec.writer(MAX_BYTES);
		codec.writeHeader(out);
		codec.write(out, message);
		byte[] own = out.toByteArray();
		int field = own.length - ((message instanceof Forward) ? 2 : 1);
		assertThat(own[field]).isZero();
		out.rewindTo(field);
		out.writeNumberOrNone(replier);
		for (int i = field + 1; i < own.length; i++) {
			out.writeByte(own[i]);
		}
		out.putInt(MessageCodec.FRAME_HEADER_BYTES, out.position() - MessageCodec.FRAME_HEADER_BYTES - Integer.BYTES);
		codec.seal(out, 0, out.position());
		ByteBuffer frame = ByteBuffer.wrap(out.toByteArray());
		assertThat(frame(codec, codec.read(frame).get(0))).isEqualTo(frame(codec, message));
		return frame;
	}

	private static <M extends Message> ByteBuffer frame(MessageCodec<M> codec, M message) {
		ByteWriter out = codec.writer(MAX_BYTES);
		codec.writeHeader(out);
		codec.write(out, message);
		codec.seal(out, 0, out.position());
		return out.written();
	}

}
