package dev.viewstamped.internal.handler.execution;

import java.util.List;
import java.util.function.Function;

import dev.viewstamped.internal.protocol.state.Tree;

/**
 * Locates map entries that belong to a partition although their keys do not contain it,
 * such as timers, which are keyed by due time. Each is attached to an entry of a
 * partitioned map, and is locked, copied and removed with that entry.
 */
public interface AttachedEntries {

	List<String> trees();

	/**
	 * Return the keys of the entries that may be attached to an entry of the partitioned
	 * map. May be called on any thread.
	 * @param key the key of the entry in the partitioned tree
	 * @param state returns a tree by its name
	 */
	List<StoredKey> keysOf(byte[] key, Function<String, Tree> state);

	/**
	 * The location of a map entry in the replicated state: its tree and its encoded key.
	 */
	record StoredKey(String tree, byte[] key) {
	}

}
