package dev.viewstamped.internal.template;

import java.lang.reflect.Method;

import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * One call of a command or query, made with a message object or a handler method.
 *
 * @param name the wire name
 * @param type the codecs
 * @param message the command or query object, or the method's arguments as an
 * {@code Object[]}
 * @param method the method whose arguments the message is, or {@code null} for an object
 * @param target the bean on which that method was called, or {@code null} for an object
 */
public record Call(String name, MessageType type, Object message, @Nullable Method method, @Nullable Object target) {

	public HandlerKind kind() {
		return this.type.kind();
	}

}
