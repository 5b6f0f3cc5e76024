package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a command, query or event class an explicit name. The name stays the same when
 * the class is renamed, and distinguishes it from other classes with the same simple
 * name. Unless it is ambiguous, the simple name remains valid as an alias, because older
 * clients and stored events use it. Subclasses do not inherit the name.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedName {

	/**
	 * The name, which must be the same in all releases that run side by side.
	 * @return the name, not blank and at most 200 characters long
	 */
	String value();

}
