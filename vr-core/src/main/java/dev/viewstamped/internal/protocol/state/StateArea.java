package dev.viewstamped.internal.protocol.state;

/**
 * A part of the replicated state that the quota accounts for separately.
 *
 * @param index the position of the area in its {@link StateLayout}
 * @param label the name for messages, meters and properties
 * @param percent the share of the quota that the area may use
 * @param reserve when the area may grow although the quota is full
 * @param auxiliary whether the area is exempt in a command that changes an area with its
 * {@linkplain Reserve#ALWAYS own reserve}, because that already bounds its growth
 * @param consequence what happens once the share is full, as a clause
 * @param remedy what an operator can do about a full share, as the start of a sentence
 * @param leavesRoom whether the area stops growing one reserve below the quota, or half
 * of one if it may use the reserve, so that the application can still write
 */
public record StateArea(int index, String label, int percent, Reserve reserve, boolean auxiliary, String consequence,
		String remedy, boolean leavesRoom) {

	public StateArea(int index, String label, int percent, Reserve reserve, boolean auxiliary, String consequence,
			String remedy) {
		this(index, label, percent, reserve, auxiliary, consequence, remedy, false);
	}

	/** The usual consequence of a full share. */
	public static final String REJECTED = "commands that add to this share are rejected";

	/**
	 * When an area that is smaller than the reserve may grow, even if the rest of the
	 * state has filled the quota.
	 */
	public enum Reserve {

		NEVER, ON_REMOVAL, ALWAYS

	}

}
