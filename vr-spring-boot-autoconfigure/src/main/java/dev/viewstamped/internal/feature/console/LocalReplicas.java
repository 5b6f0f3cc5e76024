package dev.viewstamped.internal.feature.console;

import dev.viewstamped.internal.group.ReplicaGroup;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that run in this JVM, with member IDs from 0.
 */
public interface LocalReplicas {

	int size();

	/**
	 * Return a member's part in the group.
	 * @param memberId the member ID
	 * @return the group, or {@code null} unless the member's application is running
	 */
	@Nullable ReplicaGroup group(int memberId);

	/**
	 * Kill a running member, and wait until it has released its ports and its directory.
	 * @param memberId the member ID
	 */
	void crash(int memberId);

	/**
	 * Start a crashed member on its previous ports, and wait until its application has
	 * started.
	 * @param memberId the member ID
	 */
	void restart(int memberId);

}
