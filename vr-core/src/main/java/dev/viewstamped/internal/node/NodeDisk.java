package dev.viewstamped.internal.node;

import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Port to a process's storage directory, and to the threads that write to it.
 */
public interface NodeDisk {

	/**
	 * Return the directory, which is locked for this process, or {@code null} in memory
	 * mode.
	 */
	@Nullable StorageDirectory directory();

	/**
	 * Open the storage of an incarnation without reading it. No other storage may be
	 * open.
	 * @param replacing whether the incarnation's first state is to replace that of any
	 * owner
	 * @throws StorageException if the directory belongs to another replica
	 */
	Storage open(StorageIdentity identity, boolean replacing);

	/**
	 * Close the open storage after its current write, and drop its pending notifications.
	 */
	void close();

	/** Called after the state in the directory has been discarded. */
	default void onDiscarded() {
	}

	/** Called after the state has been moved into a subdirectory. */
	default void onSetAside(String path) {
	}

}
