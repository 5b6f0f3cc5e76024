package dev.viewstamped.internal.embedded;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReentrantLock;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.actuate.ManagementPorts;
import dev.viewstamped.internal.runtime.HeapBudget;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * Connection details of a group whose replicas run in one JVM, shared by their
 * application contexts. A member's port becomes known once its web server has started.
 */
public final class EmbeddedGroup implements VrConnectionDetails, ManagementPorts {

	private final int number;

	/** Group 0, or {@code null} if this is that group. */
	private final @Nullable EmbeddedGroup first;

	private final int plannedGroups;

	private final String host;

	private final AtomicIntegerArray ports;

	/** The replicas' own ports, if they do not share those of their web servers. */
	private final Map<Integer, Integer> ownPorts = new ConcurrentHashMap<>();

	private volatile boolean usesOwnPorts;

	private final Map<Integer, Integer> managementPorts = new ConcurrentHashMap<>();

	private final Map<Integer, String> directories = new ConcurrentHashMap<>();

	private final ReentrantLock preparationLock;

	/**
	 * Create group 0 on a single host.
	 * @param plannedGroups the number of groups that will share the heap
	 * @param ports the ports in member ID order, with 0 for an ephemeral port
	 */
	public EmbeddedGroup(String host, int plannedGroups, int[] ports) {
		this(0, null, plannedGroups, host, ports);
	}

	private EmbeddedGroup(int number, @Nullable EmbeddedGroup first, int plannedGroups, String host, int[] ports) {
		this.number = number;
		this.first = first;
		this.plannedGroups = plannedGroups;
		this.host = host;
		this.ports = new AtomicIntegerArray(ports);
		this.preparationLock = (first != null) ? first.preparationLock : new ReentrantLock();
	}

	/**
	 * Create another group of the same application. Call this on group 0.
	 */
	public EmbeddedGroup furtherGroup(int groupNumber, int[] groupPorts) {
		return new EmbeddedGroup(groupNumber, this, Math.max(this.plannedGroups, groupNumber + 1), this.host,
				groupPorts);
	}

	public int number() {
		return this.number;
	}

	HeapBudget heapBudget() {
		return HeapBudget.sharedBy(this.plannedGroups * size());
	}

	@Override
	public List<String> getFirstGroupMembers() {
		return (this.first != null) ? this.first.getMembers() : List.of();
	}

	@Override
	public List<String> getMembers() {
		List<String> members = new ArrayList<>(size());
		for (int memberId = 0; memberId < size(); memberId++) {
			members.add(this.host + ":" + (this.usesOwnPorts ? ownPort(memberId) : port(memberId)));
		}
		return members;
	}

	/**
	 * Return the lock that a member holds while it prepares its environment and logging
	 * system.
	 */
	ReentrantLock preparationLock() {
		return this.preparationLock;
	}

	public int size() {
		return this.ports.length();
	}

	/**
	 * Return the base URL of a member's application, including the context path and
	 * without a trailing slash.
	 */
	public String baseUrl(int memberId, Environment environment) {
		boolean secure = environment.getProperty("server.ssl.enabled", Boolean.class, true)
				&& (environment.containsProperty("server.ssl.bundle")
						|| environment.containsProperty("server.ssl.key-store")
						|| environment.containsProperty("server.ssl.certificate"));
		return (secure ? "https" : "http") + "://" + this.host + ":" + port(memberId)
				+ environment.getProperty("server.servlet.context-path", "");
	}

	int port(int memberId) {
		return this.ports.get(memberId);
	}

	public void setPort(int memberId, int port) {
		this.ports.set(memberId, port);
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

	@Override
	public int managementPort(int memberId) {
		return this.managementPorts.getOrDefault(memberId, 0);
	}

	void setManagementPort(int memberId, int port) {
		this.managementPorts.put(memberId, port);
	}

	/**
	 * Return a member's storage directory. The first result is remembered, so that a
	 * restarted member finds its data even if the configured path resolves differently.
	 */
	String directory(int memberId, String configured) {
		return this.directories.computeIfAbsent(memberId, (id) -> subdirectory(id, configured));
	}

	String subdirectory(int memberId, String parent) {
		String prefix = (this.number > 0) ? "group-" + this.number + "-member-" : "member-";
		return Path.of(parent, prefix + memberId).toString();
	}

}
