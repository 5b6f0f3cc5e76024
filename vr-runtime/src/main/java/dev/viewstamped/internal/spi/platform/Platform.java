package dev.viewstamped.internal.spi.platform;

import java.util.List;

/**
 * A bootstrap guard that can list all instances by asking the deployment platform, such
 * as Kubernetes. Unlike DNS, this list omits no instance. It therefore determines which
 * instances must agree to form a new group, and which are gone after a majority is lost.
 */
public interface Platform extends BootstrapGuard {

	/**
	 * Ask the platform for the addresses of all instances that may be running. Blocks.
	 * @param ownAddress the address of this instance, whose format the results follow
	 * @throws RuntimeException if the platform does not answer
	 */
	List<String> instances(String ownAddress);

	/**
	 * Prepare to form a new group, and return the addresses of all instances. The group
	 * may be formed only if each of them reports that it has no group.
	 * @throws RuntimeException if the platform does not answer, or would be unable to
	 * store the record that a group exists
	 */
	List<String> prepareBootstrap(String ownAddress);

	/**
	 * Return whether the platform has a record that a group was formed earlier, as of the
	 * latest call of {@link #prepareBootstrap}.
	 */
	boolean hasRecordedGroup();

}
