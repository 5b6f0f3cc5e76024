package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * <b>Experimental.</b> Declares that a command or query with {@link PartitionKey
 * partition keys} also uses the global state, which consists of all maps and values that
 * are not partitioned. Put it on the handler method, or on the {@link Command} or
 * {@link Query} class.
 * <p>
 * The global state belongs to group 0, so such calls do not scale with the number of
 * groups. A call without partition keys uses the global state without this annotation.
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface UsesGlobalState {

}
