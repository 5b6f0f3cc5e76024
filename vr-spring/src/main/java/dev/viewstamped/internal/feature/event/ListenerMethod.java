package dev.viewstamped.internal.feature.event;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.EventContext;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.FeedEvent;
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

	private static final MethodType INVOCATION = MethodType.methodType(void.class, Object.class, Object.class);

	private static final int MAX_ID_LENGTH = 200;

	private static final int MAX_CONCURRENCY = 1000;

	private final BeanMethod method;

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final ReplicatedEventListener annotation;

	private final boolean takesList;

	/** The type of an event, also if the method takes a list of them. */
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
		this.takesList = parameter(0).toClass() == List.class;
		this.type = elementOf(parameter(0));
		this.eventClass = this.type.toClass();
		checkContext();
		checkMap();
		checkAnnotation();
		this.orderingKey = found.orderingKey().isEmpty() ? null
				: OrderingKey.of(this.eventClass, found.orderingKey(), method);
		MethodHandle handle = method.bind();
		this.invocation = ((handle.type().parameterCount() == 1) ? MethodHandles.dropArguments(handle, 1, Object.class)
				: handle)
			.asType(INVOCATION);
	}

	private ResolvableType parameter(int index) {
		return ResolvableType.forMethodParameter(this.method.method(), index, this.method.owner().type());
	}

	/** Kotlin compiles a list of an open type to one of a wildcard. */
	private ResolvableType elementOf(ResolvableType parameter) {
		ResolvableType element = this.takesList ? parameter.getGeneric(0) : parameter;
		return (element.getType() instanceof WildcardType wildcard)
				? ResolvableType.forType(wildcard.getUpperBounds()[0], parameter) : element;
	}

	private void checkParameters(Method declared) {
		if (declared.getParameterCount() < 1 || declared.getParameterCount() > 2
				|| (declared.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
			throw invalidParameters();
		}
		if (declared.getReturnType() != void.class) {
			throw invalid("it returns a value, which would be ignored", "Change its return type to void");
		}
	}

	private void checkContext() {
		if (this.method.method().getParameterCount() == 2 && (isOfMap() || eventClass() == EventsMissed.class
				|| (parameter(1).toClass() == List.class) != this.takesList
				|| elementOf(parameter(1)).toClass() != EventContext.class)) {
			throw invalidParameters();
		}
	}

	private StartupException invalidParameters() {
		return invalid("it is private or static, or its parameters are not an event and an optional EventContext",
				"Declare it like 'void on(OrderPlaced event)', where OrderPlaced is a record that a command "
						+ "publishes, or like 'void on(MapChange<String, Integer> change)' with the "
						+ "map's name in the annotation. A List of events goes with a List<EventContext>");
	}

	private boolean isOfMap() {
		return eventClass() == MapChange.class || takesAnnouncements();
	}

	private void checkMap() {
		if (isOfMap() && map().isEmpty()) {
			throw invalid("it takes a %s but does not specify a map".formatted(eventClass().getSimpleName()),
					"Name the map, as in @ReplicatedEventListener(map = \"stock\", delivery = EVERY_INSTANCE)");
		}
		if (!isOfMap() && !map().isEmpty()) {
			throw invalid("it listens to changes of the map '%s' but takes a %s".formatted(map(), this.type),
					"Change the parameter to a MapChange<K, V> with the map's types, or remove "
							+ "'map' from the annotation");
		}
		if (isOfMap() && !this.annotation.orderingKey().isEmpty()) {
			throw invalid("it has an 'orderingKey', but the changes of a map are ordered by the map's key",
					"Remove 'orderingKey'");
		}
		if (includesExisting() && (eventClass() != MapChange.class || !isForOneInstance())) {
			throw invalid("it has 'includeExisting', which is only for a map's changes with ONE_INSTANCE delivery",
					"Use that delivery and a MapChange parameter, or remove 'includeExisting'");
		}
	}

	private void checkAnnotation() {
		if (isForOneInstance() && eventClass() == EventsMissed.class) {
			throw invalid("it takes EventsMissed, but ONE_INSTANCE delivery misses no events",
					"Use EVERY_INSTANCE delivery, or take a FeedEvent to learn of a gap in a map's feed");
		}
		if ((this.takesList || takesAnnouncements()) && !isForOneInstance()) {
			throw invalid("it takes a List or a FeedEvent, which only ONE_INSTANCE delivery has",
					"Use that delivery, or take a single event or change");
		}
		if (this.takesList && takesAnnouncements()) {
			throw invalid("it takes a List of FeedEvent", "Take a single FeedEvent");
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
		boolean hasKeys = isForOneInstance() && (isOfMap() || !this.annotation.orderingKey().isEmpty());
		if (concurrency() < 1 || concurrency() > (hasKeys ? MAX_CONCURRENCY : 1)) {
			throw invalid("its 'concurrency' is " + concurrency(),
					"Use 1 to %s. More than 1 needs ONE_INSTANCE delivery, and an 'orderingKey' or a 'map'"
						.formatted(MAX_CONCURRENCY));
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

	boolean takesList() {
		return this.takesList;
	}

	boolean takesAnnouncements() {
		return eventClass() == FeedEvent.class;
	}

	boolean includesExisting() {
		return this.annotation.includeExisting();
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
	 * @param event the event, or a list of them if the method takes one
	 * @param context the context of each published event, or {@code null} for other
	 * notifications
	 */
	void invoke(Object event, @Nullable Object context) throws Throwable {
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
