package dev.viewstamped.internal.protocol.discovery;

import java.util.UUID;

import dev.viewstamped.Viewstamp;
import org.jspecify.annotations.Nullable;

/**
 * What a probe has found at an address.
 */
public sealed interface ProbeResult {

	/**
	 * An authenticated answer from a replica with state.
	 *
	 * @param address the address at which its peers reach it
	 * @param memberId its ID
	 * @param group its group
	 */
	record InGroup(String address, int memberId, GroupSummary group) implements ProbeResult {
	}

	/**
	 * An authenticated answer from an instance without state.
	 *
	 * @param address the address at which its peers reach it, or an empty string if it
	 * does not know that yet
	 * @param processId changes with each restart
	 * @param hasMemberId whether it runs a replica, and is not just discovering or
	 * joining
	 * @param fetching whether that replica is fetching a state
	 * @param moved whether its disk has the state of a member with another address
	 * @param refuses whether it refuses to form a new group
	 * @param plan a digest of the addresses that it has seen for some seconds and of the
	 * founders among them, or {@code null} if it is not ready to form a group
	 * @param location its failure domains, or an empty string
	 * @param retained how recent the state is that it has retained from an earlier
	 * incarnation, or {@code null} if there is none
	 */
	record NoGroup(String address, UUID processId, boolean hasMemberId, boolean fetching, boolean moved,
			boolean refuses, @Nullable UUID plan, String location,
			@Nullable Viewstamp retained) implements ProbeResult {
	}

	/**
	 * An authenticated answer from another installation of the application.
	 *
	 * @param name the fully qualified name under which it finds its instances
	 */
	record OtherInstallation(String name) implements ProbeResult {
	}

	/**
	 * An HTTP response below 500 without this library's mark. It comes from a release
	 * without the library, but equally from a proxy or from another path.
	 */
	record Unmarked(int status) implements ProbeResult {
	}

	/**
	 * Silence, a closed port or any other answer. It may hide a group, and blocks a new
	 * one.
	 *
	 * @param problem a description for operators
	 * @param cause what the attempt to connect has shown
	 */
	record Unknown(String problem, Cause cause) implements ProbeResult {

		public Unknown(String problem) {
			this(problem, Cause.OTHER);
		}

		/**
		 * Why an address has not answered.
		 */
		public enum Cause {

			/** It has accepted the connection, but has not answered in time. */
			SLOW,

			/**
			 * It has refused connections at the ports of both the replica and the
			 * application.
			 */
			REFUSED,

			OTHER

		}

	}

}
