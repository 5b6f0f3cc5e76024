package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the handler of a query. It may read the
 * replicated state but must not change anything. As with {@link ReplicatedCommand}, the
 * method either has an explicit name and any parameters, and calling it sends the query,
 * or it takes a {@link Query} that callers pass to {@link VrOperations}. Called inside
 * another handler, it reads the state of that handler.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedQuery {

	/**
	 * The name of the query on the wire. Required, unless the method takes a
	 * {@link Query}: it then defaults to the {@link ReplicatedName} or the simple name of
	 * that class.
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
