package dev.viewstamped.embedded;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReentrantLock;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.spring.actuate.ManagementPorts;

import org.springframework.core.env.Environment;

/**
 * Connection details of a group whose replicas run in one JVM, shared by their
 * application contexts. A member's port becomes known once its web server has started.
 */
final class EmbeddedGroup implements VrConnectionDetails, ManagementPorts {

	private final String host;

	private final AtomicIntegerArray ports;

	private final Map<Integer, Integer> managementPorts = new ConcurrentHashMap<>();

	private final Map<Integer, String> directories = new ConcurrentHashMap<>();

	private final ReentrantLock preparationLock = new ReentrantLock();

	/**
	 * Create a group on a single host.
	 * @param ports the ports in member ID order, with 0 for an ephemeral port
	 */
	EmbeddedGroup(String host, int... ports) {
		this.host = host;
		this.ports = new AtomicIntegerArray(ports);
	}

	@Override
	public List<String> getMembers() {
		List<String> members = new ArrayList<>(size());
		for (int memberId = 0; memberId < size(); memberId++) {
			members.add(this.host + ":" + port(memberId));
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

	int size() {
		return this.ports.length();
	}

	/**
	 * Return the base URL of a member's application, including the context path and
	 * without a trailing slash.
	 */
	String baseUrl(int memberId, Environment environment) {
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

	void setPort(int memberId, int port) {
		this.ports.set(memberId, port);
	}

	@Override
	public int managementPort(int memberId) {
		return this.managementPorts.getOrDefault(memberId, 0);
	}

	void setManagementPort(int memberId, int port) {
		this.managementPorts.put(memberId, port);
	}

	/**
	 * Return a member's storage directory. A member that restarts keeps its first one,
	 * even if the configured directory depends on a port that was not known then.
	 */
	String directory(int memberId, String configured) {
		return this.directories.computeIfAbsent(memberId, (id) -> Path.of(configured, "member-" + id).toString());
	}

}
