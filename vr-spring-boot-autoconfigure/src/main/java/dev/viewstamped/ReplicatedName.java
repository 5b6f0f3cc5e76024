package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the class of a command, query or event an explicit name, which survives a rename
 * and distinguishes it from classes with the same simple name. The class still answers to
 * its simple name, which older clients and stored events use, unless that is ambiguous.
 * Subclasses do not inherit the name.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedName {

	/**
	 * The name, the same in all releases that run side by side.
	 * @return the name, not blank and at most 200 characters
	 */
	String value();

}
