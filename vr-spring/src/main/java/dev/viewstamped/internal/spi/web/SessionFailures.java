package dev.viewstamped.internal.spi.web;

import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes failures to load or save a request's HTTP session. In Spring MVC they
 * propagate to the session filter, which knows whether the request may be repeated.
 */
public interface SessionFailures {

	/** The name of the request attribute that holds an instance. */
	String ATTRIBUTE = SessionFailures.class.getName();

	/**
	 * Return the failure to load or save the session that caused the given exception, or
	 * {@code null} if the exception has another cause.
	 */
	@Nullable VrException findGroupFailure(Throwable thrown);

	/**
	 * Return the problem that reports a failure to load or save the session.
	 */
	Problem problemOf(VrException failure);

}
