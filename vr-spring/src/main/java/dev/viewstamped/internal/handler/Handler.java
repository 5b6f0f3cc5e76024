package dev.viewstamped.internal.handler;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.json.mapper.SingletonDeserializer;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LongPoll;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * A bean method that handles one type of command or query.
 */
public final class Handler {

	private static final MethodType INVOCATION = MethodType.methodType(Object.class, Object.class,
			CommandContext.class);

	private final HandlerSignature signature;

	private final BeanMethod method;

	private final MessageType type;

	private final MethodHandle invocation;

	private final boolean longPoll;

	private final HandlerCost cost;

	Handler(BeanMethod method, HandlerSignature signature) {
		MessageType type = signature.type();
		this.signature = signature;
		this.method = method;
		this.type = type;
		this.invocation = invocation(method.bind(), type);

		this.longPoll = LongPoll.class.isAssignableFrom(type.messageClass());
		this.cost = new HandlerCost(
				(type.kind() == HandlerKind.COMMAND) ? HandlerCost.FAST_COMMAND_NANOS : HandlerCost.FAST_QUERY_NANOS);
	}

	private static MethodHandle invocation(MethodHandle method, MessageType type) {
		MethodHandle handle = type.isArguments() ? method.asSpreader(Object[].class, method.type().parameterCount())
				: method;
		SingletonDeserializer singletonResult = SingletonDeserializer.of(type.result().rawClass());
		if (method.type().returnType() == void.class && singletonResult != null) {
			handle = MethodHandles.filterReturnValue(handle,
					MethodHandles.constant(Object.class, singletonResult.instance()));
		}
		if (handle.type().parameterCount() == 1) {
			handle = MethodHandles.dropArguments(handle, 1, CommandContext.class);
		}
		return handle.asType(INVOCATION);
	}

	/**
	 * Invoke the method.
	 * @param message the command or query object, or the arguments as an {@code Object[]}
	 * @param context the command context, or {@code null} for a query
	 */
	public @Nullable Object invoke(Object message, @Nullable CommandContext context) throws Throwable {
		return this.signature.toResult((Object) this.invocation.invokeExact(message, context));
	}

	public boolean isLongPoll() {
		return this.longPoll;
	}

	/**
	 * Return whether the command type is {@link Essential}.
	 */
	public boolean isEssential() {
		return Essential.class.isAssignableFrom(this.type.messageClass());
	}

	public HandlerCost cost() {
		return this.cost;
	}

	public String name() {
		return this.signature.name();
	}

	/**
	 * Return whether this handler belongs to the library, and not to the application.
	 */
	public boolean isOwn() {
		return name().startsWith(LibraryNames.PREFIX);
	}

	public HandlerSignature signature() {
		return this.signature;
	}

	public Class<?> beanType() {
		return bean().type();
	}

	CandidateBean bean() {
		return this.method.owner();
	}

	public StartupException invalid(String reason, String action) {
		return this.method.invalid(reason, action);
	}

	public MessageType type() {
		return this.type;
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
