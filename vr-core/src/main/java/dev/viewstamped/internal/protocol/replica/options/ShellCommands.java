package dev.viewstamped.internal.protocol.replica.options;

/**
 * Builds the curl commands shown in messages to operators.
 */
@FunctionalInterface
public interface ShellCommands {

	/** Names only the operation, for a replica that has no web server. */
	ShellCommands GENERIC = (operation, _) -> "the operation " + operation;

	/**
	 * Return a command, quoted for use within a sentence. It never contains a secret.
	 * @param operation the name of the operation, with its query if it has one
	 * @param options the options of curl that only this operation needs, such as its body
	 */
	String of(String operation, String options);

}
