package dev.viewstamped;

import java.util.Map;

/**
 * Adds headers, such as a tenant, to the application's commands and queries. Declare it
 * as a bean in every application that sends calls. Handlers read the headers from
 * {@link CallerContext#headers()}.
 * <p>
 * Interceptors run in the order of their beans, on the caller's thread, before each call.
 * Interceptors do not run for the library's own calls. A call that an interceptor makes
 * itself has neither headers nor a principal.
 */
@FunctionalInterface
public interface CallInterceptor {

	/**
	 * Add headers to a call. If this method throws an exception, the call is not sent and
	 * the caller receives the exception.
	 * @param headers the headers that earlier interceptors have added. Names are
	 * case-sensitive, neither names nor values may be {@code null}, and all of them
	 * together may have at most 32 KB
	 */
	void addHeaders(Map<String, String> headers);

}
