package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as a listener for the events or map changes of
 * committed commands. Its parameter says what it is notified of:
 * <ul>
 * <li>{@link MapChange}: of each change of the replicated map that {@link #map()} names;
 * <li>the class of an event: of each event of that type or a subtype that a handler has
 * given to {@link CommandContext#publish}. A second parameter may take the
 * {@link EventContext};
 * <li>{@link EventsMissed}: that the bean was not told of everything.
 * </ul>
 * The methods of one bean are called one at a time, in the order of the log, so they need
 * no locks; those of different beans do not wait for each other. They run on threads of
 * their own and may take long: commands never wait for them, and a bean that falls too
 * far behind misses events. What a method throws is logged, and the next event follows;
 * only one that takes {@link EventsMissed} is called again until it returns.
 * <p>
 * A bean is told of all that the copy in its process applies from its start on. A copy
 * that restarts takes a state from the others or from its disk, says so by
 * {@link EventsMissed}, and applies the commands after it, of which it may have told
 * before.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedEventListener {

	/**
	 * Name of the replicated map whose changes are of interest.
	 * @return the name; empty for all methods that do not take a {@link MapChange}
	 */
	String map() default "";

	/**
	 * Which copies of the application are told of an event.
	 * @return each copy, unless set
	 */
	Delivery delivery() default Delivery.EVERY_INSTANCE;

	/**
	 * Name under which events are kept for this method if only one copy is told, the same
	 * in all releases: one without a method of the name keeps them.
	 * @return the name, at most 200 characters; empty for the simple names of class and
	 * method, such as {@code Mailer.send}
	 */
	String id() default "";

	/**
	 * Which copies of the application are told of an event.
	 */
	enum Delivery {

		/**
		 * Each copy, for caches, gauges and browsers that wait for news. Applications
		 * that are only clients of the group are told as well.
		 */
		EVERY_INSTANCE,

		/**
		 * One copy, at least once, for mails, messages and calls of other systems (a
		 * transactional outbox). The event is kept in the replicated state until the
		 * method has returned. If it throws, it is called again, after pauses that grow
		 * up to a minute, and later events wait. If its copy fails, another one goes on,
		 * perhaps with an event that was handled already: {@link EventContext#id()} is
		 * the same then.
		 */
		ONE_INSTANCE

	}

}
