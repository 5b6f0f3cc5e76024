package dev.viewstamped.internal.embedded;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The ports of the members of an {@link EmbeddedGroup}. An ephemeral port is 0 until its
 * server has started.
 */
public final class MemberPorts {

	private final AtomicIntegerArray webPorts;

	/** The replicas' own ports, if they do not share those of their web servers. */
	private final Map<Integer, Integer> ownPorts = new ConcurrentHashMap<>();

	private volatile boolean usesOwnPorts;

	private final Map<Integer, Integer> managementPorts = new ConcurrentHashMap<>();

	MemberPorts(int[] webPorts) {
		this.webPorts = new AtomicIntegerArray(webPorts);
	}

	int size() {
		return this.webPorts.length();
	}

	/**
	 * Return the port at which the other replicas reach a member.
	 */
	int replicaPort(int memberId) {
		return this.usesOwnPorts ? ownPort(memberId) : webPort(memberId);
	}

	int webPort(int memberId) {
		return this.webPorts.get(memberId);
	}

	public void setWebPort(int memberId, int port) {
		this.webPorts.set(memberId, port);
		if (port == 0) {
			this.ownPorts.remove(memberId);
		}
	}

	/**
	 * Make the members' addresses use dedicated ports instead of the web server ports.
	 * @return the port of a member, which is 0 until it has started for the first time
	 */
	int useOwnPorts(int memberId) {
		this.usesOwnPorts = true;
		return ownPort(memberId);
	}

	private int ownPort(int memberId) {
		return this.ownPorts.getOrDefault(memberId, 0);
	}

	void setOwnPort(int memberId, int port) {
		this.ownPorts.put(memberId, port);
	}

	int managementPort(int memberId) {
		return this.managementPorts.getOrDefault(memberId, 0);
	}

	void setManagementPort(int memberId, int port) {
		this.managementPorts.put(memberId, port);
	}

}
