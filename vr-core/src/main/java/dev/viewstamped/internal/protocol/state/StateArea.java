package dev.viewstamped.internal.protocol.state;

/**
 * A part of the replicated state that the quota accounts for separately, such as the
 * outbox, the timers or the HTTP sessions.
 *
 * @param index the position of the area in its {@link StateLayout}
 * @param label the name for messages, meters and properties
 * @param percent the share of the quota that the area may use
 * @param reserve when the area may grow although the quota is full
 * @param auxiliary whether additions to this area skip the quota check if the command
 * also changes an area with {@link Reserve#ALWAYS}. For example, the expiry timer of an
 * HTTP session is not checked, because the sessions are already limited
 * @param consequence the text that tells operators what happens once the area is full
 * @param remedy the text that tells operators what to do about a full area
 * @param leavesRoom whether the area stops growing before the quota is full, so that the
 * application can still write
 */
public record StateArea(int index, String label, int percent, Reserve reserve, boolean auxiliary, String consequence,
		String remedy, boolean leavesRoom) {

	public StateArea(int index, String label, int percent, Reserve reserve, boolean auxiliary, String consequence,
			String remedy) {
		this(index, label, percent, reserve, auxiliary, consequence, remedy, false);
	}

	/** The default text that tells operators what happens when an area is full. */
	public static final String REJECTED = "commands that add to this share are rejected";

	/**
	 * Specifies when an area may still grow after the rest of the state has filled the
	 * quota. It can then grow up to a small allowance, called the reserve.
	 */
	public enum Reserve {

		NEVER, ON_REMOVAL, ALWAYS

	}

}
