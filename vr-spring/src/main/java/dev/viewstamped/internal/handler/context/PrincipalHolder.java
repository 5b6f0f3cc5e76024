package dev.viewstamped.internal.handler.context;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.internal.handler.CallEnvelope;

/**
 * The place where the application's security framework keeps the user of a thread. Keeps
 * the rest of the library independent of Spring Security, which is optional.
 */
public interface PrincipalHolder {

	/**
	 * Return the user of this thread. Loading the user may involve a call to the group.
	 */
	CallerPrincipal get();

	/**
	 * Set the envelope's principal as the user of this thread, which has no user yet.
	 */
	void set(CallEnvelope envelope);

	/**
	 * Remove the user from this thread, even if a handler has set it.
	 */
	void clear();

}
