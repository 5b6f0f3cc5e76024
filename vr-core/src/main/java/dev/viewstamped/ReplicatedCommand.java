package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the handler of a command. There are two styles:
 * <ul>
 * <li>The method has an explicit name and any parameters. <em>Calling it sends the
 * command</em> through the bean's proxy and waits for the result, with the outcomes of
 * {@link VrOperations#execute}. The arguments are sent by parameter name. A call that
 * lacks one fails, unless the parameter is {@code @Nullable} or {@code Optional}, and
 * {@code @JsonAlias} keeps an old name.</li>
 * <li>The method takes a {@link Command} and, optionally, a {@link CommandContext}, and
 * returns the command's result. Callers pass the command to {@link VrOperations}. A
 * direct call is never sent.</li>
 * </ul>
 * Called inside another command, the method joins it. If it throws, its changes are never
 * committed, even if the exception is caught. That can fail the whole command. Other
 * advice, such as {@code @PreAuthorize}, runs where the handler runs. {@code @Async},
 * {@code @Retryable} and the cache annotations make the application fail to start.
 * <p>
 * Write the handler as you would a {@code @Transactional} method. It may read and change
 * {@link ReplicatedMap}s and {@link ReplicatedValue}s, and it may use clocks, random
 * numbers and injected beans. It executes only on the primary, one command at a time, and
 * every replica applies its changes. If it throws an exception, its changes are discarded
 * and the caller receives that exception or a {@link CommandFailedException}.
 * <p>
 * If the primary fails before the command is committed, the handler may execute again on
 * the next primary, and only the changes from that execution take effect (VR Revisited
 * §4.4). Side effects outside the replicated state may therefore happen twice. Perform
 * them after {@link VrOperations#execute} has returned instead.
 * <p>
 * A bean with handler methods must not hold state in its fields, because that state would
 * exist on only one replica. The application fails to start if a field appears to hold
 * such state: a field that can be assigned a plain value, or one that holds an empty
 * collection, an array or an atomic variable. {@code transient} fields are assumed to be
 * caches or metrics and are allowed.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedCommand {

	/**
	 * The name of the command on the wire, which must be the same in all releases that
	 * run side by side. Required, unless the method takes a {@link Command}: it then
	 * defaults to the {@link ReplicatedName} or the simple name of that class.
	 * @return the name, at most 200 characters long
	 */
	String value() default "";

	/**
	 * How often the command is attempted when it runs as a
	 * {@linkplain CommandContext#schedule timer}. After the last failed attempt, the
	 * timer is parked until an operator retries or discards it. Regardless of this value,
	 * a timer is not retried after an {@link Error}. Attempts that exceed
	 * {@code vr.limits.command-time} count separately: such a timer is retried six times,
	 * over at least five minutes. A command that a caller sends is never retried after a
	 * failure.
	 * @return the number of attempts, including the first; at least 1
	 */
	int timerAttempts() default 1;

	/**
	 * The delay before the first retry of a timer, measured by
	 * {@link CommandContext#time()}. It doubles with each further retry, but doubling
	 * does not take it beyond one hour.
	 * @return a duration between {@code 1ms} and {@code 365d}, such as {@code 30s} or
	 * {@code PT5M}
	 */
	String timerBackoff() default "1s";

}
