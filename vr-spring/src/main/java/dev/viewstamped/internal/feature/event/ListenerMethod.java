package dev.viewstamped.internal.feature.event;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.EventContext;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.internal.feature.event.ChangeRecord.Published;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Validates and invokes one {@link ReplicatedEventListener} method of a bean.
 */
final class ListenerMethod {

	private static final Log logger = NonBlockingLog.of(ListenerMethod.class);

	private static final MethodType INVOCATION = MethodType.methodType(void.class, Object.class, EventContext.class);

	private static final int MAX_ID_LENGTH = 200;

	private static final int MAX_CONCURRENCY = 1000;

	private final BeanMethod method;

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final ReplicatedEventListener annotation;

	private final ResolvableType type;

	private final Class<?> eventClass;

	private final MethodHandle invocation;

	private final @Nullable OrderingKey orderingKey;

	private final Map<Class<?>, Boolean> accepted = new ConcurrentHashMap<>();

	ListenerMethod(BeanMethod method) {
		this.method = method;
		ReplicatedEventListener found = AnnotatedElementUtils.findMergedAnnotation(method.method(),
				ReplicatedEventListener.class);
		if (found == null) {
			throw new IllegalArgumentException(method + " is not annotated with @ReplicatedEventListener");
		}
		this.annotation = found;
		method.checkSynchronous();
		checkParameters(method.method());
		method.checkNotUnboxed(Object.class);
		this.type = ResolvableType.forMethodParameter(method.method(), 0, method.owner().type());
		this.eventClass = this.type.toClass();
		checkAnnotation();
		this.orderingKey = found.orderingKey().isEmpty() ? null
				: OrderingKey.of(this.eventClass, found.orderingKey(), method);
		MethodHandle handle = method.bind();
		this.invocation = ((handle.type().parameterCount() == 1)
				? MethodHandles.dropArguments(handle, 1, EventContext.class) : handle)
			.asType(INVOCATION);
	}

