package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.json.form.Unboxed;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The description of a handler method that both its callers and the replica use.
 *
 * @param name the wire name of the command or query
 * @param type the codecs
 * @param method the annotated method, or the method of the bean's class that overrides it
 * @param readOptions the consistency that a query has unless its caller chooses one
 * @param unboxedResult the Kotlin value class that the method returns unboxed, if any
 */
public record HandlerSignature(String name, MessageType type, Method method, ReadOptions readOptions,
		@Nullable Unboxed unboxedResult) {

	/** Convert what the method has returned to the result of the call. */
	public @Nullable Object toResult(@Nullable Object returned) {
		if (this.unboxedResult == null) {
			return returned;
		}
		// The sender of a message expects the boxed result, so it would mistake an
		// underlying null for no result at all
		boolean aroundNull = returned == null && !this.unboxedResult.nullable() && !this.type.isArguments();
		return aroundNull ? this.unboxedResult.valueClass().box(null) : this.unboxedResult.box(returned);
	}

	/** Convert the result of a call to what the method returns. */
	public @Nullable Object toReturned(@Nullable Object result) {
		return (this.unboxedResult != null) ? this.unboxedResult.unbox(result) : result;
	}

	public static boolean isHandler(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, ReplicatedCommand.class)
				|| AnnotatedElementUtils.hasAnnotation(method, ReplicatedQuery.class);
	}

	/**
	 * Return whether a handler method takes a {@link Command} or {@link Query} object, as
	 * opposed to arguments of its own.
	 */
	public static boolean takesObject(Method method, Class<?> beanType) {
		if (method.getParameterCount() == 0) {
			return false;
		}
		Class<?> first = ResolvableType.forMethodParameter(method, 0, beanType).toClass();
		return Command.class.isAssignableFrom(first) || Query.class.isAssignableFrom(first);
	}

	/** Return whether a handler method takes a command object with an idempotency key. */
	public static boolean takesKeyedObject(Method method, Class<?> beanType) {
		return takesObject(method, beanType) && !KeyAnnotations
			.onFields(ResolvableType.forMethodParameter(method, 0, beanType).toClass(), IdempotencyKey.class)
			.isEmpty();
	}

}
