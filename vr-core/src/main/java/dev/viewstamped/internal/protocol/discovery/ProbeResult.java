package dev.viewstamped.internal.protocol.discovery;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * What a probe has found at an address.
 */
public sealed interface ProbeResult {

	/**
	 * An authenticated answer from a replica with state.
	 *
	 * @param address the address at which its peers reach it
	 * @param group its group
	 */
	record InGroup(String address, GroupSummary group) implements ProbeResult {
	}

	/**
	 * An authenticated answer from an instance without state.
	 *
	 * @param address the address at which its peers reach it, or an empty string if it
	 * does not know that yet
	 * @param processId changes with each restart
	 * @param hasMemberId whether it runs a replica, and is not just discovering or
	 * joining
	 * @param moved whether its disk has the state of a member with another address
	 * @param refuses whether it refuses to form a new group
	 * @param plan a digest of the addresses that it has seen for some seconds and of the
	 * founders among them, or {@code null} if it is not ready to form a group
	 */
	record NoGroup(String address, UUID processId, boolean hasMemberId, boolean moved, boolean refuses,
			@Nullable UUID plan) implements ProbeResult {
	}

	/**
	 * An answer from a release without this library, which neither counts nor blocks.
	 */
	record OlderRelease() implements ProbeResult {
	}

	/**
	 * Silence, a closed port or any other answer. It may hide a group, and blocks a new
	 * one.
	 *
	 * @param problem a description for operators
	 */
	record Unknown(String problem) implements ProbeResult {
	}

}
