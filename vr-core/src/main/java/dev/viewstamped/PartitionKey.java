package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * <b>Experimental.</b> Declares the partitions that a command or query uses. Put it on
 * the parameters of a handler method, on the components of a {@link Command} or
 * {@link Query}, or on the components of a record that is a parameter of a handler
 * method.
 * <p>
 * The annotated value is a key as {@link ReplicatedState} describes it, or a
 * {@link java.util.Collection} of keys. A record stands for the partition of its first
 * component. One call declares between 1 and {@value #MAX_KEYS} partitions, and no key
 * may be {@code null}. Otherwise the caller gets an {@link IllegalArgumentException}, and
 * nothing is sent.
 * <p>
 * The handler can use the entries of the declared partitions in all
 * {@linkplain PartitionedMap partitioned maps}. Any other entry, and any map or value
 * that is not partitioned, causes an {@link IllegalStateException} in the handler, even
 * if the application has only one group.
 *
 * @see UsesGlobalState
 */
@Target({ ElementType.PARAMETER, ElementType.FIELD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface PartitionKey {

	/**
	 * The maximum number of partitions that one call can declare.
	 */
	int MAX_KEYS = 1000;

}
