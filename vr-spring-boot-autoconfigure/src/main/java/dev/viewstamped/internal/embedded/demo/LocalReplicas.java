package dev.viewstamped.internal.embedded.demo;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.runtime.VrNode;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that run in this JVM, with member IDs from 0.
 */
public interface LocalReplicas {

	int size();

	/**
	 * Return a member's replica.
	 * @return the replica, or {@code null} unless the member's application is running
	 */
	@Nullable VrNode node(int memberId);

	/**
	 * Return the client of a member's application.
	 * @return the client, or {@code null} unless the member's application is running
	 */
	@Nullable VrOperations operations(int memberId);

	/**
	 * Kill a running member, and wait until it has released its ports and its directory.
	 */
	void crash(int memberId);

	/**
	 * Start a crashed member on its previous ports, and wait until its application has
	 * started.
	 */
	void restart(int memberId);

}
