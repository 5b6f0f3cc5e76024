package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * A new process's request to join a running group as a non-voting standby (§7.5). It is
 * retried until {@link GroupFound} arrives in response.
 *
 * @param client the client ID of the requesting process
 * @param address the address of the process
 * @param processId the unique ID of the process
 * @param replaced the process ID of the last known standby at that address, which this
 * process replaces, or {@link #NO_PROCESS} if there is none. This prevents a delayed
 * request from displacing a process that started later
 * @param newId whether the process needs an ID of its own, even at the address of a
 * member or a standby, whose directory may be elsewhere
 */
public record Join(UUID client, String address, UUID processId, UUID replaced, boolean newId) implements ClientMessage {

	/**
	 * The process ID that represents no process.
	 */
	public static final UUID NO_PROCESS = new UUID(0, 0);

}
