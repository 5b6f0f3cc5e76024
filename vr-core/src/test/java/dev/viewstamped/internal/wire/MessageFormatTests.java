package dev.viewstamped.internal.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the encoding of every message with recorded digests and frames, for each
 * supported protocol version.
 */
class MessageFormatTests {

	private static final int MAX_BYTES = 1 << 20;

	private static final int SAMPLES = 100;

	private static final int DIGEST_BYTES = 8;

	private static final String ADVICE = "Never change an existing reference file. Put the change into a new protocol "
			+ "version, and add only that version's file (%s) to the resources of this test";

	/**
	 * A recorded version must never change. Format changes belong in the next version.
	 */
	@ParameterizedTest
	@MethodSource("versions")
	void messageEncodingMatchesRecordedDigests(int version) throws Exception {
		String formats = formats(new MessageCodec<>(PeerMessageCodec.types()).of(version), PeerMessage.class, version)
				+ formats(new MessageCodec<>(ClientMessageCodec.types()).of(version), ClientMessage.class, version);
		Path written = Files.writeString(Files.createDirectories(Path.of("target")).resolve(resource(version)),
				formats);
		assertThat(formats).as(ADVICE, written).isEqualTo(recorded(resource(version)));
	}

	@ParameterizedTest
	@MethodSource("versions")
	void recordedFrameOfEachMessageIsRead(int version) throws IOException {
		assertReadsFrames(new MessageCodec<>(PeerMessageCodec.types()).of(version), PeerMessage.class, version);
		assertReadsFrames(new MessageCodec<>(ClientMessageCodec.types()).of(version), ClientMessage.class, version);
	}

	private static <M extends Message> void assertReadsFrames(MessageCodec<M> codec, Class<M> family, int version)
			throws IOException {
		List<? extends Class<? extends M>> types = Arrays.stream(family.getPermittedSubclasses())
			.filter((type) -> RandomMessages.isIn(version, type))
			.map((type) -> type.asSubclass(family))
			.toList();
		String resource = "%s-%s.txt".formatted(family.getSimpleName(), version);
		Path written = Files.write(Path.of("target", resource),
				types.stream().map((type) -> line(codec, new RandomMessages(0, version).next(type))).sorted().toList());
		List<Class<?>> read = new ArrayList<>();
		for (String line : recorded(resource).lines().toList()) {
			M message = codec.read(ByteBuffer.wrap(Base64.getDecoder().decode(line.split(" ")[1]))).get(0);
			assertThat(line(codec, message)).isEqualTo(line);
			read.add(message.getClass());
		}
		assertThat(read).as(ADVICE, written).containsExactlyInAnyOrderElementsOf(types);
	}

	private static <M extends Message> String line(MessageCodec<M> codec, M message) {
		return message.getClass().getSimpleName() + " "
				+ StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(frame(codec, message)));
	}

	static IntStream versions() {
		return IntStream.rangeClosed(Versions.OLDEST_PROTOCOL, Versions.NEWEST_PROTOCOL);
	}

	private static String recorded(String resource) throws IOException {
		try (InputStream file = MessageFormatTests.class.getResourceAsStream(resource)) {
			return (file != null) ? new String(file.readAllBytes(), StandardCharsets.US_ASCII) : "";
		}
	}

	private static String resource(int version) {
		return "protocol-" + version + ".txt";
	}

	private static <M extends Message> String formats(MessageCodec<M> codec, Class<M> family, int version) {
		return Arrays.stream(family.getPermittedSubclasses())
			.filter((type) -> RandomMessages.isIn(version, type))
			.map((type) -> type.getSimpleName() + " " + digest(codec, type.asSubclass(family), version) + "\n")
			.sorted()
			.collect(Collectors.joining());
	}

	private static <M extends Message> String digest(MessageCodec<M> codec, Class<? extends M> type, int version) {
		try {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			for (int seed = 0; seed < SAMPLES; seed++) {
				digest.update(frame(codec, new RandomMessages(seed, version).next(type)));
			}
			return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static <M extends Message> ByteBuffer frame(MessageCodec<M> codec, M message) {
		ByteWriter out = codec.writer(MAX_BYTES);
		codec.writeHeader(out);
		codec.write(out, message);
		codec.seal(out, 0, out.position());
		return out.written();
	}

}
