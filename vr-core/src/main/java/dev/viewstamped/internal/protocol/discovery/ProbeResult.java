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
	 * @param refuses whether it refuses to form a new group
	 * @param plan a digest of the addresses that it has discovered and the founders that
	 * it has chosen, on which all instances must agree, or {@code null} if it is not
	 * ready to form a group
	 * @param location its failure domains, or an empty string
	 * @param retained the log position of the state that it has kept from an earlier
	 * incarnation, or {@code null} if there is none
	 */
	record NoGroup(String address, UUID processId, boolean hasMemberId, boolean fetching, boolean refuses,
			@Nullable UUID plan, String location, @Nullable Viewstamp retained) implements ProbeResult {
	}

	/**
	 * An authenticated answer from another installation of the application.
	 *
	 * @param name the fully qualified name under which it finds its instances
	 */
	record OtherInstallation(String name) implements ProbeResult {
	}

	/**
	 * An HTTP response with a status below 500 that this library did not produce. It may
	 * come from a release without the library, from a proxy, or from another path.
	 */
	record Unmarked(int status) implements ProbeResult {
	}

	/**
	 * No usable answer, such as a timeout or a closed port. The address may belong to a
	 * group, so it prevents a new group from forming.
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

			/** The address accepted the connection, but did not answer in time. */
			SLOW,

			/**
			 * The address refused connections at both the replica's and the application's
			 * port.
			 */
			REFUSED,

			/**
			 * This library runs there, but is reading its directory or resolving its
			 * name.
			 */
			STARTING,

			OTHER

		}

	}

}
