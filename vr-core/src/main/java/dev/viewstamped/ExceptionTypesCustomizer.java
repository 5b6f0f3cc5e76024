package dev.viewstamped;

/**
 * Callback for beans that add exception types which reach the caller as themselves. A
 * handler that throws such an exception refuses the call, which is logged at debug level
 * only. Declare the bean in the replicas and in all clients.
 */
@FunctionalInterface
public interface ExceptionTypesCustomizer {

	/**
	 * Add exception types. Called once, before the group starts.
	 * @param types the list to add to
	 */
	void customize(ExceptionTypes types);

}
