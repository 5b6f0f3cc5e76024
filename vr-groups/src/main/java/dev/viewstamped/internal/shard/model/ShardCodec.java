package dev.viewstamped.internal.shard.model;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.handler.failure.Failure;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import dev.viewstamped.internal.shard.model.ShardMessage.Describe;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Encodes {@link ShardMessage messages} and their replies. A message consists of its
 * name, a MAC, the ID of the addressed group, and JSON. The MAC uses the members' secret,
 * because these messages read and write raw entries, which a client must not do.
 */
public final class ShardCodec {

	private static final byte SUCCEEDED = 0;

	private static final Map<String, Class<?>> TYPES = Stream.of(ShardMessage.class.getPermittedSubclasses())
		.collect(Collectors.toUnmodifiableMap(ShardCodec::nameOf, Function.identity()));

	private static final ClassValue<Class<?>> REPLY_TYPES = new ClassValue<>() {

		@Override
		protected Class<?> computeValue(Class<?> type) {
			return ResolvableType.forClass(type).as(ShardMessage.class).getGeneric(0).toClass();
		}

	};

	/** Encodes the messages that need no MAC. */
	public static final ShardCodec UNSIGNED = new ShardCodec((_) -> new byte[0]);

	private final Mac mac;

	public ShardCodec(Mac mac) {
		this.mac = mac;
	}

	public static String nameOf(Class<?> type) {
		return Transactions.PREFIX + type.getSimpleName().toLowerCase(Locale.ROOT);
	}

	public static boolean isName(String name) {
		return TYPES.containsKey(name);
	}

	/**
	 * Encode a message.
	 * @param to the ID that the receiving group must have, or {@code null} for any
	 */
	public byte[] encode(@Nullable UUID to, ShardMessage<?> message) {
		byte[] header = PayloadMapper.header(nameOf(message.getClass()));
		ByteWriter body = new ByteWriter(256);
		body.writeRaw(header);
		body.writeOptional(to, ByteWriter::writeUuid);
		body.writeRaw(ShardJson.write(message));
		byte[] signature = this.mac.sign(body.toByteArray());
		ByteWriter out = new ByteWriter(body.position() + signature.length + Long.BYTES * 2);
		out.writeRaw(header);
		out.writeBytes(signature);
		out.writeRaw(body.buffer(), header.length, body.position() - header.length);
		return out.toByteArray();
	}

	/**
	 * Decode a message.
	 * @throws MalformedDataException if it does not come from a member
	 */
	public Addressed decode(String name, byte[] payload) throws MalformedDataException {
		Class<?> type = Objects.requireNonNull(TYPES.get(name));
		byte[] header = PayloadMapper.header(name);
		ByteReader in = new ByteReader(payload, header.length, payload.length - header.length);
		byte[] signature = in.readBytes();
		byte[] body = Arrays.copyOfRange(payload, payload.length - in.remaining(), payload.length);
		if (type != Describe.class && !this.mac.verify(signature, KeyRange.concat(header, body))) {
			throw new MalformedDataException("it is not signed with this group's vr.transport.secret. "
					+ "Give the members of all groups the same secret");
		}
		UUID to = in.readOptional(ByteReader::readUuid);
		return new Addressed(to, (ShardMessage<?>) ShardJson.read(payload, payload.length - in.remaining(), type));
	}

	public static byte[] encodeReply(Object reply) {
		return switch (reply) {
			case Deferral deferral -> deferral.encode();
			case byte[] bytes -> KeyRange.concat(new byte[] { SUCCEEDED }, bytes);
			case Chunk chunk -> {
				ByteWriter out = new ByteWriter(chunk.entries().length + 256);
				out.writeByte(SUCCEEDED);
				out.writeBytes(chunk.entries());
				out.writeOptional(chunk.resumeAfter(), ByteWriter::writeBytes);
				yield out.toByteArray();
			}
			default -> KeyRange.concat(new byte[] { SUCCEEDED }, ShardJson.write(reply));
		};
	}

	/**
	 * Decode a reply.
	 * @throws DeferredException if the group has not served the message
	 */
	@SuppressWarnings("unchecked")
	public static <R> R decodeReply(ShardMessage<R> message, byte[] result) {
		if (result.length == 0 || result[0] != SUCCEEDED) {
			Failure failure = Failure.in(result);
			throw new DeferredException(Objects.requireNonNullElseGet(Deferral.in(result),
					() -> Deferral.busy((failure != null) ? failure.message() : "a reply cannot be read")));
		}
		if (REPLY_TYPES.get(message.getClass()) == byte[].class) {
			return (R) Arrays.copyOfRange(result, 1, result.length);
		}
		if (!(message instanceof Fetch)) {
			return (R) ShardJson.read(result, 1, REPLY_TYPES.get(message.getClass()));
		}
		try {
			ByteReader in = new ByteReader(result, 1, result.length - 1);
			return (R) new Chunk(in.readBytes(), in.readOptional(ByteReader::readBytes));
		}
		catch (MalformedDataException ex) {
			throw new DeferredException(Deferral.busy("a reply cannot be read: " + ex.getMessage()));
		}
	}

	/**
	 * Signs and verifies messages with the members' secret, on any thread.
	 */
	@FunctionalInterface
	public interface Mac {

		byte[] sign(byte[] message);

		default boolean verify(byte[] signature, byte[] message) {
			return MessageDigest.isEqual(signature, sign(message));
		}

	}

	/**
	 * A message that has arrived.
	 *
	 * @param to the ID of the group that the sender has addressed, or {@code null} for
	 * any
	 * @param message the message
	 */
	public record Addressed(@Nullable UUID to, ShardMessage<?> message) {
	}

}