	private void checkParameters(Method declared) {
		Class<?>[] parameters = declared.getParameterTypes();
		boolean takesEvent = parameters.length == 1
				|| (parameters.length == 2 && parameters[1] == EventContext.class && !isBuiltIn(parameters[0]));
		if (!takesEvent || (declared.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
			throw invalid("it is private or static, or its parameters are not an event and an optional EventContext",
					"Declare it like 'void on(OrderPlaced event)', where OrderPlaced is a record that a command "
							+ "publishes, or like 'void on(MapChange<String, Integer> change)' with the "
							+ "map's name in the annotation");
		}
		if (declared.getReturnType() != void.class) {
			throw invalid("it returns a value, which would be ignored", "Change its return type to void");
		}
	}

	private static boolean isBuiltIn(Class<?> type) {
		return type == MapChange.class || type == EventsMissed.class;
	}

	private void checkAnnotation() {
		boolean takesChange = eventClass() == MapChange.class;
		if (takesChange && map().isEmpty()) {
			throw invalid("it takes a MapChange but does not specify a map",
					"Name the map, as in @ReplicatedEventListener(map = \"stock\", delivery = EVERY_INSTANCE)");
		}
		if (!takesChange && !map().isEmpty()) {
			throw invalid("it listens to changes of the map '%s' but takes a %s".formatted(map(), this.type),
					"Change the parameter to a MapChange<K, V> with the map's types, or remove "
							+ "'map' from the annotation");
		}
		if (isForOneInstance() && isBuiltIn(eventClass())) {
			throw invalid("ONE_INSTANCE delivery is only available for events that a command publishes",
					"Call CommandContext.publish in the commands that "
							+ "change the map, and listen to that event instead");
		}
		if (maxAttempts() < 1) {
			throw invalid("its 'maxAttempts' is " + maxAttempts(),
					"Use 1 for no retries, or remove 'maxAttempts' for unlimited retries");
		}
		if (maxAttempts() != Integer.MAX_VALUE && !isForOneInstance()) {
			throw invalid("it has 'maxAttempts', but only ONE_INSTANCE delivery is retried",
					"Add 'delivery = ONE_INSTANCE', or remove 'maxAttempts'");
		}
		if (!this.annotation.orderingKey().isEmpty() && !isForOneInstance()) {
			throw invalid("it has an 'orderingKey', which only ONE_INSTANCE delivery uses",
					"Add 'delivery = ONE_INSTANCE', or remove 'orderingKey'");
		}
		if (concurrency() < 1 || concurrency() > (this.annotation.orderingKey().isEmpty() ? 1 : MAX_CONCURRENCY)) {
			throw invalid("its 'concurrency' is " + concurrency(),
					"Use 1 to %s, and name an 'orderingKey' for more than 1".formatted(MAX_CONCURRENCY));
		}
		if (isForOneInstance() && id().isEmpty()) {
			throw invalid("it has no 'id', under which ONE_INSTANCE delivery stores its pending events",
					("Add id = \"%s.%s\" to the annotation, and keep it when you rename the class or the method. "
							+ "Any events that are already pending have that ID")
						.formatted(this.method.owner().type().getSimpleName(), this.method.method().getName()));
		}
		if (id().length() > MAX_ID_LENGTH) {
			throw invalid(
					"its ID has %s characters, but at most %s are allowed".formatted(id().length(), MAX_ID_LENGTH),
					"Set a shorter 'id' in the annotation");
		}
	}

	StartupException invalid(String reason, String action) {
		return this.method.invalid(reason, action);
	}

	boolean isOfReplacedBean() {
		return this.method.owner().replaced();
	}

	String beanName() {
		return this.method.owner().name();
	}

	/**
	 * Return the name of the map that the method listens to, or an empty string if it
	 * does not listen to map changes.
	 */
	String map() {
		return this.annotation.map();
	}

	boolean isForOneInstance() {
		return this.annotation.delivery() == Delivery.ONE_INSTANCE;
	}

	int maxAttempts() {
		return this.annotation.maxAttempts();
	}

	int concurrency() {
		return this.annotation.concurrency();
	}

	@Nullable OrderingKey orderingKey() {
		return this.orderingKey;
	}

	String id() {
		return this.annotation.id();
	}

	ResolvableType type() {
		return this.type;
	}

	Class<?> eventClass() {
		return this.eventClass;
	}

	/**
	 * Return whether the method accepts events of the given class, following the rules
	 * for Spring's event listeners.
	 * @param published the event class, or {@code null} if it is not available in this
	 * process
	 */
	boolean accepts(@Nullable Class<?> published) {
		return published != null && this.eventClass.isAssignableFrom(published)
				&& this.accepted.computeIfAbsent(published, (key) -> {
					ResolvableType actual = ResolvableType.forClass(key);
					return actual.hasUnresolvableGenerics() || this.type.isAssignableFrom(actual);
				});
	}

	/**
	 * Invoke the listener method.
	 * @param context the context of a published event, or {@code null} for other
	 * notifications
	 */
	void invoke(Object event, @Nullable EventContext context) throws Throwable {
		try {
			this.invocation.invokeExact(event, context);
		}
		finally {
			// Clear the interrupt flag so that it does not affect the next listener
			Thread.interrupted();
		}
	}

	/**
	 * Invoke the listener method, logging any failure instead of propagating it.
	 */
	void deliver(Object event) {
		try {
			invoke(event, null);
		}
		catch (Throwable ex) {
			logFailure(event, ex);
		}
	}

	/**
	 * Deserialize the event and invoke the listener method, logging any failure.
	 */
	void deliver(Published event, EventPublisher publisher) {
		try {
			invoke(event.value(publisher, eventClass()), event.context());
		}
		catch (Throwable ex) {
			logFailure(event.context(), ex);
		}
	}

	/**
	 * Notify the listener that events were missed.
	 * @return whether the method returned normally
	 */
	boolean deliver(EventsMissed event, long backoffMillis) {
		try {
			invoke(event, null);
			return true;
		}
		catch (Throwable ex) {
			logger.error(("%s failed to handle %s. It will be retried in %s ms, and later events "
					+ "wait until it succeeds")
				.formatted(this, event, backoffMillis), ex);
			return false;
		}
	}

	private void logFailure(Object event, Throwable ex) {
		this.throttled.error(ex.getClass(),
				"%s failed to handle %s. Delivery continues with the next event".formatted(this, event), ex);
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
