package dev.viewstamped.internal.handler.execution;

/**
 * The address of an entry in the replicated state.
 *
 * @param tree the name of the tree
 * @param key the encoded key
 */
public record StoredKey(String tree, byte[] key) {
}
