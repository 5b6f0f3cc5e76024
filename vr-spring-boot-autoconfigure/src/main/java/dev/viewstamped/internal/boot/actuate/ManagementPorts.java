package dev.viewstamped.internal.boot.actuate;

/**
 * Implemented by connection details that know each member's management port, because all
 * members run in this JVM.
 */
public interface ManagementPorts {

	/**
	 * Return the port of a member's separate management server.
	 * @return the port, or 0 if it is unknown
	 */
	int managementPort(int memberId);

}
