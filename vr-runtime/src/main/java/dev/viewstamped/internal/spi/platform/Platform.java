package dev.viewstamped.internal.spi.platform;

import java.util.List;

/**
 * A bootstrap guard, such as Kubernetes, that can list all instances. DNS may omit some,
 * so this list determines which instances must agree to form a new group, and which are
 * gone after the loss of a majority.
 */
public interface Platform extends BootstrapGuard {

	/**
	 * Return the addresses of all instances that may be running, without any cache. This
	 * blocks.
	 * @param ownAddress the address of this instance, as a pattern for the other
	 * addresses
	 * @throws RuntimeException if the platform does not answer
	 */
	List<String> instances(String ownAddress);

	/**
	 * Return the {@link #instances} that must all report having no group before a new
	 * group may be formed.
	 * @throws RuntimeException if the platform does not answer, or cannot record a group
	 */
	List<String> prepareBootstrap(String ownAddress);

	/**
	 * Return whether the latest {@link #prepareBootstrap} found the record of a group.
	 */
	boolean hasRecordedGroup();

}
