package dev.viewstamped.internal.storage;

/**
 * Listener for durable writes and storage failures. Called on whichever thread performs
 * the I/O.
 */
public interface StorageListener {

	/**
	 * Called when submitted writes have become durable.
	 * @param sequence a number that is at least as high as every number that
	 * {@link DurableStorage#flush()} returned for these writes
	 */
	void stored(long sequence);

	/**
	 * Called when the disk has failed. No further writes are performed.
	 * @param message the failure, and the action that the operator can take
	 */
	void onFailure(String message);

	/**
	 * Called with information for the operator that requires no action from the replica.
	 */
	void onNotice(String message);

}
