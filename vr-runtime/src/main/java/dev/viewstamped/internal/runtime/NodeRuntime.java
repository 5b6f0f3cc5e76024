package dev.viewstamped.internal.runtime;

import java.time.Duration;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.protocol.client.VrClient;

/**
 * Runs the connections and the event loop of a replica or of a client.
 */
public interface NodeRuntime extends VrNode {

	/**
	 * Return the client through which this process calls the group.
	 */
	VrClient client();

	/**
	 * Return a client with its own session on the same connections. Its calls do not
	 * count towards the limit of in-flight calls of {@link #client()}.
	 */
	VrClient secondClient();

	/**
	 * Return the source of the group's status and its changes.
	 */
	GroupMonitor monitor();

	/**
	 * Connect to the members and start the event loop.
	 * @throws IllegalStateException if the runtime was started before
	 */
	void start();

	/**
	 * Stop the event loop, fail the pending calls and release all resources. May be
	 * called repeatedly, and before {@link #start()}.
	 * @param timeout how long to wait for the event loop
	 */
	void stop(Duration timeout);

	/**
	 * Stop with a condition that names the failure of a thread. Does not wait.
	 */
	void fail(Throwable failure);

}
