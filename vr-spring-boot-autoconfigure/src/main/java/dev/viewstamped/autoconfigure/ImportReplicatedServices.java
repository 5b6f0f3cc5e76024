package dev.viewstamped.autoconfigure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;

import org.springframework.context.annotation.Import;

/**
 * Registers a bean for each of the given interfaces that sends the calls of its
 * {@link ReplicatedCommand} and {@link ReplicatedQuery} methods to the group. Use it on a
 * configuration class of an application that lacks the implementation, typically one with
 * {@code vr.mode=client}. If the application has another bean of the type, that one is
 * injected instead.
 * <p>
 * A call blocks, and has the same outcomes as a call of the implementing bean. Default
 * methods without an annotation run in the caller.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Import(ReplicatedServicesRegistrar.class)
public @interface ImportReplicatedServices {

	/**
	 * The interfaces. The application fails to start if one has an abstract method that
	 * is not a valid handler.
	 * @return the interfaces
	 */
	Class<?>[] value();

}
