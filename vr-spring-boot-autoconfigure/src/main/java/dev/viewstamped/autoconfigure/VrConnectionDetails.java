package dev.viewstamped.autoconfigure;

import java.util.List;

import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Details required to connect to a replica group. The member addresses are read on each
 * connection attempt, so they may become known or change after startup.
 */
public interface VrConnectionDetails extends ConnectionDetails {

	/**
	 * Return the addresses of the initial members in member ID order, each as
	 * {@code host:port} or {@code ws[s]://host:port[/path]}. The list must have one entry
	 * per member from the start. Use port 0 for a port that is not yet known.
	 * @return the member addresses
	 */
	List<String> getMembers();

	/**
	 * <b>Experimental.</b> Return the addresses of some members of group 0, for a replica
	 * of any other group. They have the same form as those of {@link #getMembers()}, and
	 * their number must not change.
	 * @return the addresses, or an empty list to use {@code vr.groups.first}
	 */
	default List<String> getFirstGroupMembers() {
		return List.of();
	}

}
