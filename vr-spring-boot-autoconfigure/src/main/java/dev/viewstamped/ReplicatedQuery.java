package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the handler for a {@link Query}. The method takes
 * the query and returns its result. It may read the replicated state but must not change
 * anything.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedQuery {

	/**
	 * The name of the query on the wire. Defaults to the simple name of the query class.
	 * @return the name, at most 200 characters long
	 */
	String value() default "";

	/**
	 * How fresh the result must be. Applies to calls of the method and to
	 * {@link VrOperations#query(Query)}. A call inside another handler reads the state of
	 * that handler instead.
	 * @return the consistency, which cannot be {@code CAUSAL} because that needs a token
	 */
	ReadOptions.Consistency consistency() default ReadOptions.Consistency.LINEARIZABLE;

}
