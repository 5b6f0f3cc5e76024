package dev.viewstamped.internal.handler.execution;

import java.util.List;
import java.util.function.Function;

import dev.viewstamped.internal.protocol.state.Tree;

/**
 * Locates auxiliary entries whose keys do not contain their partition. Each is attached
 * to an entry of a partitioned tree, and is locked, copied and removed with that entry.
 */
public interface AttachedEntries {

	/**
	 * Return the names of the trees that hold the attached entries.
	 */
	List<String> trees();

	/**
	 * Return the possible keys of an entry's attachments. May be called on any thread.
	 * @param key the key of the entry in the partitioned tree
	 * @param state returns a tree by its name
	 */
	List<StoredKey> keysOf(byte[] key, Function<String, Tree> state);

	/**
	 * The address of an entry in the replicated state.
	 *
	 * @param tree the name of the tree
	 * @param key the encoded key
	 */
	record StoredKey(String tree, byte[] key) {
	}

}
