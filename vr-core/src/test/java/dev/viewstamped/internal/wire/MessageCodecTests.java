package dev.viewstamped.internal.wire;

import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import dev.viewstamped.Thoroughness;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

@Tag("slow")
class MessageCodecTests {

	private static final int MAX_BYTES = 1 << 20;

	private static final Header HEADER = new Header(new UUID(1, 2), 0, 7, 1, 3);

	private static final CheckpointId CHECKPOINT = new CheckpointId(new Viewstamp(0, 1, 2), new Digest(1, -2, 3, -4));

	private final MessageCodec<PeerMessage> peerCodec = new MessageCodec<>(PeerMessageCodec.types());

	private final MessageCodec<ClientMessage> clientCodec = new MessageCodec<>(ClientMessageCodec.types());

	@ParameterizedTest
	@MethodSource("peerTypes")
	void readPeerMessageReturnsWhatWasWritten(Class<? extends PeerMessage> type) throws Exception {
		assertRoundTrips(this.peerCodec, type);
	}

	@ParameterizedTest
	@MethodSource("clientTypes")
	void readClientMessageReturnsWhatWasWritten(Class<? extends ClientMessage> type) throws Exception {
		assertRoundTrips(this.clientCodec, type);
	}

	@Test
	void readWhenHistoryIsAbsentReturnsNone() throws Exception {
		RecoveryResponse response = new RecoveryResponse(HEADER, new UUID(3, 4), CrashVector.of(1, 0), null, 5,
				MemberKind.FULL);
		assertThat(this.peerCodec.read(frame(this.peerCodec, List.of(response)))).containsExactly(response);
	}

	@Test
	void readManyMessagesKeepsTheirOrder() throws Exception {
		List<PeerMessage> messages = new ArrayList<>();
		for (int i = 0; i < 1000; i++) {
			messages.add(new PrepareOk(HEADER, i));
		}
		assertThat(this.peerCodec.read(frame(this.peerCodec, messages))).isEqualTo(messages);
	}

	@Test
	void writeWhenNumberIsNegativeThrows() {
		ByteWriter out = new ByteWriter(16);
		assertThatIllegalArgumentException().isThrownBy(() -> this.peerCodec.write(out, new PrepareOk(HEADER, -1)))
			.withMessageContaining("-1");
	}

