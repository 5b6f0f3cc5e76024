package dev.viewstamped.internal.protocol.replica.port;

/**
 * Port through which a replica publishes and withdraws the state snapshot that threads
 * outside its event loop query (§6.3). The replica tells them on its loop which state is
 * the present one.
 */
public interface Readers {

	/**
	 * Whether somebody has looked for a state since one was last open. To open it costs a
	 * little for each map, which nobody has to pay after each command.
	 * @return {@code true} if a state should be opened
	 */
	boolean areWaiting();

	/**
	 * Take a state for the present one, in place of any before.
	 * @param state the state
	 */
	void open(ReadableState state);

	/**
	 * Take no state for the present one any more. Whoever looks for one after this call
	 * has returned finds none.
	 */
	void close();

}
