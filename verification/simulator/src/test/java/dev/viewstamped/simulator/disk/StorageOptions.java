package dev.viewstamped.simulator.disk;

/**
 * The fault settings of a simulated disk.
 *
 * @param syncErrorProbability the probability that a sync fails
 * @param corruptionProbability the probability that a synced sector is corrupt after a
 * crash
 * @param capacityBytes the maximum total size of all files
 */
public record StorageOptions(double syncErrorProbability, double corruptionProbability, long capacityBytes) {

	/**
	 * Return options for a disk whose only fault is to lose unsynced writes in a crash.
	 */
	public static StorageOptions reliable() {
		return new StorageOptions(0, 0, 1L << 40);
	}

}
