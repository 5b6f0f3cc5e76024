package dev.viewstamped.autoconfigure;

import java.util.List;

/**
 * Finds the instances of this application. A bean of this type turns discovery on, and
 * takes the place of {@code vr.discovery.dns}. It supplies addresses only. A missing or
 * outdated address never changes the members of a group.
 */
@FunctionalInterface
public interface VrDiscovery {

	/**
	 * Return the addresses of all instances, ready or not, including this one. One
	 * background thread calls this method, up to twice a second. It may block, but should
	 * have a timeout. If it throws, a running group keeps serving, and an instance
	 * without a group reports the exception in its condition.
	 * @return the addresses in any order, each as {@code host:port}
	 */
	List<String> getAddresses();

}
