package dev.viewstamped.internal.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.actuate.ManagementPorts;
import dev.viewstamped.internal.boot.config.SecretCheck;
import dev.viewstamped.internal.runtime.HeapBudget;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * A group whose replicas run in one JVM, as their application contexts share it.
 */
public final class EmbeddedGroup implements VrConnectionDetails, ManagementPorts, SecretCheck.OwnSecret {

	private final int number;

	/** Group 0, or {@code null} if this is that group. */
	private final @Nullable EmbeddedGroup first;

	private final int plannedGroups;

	private final String host;

	private final MemberPorts ports;

	private final MemberDirectories directories;

	private final ReentrantLock preparationLock;

	private final String secret;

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
		this.ports = new MemberPorts(ports);
		this.directories = new MemberDirectories(number);
		this.preparationLock = (first != null) ? first.preparationLock : new ReentrantLock();
		this.secret = (first != null) ? first.secret : UUID.randomUUID().toString();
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

	@Override
	public String secret() {
		return this.secret;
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
			members.add(this.host + ":" + this.ports.replicaPort(memberId));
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
		return this.ports.size();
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
		return (secure ? "https" : "http") + "://" + this.host + ":" + this.ports.webPort(memberId)
				+ environment.getProperty("server.servlet.context-path", "");
	}

	public MemberPorts ports() {
		return this.ports;
	}

	@Override
	public int managementPort(int memberId) {
		return this.ports.managementPort(memberId);
	}

	MemberDirectories directories() {
		return this.directories;
	}

}