	@Test
	void readWhenHistoryDoesNotAscendThrows() {
		ByteWriter out = new ByteWriter(16);
		ModelCodec.write(out, Viewstamp.ZERO);
		out.writeNumber(2);
		for (int i = 0; i < 6; i++) {
			out.writeNumber(1);
		}
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> ModelCodec.readHistory(new ByteReader(out.toByteArray())));
	}

	@Test
	void readWhenListClaimsMoreThanTheFrameHoldsThrows() {
		ByteWriter out = new ByteWriter(16);
		out.writeNumber(Integer.MAX_VALUE);
		byte[] bytes = out.toByteArray();
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> ModelCodec.readEntries(new ByteReader(bytes)));
		assertThatExceptionOfType(MalformedDataException.class).isThrownBy(() -> new ByteReader(bytes).readBytes());
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> ModelCodec.readCrashVector(new ByteReader(bytes)));
	}

	@Test
	void readWhenPathIsTooLongThrows() {
		GetPages deep = new GetPages(HEADER, CHECKPOINT, 1, 0,
				List.of(new PageRange(Collections.nCopies(ModelCodec.MAX_PATH + 1, 1), 0, 1)));
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.peerCodec.read(frame(this.peerCodec, List.of(deep))));
	}

	@Test
	void readWhenChildIsImpossibleThrows() {
		GetPages wide = new GetPages(HEADER, CHECKPOINT, 1, 0,
				List.of(new PageRange(List.of(ModelCodec.MAX_CHILD + 1), 0, 1)));
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.peerCodec.read(frame(this.peerCodec, List.of(wide))));
	}

	@Test
	void readWhenTooManyPagesAreRequestedThrows() {
		GetPages many = new GetPages(HEADER, CHECKPOINT, 1, 0,
				Collections.nCopies(PeerMessageCodec.MAX_RANGES + 1, new PageRange(List.of(), 0, 1)));
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.peerCodec.read(frame(this.peerCodec, List.of(many))));
	}

	@ParameterizedTest
	@EnumSource(names = { "REGISTER", "ACKNOWLEDGE" })
	void readWhenNonCommandRequestHasPayloadThrows(Operation operation) {
		Request request = new Request(Header.NO_GROUP, new UUID(1, 2), 0, 0, 0, 1, operation, new byte[1]);
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.clientCodec.read(frame(this.clientCodec, List.of(request))))
			.withMessageContaining("must not have a payload, but has 1 bytes");
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.peerCodec.read(frame(this.peerCodec, List.of(new Forward(HEADER, request)))));
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = { "COMMAND", "REGISTER", "ACKNOWLEDGE" })
	void readWhenClientRequestsPrimaryOnlyOperationThrows(Operation operation) {
		Request request = new Request(Header.NO_GROUP, new UUID(1, 2), 0, 0, 0, 1, operation, new byte[0]);
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.clientCodec.read(frame(this.clientCodec, List.of(request))))
			.withMessage("Only the primary may issue " + operation + ", but a client sent it");
	}

	@Test
	void readWhenMembersDoNotAscendThrows() {
		ByteWriter out = new ByteWriter(16);
		out.writeNumber(1);
		out.writeNumber(2);
		for (int i = 0; i < 2; i++) {
			out.writeNumber(7);
			out.writeString("localhost:1");
		}
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> ModelCodec.readMembership(new ByteReader(out.toByteArray())));
	}

	@Test
	void readWhenAddressIsTooLongThrows() {
		Join join = new Join(new UUID(1, 2), "x".repeat(ModelCodec.MAX_ADDRESS_BYTES + 1), new UUID(3, 4),
				Join.NO_PROCESS, false);
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.clientCodec.read(frame(this.clientCodec, List.of(join))));
	}

	@Test
	void readWhenTooManyMembersAreRequestedThrows() {
		OperatorRequest request = new OperatorRequest(new UUID(1, 2), 1, OperatorCommand.RECONFIGURE, 0,
				Collections.nCopies(ModelCodec.MAX_LISTED_MEMBERS + 1, "a:1"));
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> this.clientCodec.read(frame(this.clientCodec, List.of(request))));
	}

	@Test
	void overlongMessageStringIsTruncated() throws Exception {
		String text = "é".repeat(100_000);
		OperatorReply reply = new OperatorReply(new UUID(1, 2), 1, OperatorReply.Outcome.INVALID, text, 0,
				new GroupChange(0, GroupChange.Phase.NONE, List.of(), text));
		OperatorReply read = (OperatorReply) this.clientCodec.read(frame(this.clientCodec, List.of(reply))).get(0);
		assertThat(text).startsWith(read.message());
		assertThat(read.message()).hasSizeGreaterThan(1000).isEqualTo(read.change().waitingFor());
	}

	@Test
	void readWhenAnyBitIsFlippedThrows() {
		byte[] frame = bytes(frame(this.peerCodec, List.of(new RandomMessages(1).next(Prepare.class))));
		for (int bit = 0; bit < frame.length * 8; bit++) {
			byte[] flipped = frame.clone();
			flipped[bit / 8] ^= (byte) (1 << (bit % 8));
			assertThatExceptionOfType(MalformedDataException.class)
				.isThrownBy(() -> this.peerCodec.read(ByteBuffer.wrap(flipped)));
		}
	}

	@Test
	@Tag("thorough")
	void readThrowsOnlyMalformedFrameException() {
		SplittableRandom random = new SplittableRandom(42);
		RandomMessages messages = new RandomMessages(43);
		List<Class<?>> types = Stream.concat(peerTypes(), clientTypes()).toList();
		int frames = Thoroughness.runs(150_000);
		int malformed = 0;
		for (int i = 0; i < frames; i++) {
			Class<?> type = types.get(random.nextInt(types.size()));
			boolean peer = PeerMessage.class.isAssignableFrom(type);
			byte[] bytes = switch (random.nextInt(4)) {
				case 0 -> randomBytes(random);
				case 1 -> sealed(randomBytes(random));
				case 2 -> sealed(damaged(bytes(randomFrame(messages, type)), random));
				default -> truncated(bytes(randomFrame(messages, type)), random);
			};
			try {
				assertThat((peer ? this.peerCodec : this.clientCodec).read(ByteBuffer.wrap(bytes))).isNotNull();
			}
			catch (MalformedDataException ex) {
				malformed++;
			}
		}
		assertThat(malformed).isGreaterThan(frames / 3).isLessThan(frames);
	}

	static Stream<Class<?>> peerTypes() {
		return Arrays.stream(PeerMessage.class.getPermittedSubclasses());
	}

	static Stream<Class<?>> clientTypes() {
		return Arrays.stream(ClientMessage.class.getPermittedSubclasses());
	}

	private <M extends Message> void assertRoundTrips(MessageCodec<M> codec, Class<? extends M> type) throws Exception {
		for (int version = Versions.OLDEST_PROTOCOL; version <= Versions.NEWEST_PROTOCOL; version++) {
			MessageCodec<M> versioned = codec.of(version);
			RandomMessages messages = new RandomMessages(type.getName().hashCode(), version);
			for (int i = 0; i < 200 && RandomMessages.isIn(version, type); i++) {
				M message = messages.next(type);
				ByteBuffer frame = frame(versioned, List.of(message));
				List<M> read = versioned.read(frame.duplicate());
				assertThat(read).hasSize(1);
				assertThat(content(read.get(0))).isEqualTo(content(message));
				assertThat(frame(versioned, read)).isEqualTo(frame);
			}
		}
	}

	/**
	 * Convert a value to a form whose {@code equals} compares arrays by content.
	 * AssertJ's recursive comparison takes ten times as long as everything else in this
	 * class.
	 */
	private static @Nullable Object content(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			return ByteBuffer.wrap(bytes);
		}
		if (value instanceof List<?> list) {
			return list.stream().map(MessageCodecTests::content).toList();
		}
		if (value instanceof Record) {
			List<@Nullable Object> content = new ArrayList<>(List.of(value.getClass()));
			for (RecordComponent component : value.getClass().getRecordComponents()) {
				content.add(content(ReflectionSupport.invokeMethod(component.getAccessor(), value)));
			}
			return content;
		}
		return value;
	}

	private ByteBuffer randomFrame(RandomMessages messages, Class<?> type) {
		if (PeerMessage.class.isAssignableFrom(type)) {
			return frame(this.peerCodec, List.of(messages.next(type.asSubclass(PeerMessage.class))));
		}
		return frame(this.clientCodec, List.of(messages.next(type.asSubclass(ClientMessage.class))));
	}

	private static <M extends Message> ByteBuffer frame(MessageCodec<M> codec, List<? extends M> messages) {
		ByteWriter out = codec.writer(MAX_BYTES);
		codec.writeHeader(out);
		messages.forEach((message) -> codec.write(out, message));
		codec.seal(out, 0, out.position());
		return ByteBuffer.wrap(out.toByteArray());
	}

	private static byte[] bytes(ByteBuffer frame) {
		return frame.array();
	}

	private static byte[] randomBytes(SplittableRandom random) {
		byte[] bytes = new byte[random.nextInt(200)];
		random.nextBytes(bytes);
		return bytes;
	}

	private static byte[] truncated(byte[] frame, SplittableRandom random) {
		byte[] bytes = Arrays.copyOf(frame, random.nextInt(frame.length));
		return random.nextBoolean() ? sealed(bytes) : bytes;
	}

	private static byte[] damaged(byte[] frame, SplittableRandom random) {
		byte[] bytes = frame.clone();
		for (int i = random.nextInt(4); i >= 0; i--) {
			bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
		}
		return bytes;
	}

	/**
	 * Set a valid version, flags and checksum so that the codec goes past the header and
	 * parses the body.
	 */
	private static byte[] sealed(byte[] bytes) {
		if (bytes.length < MessageCodec.FRAME_HEADER_BYTES) {
			return bytes;
		}
		bytes[0] = MessageCodec.VERSION;
		bytes[1] = 0;
		CRC32C checksum = new CRC32C();
		checksum.update(bytes, 0, 2);
		checksum.update(bytes, MessageCodec.FRAME_HEADER_BYTES, bytes.length - MessageCodec.FRAME_HEADER_BYTES);
		ByteBuffer.wrap(bytes).putInt(2, (int) checksum.getValue());
		return bytes;
	}

}
