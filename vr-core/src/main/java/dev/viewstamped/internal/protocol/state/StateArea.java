package dev.viewstamped.internal.protocol.state;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * The parts of the replicated state that the quota accounts for separately. The name of a
 * map determines its area, so a replica can account for maps that its release does not
 * declare.
 */
public enum StateArea {

	/** The maps and values of the application. */
	APPLICATION,

	/** HTTP sessions. */
	SESSIONS,

	/** Events that are waiting for a listener that runs on one instance. */
	OUTBOX,

	/** Scheduled commands. */
	TIMERS,

	/** Locks and their leases. */
	LOCKS;

	/** The name of the value that holds the last fencing token. */
	public static final String FENCING_TOKEN = "vr.lock.token";

	/**
	 * Return the name for messages, meters and properties.
	 * @return the name in lower case
	 */
	public String label() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return whether a map holds lock requests or leases.
	 */
	static boolean isLockTable(String map) {
		return of(map) == LOCKS && !map.equals(FENCING_TOKEN);
	}

	/**
	 * Return the area of a map.
	 * @return the area, or {@code null} for the events of the latest command, which the
	 * next publishing command replaces
	 */
	static @Nullable StateArea of(String map) {
		if (!map.startsWith("vr.")) {
			return APPLICATION;
		}
		if (map.equals("vr.sessions") || map.startsWith("vr.session.")) {
			return SESSIONS;
		}
		if (map.equals("vr.locks") || map.startsWith("vr.lock.")) {
			return LOCKS;
		}
		return switch (map) {
			case "vr.events" -> null;
			case "vr.outbox", "vr.outbox.parked" -> OUTBOX;
			case "vr.timers", "vr.timer.failures", "vr.timer.parked", "vr.timer.owners" -> TIMERS;
			default -> APPLICATION;
		};
	}

}
