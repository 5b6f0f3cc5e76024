package dev.viewstamped.internal.protocol.replica.port;

/**
 * Words the shell commands with which an operator acts on this replica from its machine.
 */
@FunctionalInterface
public interface OperatorCommands {

	/** For a replica that has no web server. */
	OperatorCommands GENERIC = (operation, options) -> "the operation " + operation;

	/**
	 * Return a command, quoted for use within a sentence. It never contains a secret.
	 * @param operation the name of the operation, with its query if it has one
	 * @param options the options of curl that only this operation needs, such as its body
	 */
	String of(String operation, String options);

}
