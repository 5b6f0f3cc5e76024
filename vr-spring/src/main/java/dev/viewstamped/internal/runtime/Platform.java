package dev.viewstamped.internal.runtime;

import java.util.List;

/**
 * A guard that knows all instances of a group that uses discovery. DNS may leave some
 * out, so this list decides who must agree to a new group, and who is gone after a lost
 * majority.
 */
public interface Platform extends BootstrapGuard {

	/**
	 * Return the addresses of all instances that may be running, without any cache. This
	 * blocks.
	 * @param ownAddress the address of this instance, whose form and port the others have
	 * @throws RuntimeException if the platform does not answer
	 */
	List<String> instances(String ownAddress);

	/**
	 * Return the {@link #instances} that must say that they have no group before one is
	 * formed.
	 * @throws RuntimeException if the platform does not answer, or cannot record a group
	 */
	List<String> prepareBootstrap(String ownAddress);

	/**
	 * Return whether the latest {@link #prepareBootstrap} found the record of a group.
	 */
	boolean hasRecordedGroup();

}
