package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the handler for a {@link Command}. The method
 * takes the command and, optionally, a {@link CommandContext}, and returns the command's
 * result.
 * <p>
 * Write the handler as you would a {@code @Transactional} method. It may read and change
 * {@link ReplicatedMap}s and {@link ReplicatedValue}s, and it may use clocks, random
 * numbers and injected beans. It executes only on the primary, one command at a time, and
 * every replica applies its changes. If it throws an exception, its changes are discarded
 * and the caller receives a {@link CommandFailedException}.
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
	 * run side by side. Defaults to the simple name of the command class.
	 * @return the name, at most 200 characters long
	 */
	String value() default "";

}
