package dev.viewstamped.internal.runtime;

import dev.viewstamped.internal.protocol.client.ClientSessions;

/**
 * An event for tests that only queue and dispatch it.
 *
 * @param name identifies the event
 * @param bytes the size that counts towards the mailbox's capacity
 */
record NamedCall(String name, long bytes) implements LoopEvent.Call {

	@Override
	public void dispatch(ClientSessions session) {
		throw new AssertionError("This test has no session");
	}

	@Override
	public void reject(String why) {
		throw new AssertionError(why);
	}

}
