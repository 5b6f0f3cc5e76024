package dev.viewstamped.internal.map;

import org.jspecify.annotations.Nullable;

/**
 * Receives the changes that one command makes to the application's maps, as they enter
 * its write set. It may add its own to the command's {@link UnitOfWork#trees() trees}.
 */
@FunctionalInterface
public interface EntryObserver {

	/**
	 * Called for a changed entry.
	 * @param expiry whether the change is the removal of an entry that has expired
	 */
	void onChange(String map, byte[] key, byte @Nullable [] before, byte @Nullable [] after, boolean expiry);

}
