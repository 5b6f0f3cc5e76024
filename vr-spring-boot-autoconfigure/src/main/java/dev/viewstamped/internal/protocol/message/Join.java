package dev.viewstamped.internal.protocol.message;

import java.util.UUID;

/**
 * A new process's request to join a running group as a non-voting standby (§7.5).
 * Repeated until it is answered with {@link GroupFound}.
 *
 * @param client identity of the asking process as a client
 * @param address where the process is reached
 * @param boot identity of the process
 * @param replaced identity of the process whose place it takes, which was a standby at
 * that address, as far as it knows; {@link #NOBODY} if there is none. So a request that
 * comes late does not take the place of a process that has started since
 */
public record Join(UUID client, String address, UUID boot, UUID replaced) implements ClientMessage {

	/**
	 * Stands for no process.
	 */
	public static final UUID NOBODY = new UUID(0, 0);

}
