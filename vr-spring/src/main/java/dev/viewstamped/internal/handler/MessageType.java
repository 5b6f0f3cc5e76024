package dev.viewstamped.internal.handler;

import dev.viewstamped.internal.json.JsonArguments;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.PayloadCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;

/**
 * The codecs for one command or query and for its result.
 *
 * @param kind whether it is a command or a query
 * @param message the codec for the command or query object, or for the method's arguments
 * @param result the codec for the result
 * @param key where a command has its idempotency key, or {@code null} if it has none
 * @param partitions where a call has its partition keys
 */
public record MessageType(HandlerKind kind, PayloadCodec message, PayloadCodec result, @Nullable KeyDeclaration key,
		PartitionDeclaration partitions) {

	/**
	 * Create the message type for a class.
	 * @throws IllegalArgumentException if the class does not declare its result type, or
	 * misuses an idempotency key
	 */
	static MessageType of(JsonMapper mapper, HandlerKind kind, Class<?> messageClass) {
		Class<?> messageInterface = kind.messageInterface();
		ResolvableType declared = ResolvableType.forClass(messageClass).as(messageInterface).getGeneric(0);
		if (declared.resolve() == null) {
			throw new IllegalArgumentException(
					"%s does not declare its result type. Implement %s<...> with a concrete type argument"
						.formatted(messageClass.getName(), messageInterface.getSimpleName()));
		}
		JavaType message = mapper.constructType(messageClass);
		JavaType result = message.findSuperType(messageInterface).containedType(0);
		return new MessageType(kind, PayloadCodec.of(mapper, message), PayloadCodec.of(mapper, result),
				KeyDeclaration.in(kind, messageClass), PartitionDeclaration.in(messageClass));
	}

	/**
	 * Build the JSON codecs now, so that the first call is not delayed.
	 */
	void prepare() {
		if (this.message instanceof JsonType object) {
			object.prepare();
		}
		if (this.result instanceof JsonType object) {
			object.prepare();
		}
	}

	MessageType usingGlobalState() {
		return new MessageType(this.kind, this.message, this.result, this.key,
				new PartitionDeclaration(this.partitions.sources(), true));
	}

	public Class<?> messageClass() {
		return this.message.rawClass();
	}

	/**
	 * Return whether a message is the arguments of a method, as an {@code Object[]}.
	 */
	public boolean isArguments() {
		return this.message instanceof JsonArguments;
	}

	/**
	 * Serialize a command or query losslessly.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes, followed by the JSON
	 * @throws IllegalArgumentException if the value cannot be serialized
	 */
	byte[] write(byte[] prefix, Object value) {
		return this.message.writeLossless(prefix, value,
				(this.kind == HandlerKind.COMMAND) ? RoundTripCheck.Purpose.STORE : RoundTripCheck.Purpose.READ);
	}

}
