package dev.viewstamped.internal.protocol.model;

/**
 * The replica whose quota is the smallest, and therefore that of the group.
 *
 * @param memberId the ID of the member or standby
 * @param reason what determines its quota
 */
public record QuotaSource(int memberId, Reason reason) {

	/**
	 * What determines the quota of a replica.
	 */
	public enum Reason {

		/** The quota is the default for the heap. */
		HEAP,

		/** The default is halved, because no directory is suitable for old pages. */
		TEMPORARY_DIRECTORY,

		/** The quota is lowered to what the storage volume can hold. */
		VOLUME,

		/** The quota is configured. */
		SETTING

	}

}
