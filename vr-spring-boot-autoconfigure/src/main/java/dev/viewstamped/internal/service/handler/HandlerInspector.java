package dev.viewstamped.internal.service.handler;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.service.common.StartupException;
import dev.viewstamped.internal.service.json.JsonCheck;
import dev.viewstamped.internal.service.json.SingletonDeserializer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Validates the signature of a command or query handler method at startup, and derives
 * its message type and wire name.
 *
 * @param mapper the serializer for commands and queries
 * @param bean the handler method and its bean
 * @param kind the kind of handler, according to its annotation
 */
record HandlerInspector(PayloadMapper mapper, BeanMethod bean, HandlerKind kind) {

	/**
	 * Validate the method and return the message type that it handles.
	 */
	MessageType messageType() {
		this.bean.checkSynchronous();
		if (!takesMessage()) {
			String context = (this.kind == HandlerKind.COMMAND) ? " and an optional CommandContext" : "";
			throw invalid(
					"it is private or static, or its parameters are not a class that implements %s<R>%s"
						.formatted(this.kind.messageInterface().getSimpleName(), context),
					"Declare it like 'String handle(Message %s)', where Message is a record that implements %s<String>"
						.formatted(this.kind, this.kind.messageInterface().getSimpleName()));
		}
		MessageType type = this.mapper.typeOf(this.kind, messageClass());
		checkReturnType(type);
		checkJson(type.message().type());
		if (!type.result().type().hasRawClass(Void.class) && !type.result().type().hasRawClass(Object.class)) {
			checkJson(type.result().type());
		}
		return type;
	}

	/**
	 * Return the wire name of the command or query that the method handles.
	 */
	String wireName(MessageType type) {
		String declared = this.kind.nameOn(method());
		String name = (declared == null || declared.isEmpty()) ? TypeNames.of(type.messageClass()) : declared;
		String explicit = TypeNames.explicit(type.messageClass());
		if (explicit != null && !explicit.equals(name)) {
			throw invalid("its name '%s' differs from the @ReplicatedName '%s' of its %s".formatted(name, explicit,
					this.kind), "Remove the name from the method's annotation");
		}
		if (name.isBlank()) {
			throw invalid("its name '" + name + "' is blank",
					"Give the " + this.kind + " a name, or omit the name to use the simple name of its class");
		}
		if (name.length() > TypeNames.MAX_LENGTH) {
			throw invalid("its name '%s' has %s characters, but at most %s are allowed".formatted(name, name.length(),
					TypeNames.MAX_LENGTH), "Give the " + this.kind + " a shorter name");
		}
		return name;
	}

	StartupException invalid(String reason, String action) {
		return this.bean.invalid(reason, action);
	}

	private Method method() {
		return this.bean.method();
	}

	private boolean takesMessage() {
		Class<?>[] parameters = method().getParameterTypes();
		boolean withContext = this.kind == HandlerKind.COMMAND && parameters.length == 2
				&& parameters[1] == CommandContext.class;
		return (method().getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
				&& (parameters.length == 1 || withContext) && !Modifier.isAbstract(messageClass().getModifiers())
				&& resultOf(messageClass()).resolve() != null;
	}

	private Class<?> messageClass() {
		return ResolvableType.forMethodParameter(method(), 0, this.bean.owner().type()).toClass();
	}

	private ResolvableType resultOf(Class<?> messageClass) {
		return ResolvableType.forClass(messageClass).as(this.kind.messageInterface()).getGeneric(0);
	}

	private void checkReturnType(MessageType type) {
		ResolvableType result = resultOf(type.messageClass());
		ResolvableType returned = ResolvableType.forMethodReturnType(method(), this.bean.owner().type());
		boolean matches = (returned.toClass() == void.class) ? hasOneValue(type.result().type().getRawClass())
				: result.isAssignableFrom(boxed(returned));
		if (!matches) {
			throw invalid(
					"it returns %s, but the result type of %s is %s".formatted(returned, type.messageClass().getName(),
							result),
					type.result().type().hasRawClass(Void.class) ? "Change its return type to void"
							: "Change its return type to " + result);
		}
	}

	/** If the result type has only one value, the method may return void. */
	private static boolean hasOneValue(Class<?> result) {
		return result == Void.class || SingletonDeserializer.of(result) != null;
	}

	private void checkJson(JavaType type) {
		String problem = new JsonCheck(this.mapper.json()).problemWith(type);
		if (problem != null) {
			throw invalid(problem, JsonCheck.REMEDY);
		}
	}

	private static ResolvableType boxed(ResolvableType type) {
		@Nullable Class<?> resolved = type.resolve();
		return (resolved != null && resolved.isPrimitive())
				? ResolvableType.forClass(ClassUtils.resolvePrimitiveIfNecessary(resolved)) : type;
	}

}
