package dev.viewstamped;

/**
 * Callback for beans that add exception types that callers receive with their original
 * class. Such an exception from a handler counts as a deliberate refusal, and is logged
 * at debug level only. Declare the bean in the replicas and in all clients.
 */
@FunctionalInterface
public interface ExceptionTypesCustomizer {

	/**
	 * Add exception types. Called once, before the group starts.
	 * @param types the list to add to
	 */
	void customize(ExceptionTypes types);

}
