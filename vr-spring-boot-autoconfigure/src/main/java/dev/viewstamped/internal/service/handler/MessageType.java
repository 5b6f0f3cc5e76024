package dev.viewstamped.internal.service.handler;

import dev.viewstamped.internal.service.json.JsonType;
import dev.viewstamped.internal.service.json.RoundTripCheck;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;

/**
 * The JSON codecs for one command or query class and for its result.
 *
 * @param kind what it is
 * @param message the command or query
 * @param result the result
 */
public record MessageType(HandlerKind kind, JsonType message, JsonType result) {

	/**
	 * The type of a class.
	 * @throws IllegalArgumentException if the class does not say what its result is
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
		return new MessageType(kind, new JsonType(mapper, message), new JsonType(mapper, result));
	}

	Class<?> messageClass() {
		return this.message.type().getRawClass();
	}

	/**
	 * Write a command or query, which must arrive as it is.
	 * @param before what comes before the JSON
	 * @return both
	 * @throws IllegalArgumentException if it cannot be written
	 */
	byte[] write(byte[] before, Object value) {
		return this.message.writeExactly(before, value,
				(this.kind == HandlerKind.COMMAND) ? RoundTripCheck.Purpose.STORE : RoundTripCheck.Purpose.READ);
	}

}
