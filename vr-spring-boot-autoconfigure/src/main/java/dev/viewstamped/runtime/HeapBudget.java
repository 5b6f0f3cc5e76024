package dev.viewstamped.runtime;

/**
 * The part of the JVM's heap from which one replica derives its state quota and the
 * bounds of its log.
 *
 * @param bytes the size of that part
 */
public record HeapBudget(long bytes) {

	/**
	 * Divide the maximum heap evenly.
	 * @param replicas the number of replicas in this JVM
	 * @return the budget of each
	 */
	public static HeapBudget sharedBy(int replicas) {
		return new HeapBudget(Runtime.getRuntime().maxMemory() / replicas);
	}

}
