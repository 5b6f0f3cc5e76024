package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as a listener for the events or map changes of
 * committed commands. The parameter type determines what the method receives:
 * <ul>
 * <li>{@link MapChange}: every change to the replicated map named by {@link #map()}.
 * <li>An event class: every event of that type or a subtype that a handler passes to
 * {@link CommandContext#publish}. The method may take the {@link EventContext} as a
 * second parameter.
 * <li>{@link EventsMissed}: a notification that the bean may have missed events.
 * <li>With {@link Delivery#ONE_INSTANCE}, a {@code List} of changes or events: up to 500
 * at a time. For events, a second parameter may be a {@code List<EventContext>} in the
 * same order. If the method throws, it receives smaller lists, and only the failure of a
 * single element counts as an attempt.
 * <li>{@link FeedEvent}: the announcements for the method that has the same
 * {@link #id()}.
 * </ul>
 * <p>
 * The listener methods of one bean are called one at a time, in log order, so they need
 * no synchronization, except for those with {@link Delivery#ONE_INSTANCE}. Different
 * beans do not wait for each other. Listeners run on dedicated threads and may be slow.
 * Commands never wait for them, but a bean that falls too far behind misses events. If a
 * listener throws an exception, the exception is logged and delivery continues with the
 * next event. A listener for {@link EventsMissed}, however, is retried until it returns
 * normally.
 * <p>
 * A bean receives the events of every command that the local replica applies after
 * startup. A replica that restarts loads its state from the other replicas or from disk,
 * signals this with {@link EventsMissed}, and then applies the subsequent commands. Their
 * events may already have been delivered before the restart.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedEventListener {

	/**
	 * The name of the replicated map to listen to. With {@link Delivery#ONE_INSTANCE},
	 * the method gets a durable <em>feed</em>: each change is stored in the commit that
	 * makes it, and arrives at least once, in order for each key. The application then
	 * fails to start if the map is partitioned.
	 * @return the map name; must be empty unless the method takes changes or a
	 * {@link FeedEvent}
	 */
	String map() default "";

	/**
	 * Which application instances receive each event. There is no default, because only
	 * {@link Delivery#ONE_INSTANCE} never misses an event, and only
	 * {@link Delivery#EVERY_INSTANCE} reaches all instances. A method that takes
	 * {@link EventsMissed} needs the latter.
	 * @return the delivery mode
	 */
	Delivery delivery();

	/**
	 * The ID under which pending events are stored for this method with
	 * {@link Delivery#ONE_INSTANCE} delivery. It must be the same in all releases. A
	 * release that has no listener with this ID retains the pending events.
	 * @return the ID, at most 200 characters long. With that delivery, the application
	 * fails to start without one
	 */
	String id() default "";

	/**
	 * How often the delivery of an event to this method is attempted with
	 * {@link Delivery#ONE_INSTANCE} delivery. After the last failed attempt, the event is
	 * parked until an operator retries or discards it, and later events are delivered.
	 * Failed attempts are counted in the replicated state. While the method has
	 * {@code vr.limits.parked} parked events, no further event is parked, and the
	 * attempts continue.
	 * @return the number of attempts, including the first; at least 1, and unlimited by
	 * default
	 */
	int maxAttempts() default Integer.MAX_VALUE;

	/**
	 * The property of the event within which {@link Delivery#ONE_INSTANCE} delivery keeps
	 * the order. An event then waits only for earlier events whose property is equal, so
	 * other keys go on beside one that fails. All {@code null} values are one key.
	 * @return the name of a record component, getter property or field of the event
	 * class; by default, all events keep their order. Must be empty for the changes of a
	 * map, which are ordered by the map's key
	 */
	String orderingKey() default "";

	/**
	 * How many events with different {@linkplain #orderingKey() ordering keys} are
	 * delivered at once. Above 1, the method must be thread-safe.
	 * @return the number of threads, from 1 to 1000; more than 1 needs an ordering key or
	 * a map
	 */
	int concurrency() default 1;

	/**
	 * Whether a feed begins with the entries that its {@linkplain #map() map} already
	 * has. They arrive in batches while commands go on, with the cause
	 * {@link MapChange.Cause#EXISTING}, and never after a newer change of their key. They
	 * are delivered again after each {@linkplain FeedEvent.Kind#GAP gap}.
	 * @return {@code true} to deliver them; needs a map and {@link Delivery#ONE_INSTANCE}
	 */
	boolean includeExisting() default false;

	/**
	 * Determines which application instances receive an event.
	 */
	enum Delivery {

		/**
		 * Deliver the event to every instance, including instances that are only clients
		 * of the group. Use this mode to update caches and gauges, or to push updates to
		 * browsers. An instance misses events while it is down, or if it falls too far
		 * behind, and then receives {@link EventsMissed}.
		 */
		EVERY_INSTANCE,

		/**
		 * Deliver the event to one instance, at least once, as a transactional outbox
		 * does. Use this mode to send mail or messages, or to call other systems.
		 * <p>
		 * The event stays in the replicated state until the listener returns normally. If
		 * the listener throws an exception, it is retried with a backoff of up to one
		 * minute, and later events wait, until
		 * {@link ReplicatedEventListener#maxAttempts()} is reached. If the instance
		 * fails, another one takes over and may redeliver an event that was already
		 * handled. A redelivered event has the same {@link EventContext#id()}.
		 */
		ONE_INSTANCE

	}

}
