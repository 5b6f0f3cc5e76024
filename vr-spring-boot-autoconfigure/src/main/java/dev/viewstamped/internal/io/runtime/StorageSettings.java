package dev.viewstamped.internal.io.runtime;

import java.util.function.Supplier;

import dev.viewstamped.internal.io.storage.DurableOptions;
import dev.viewstamped.internal.io.storage.StorageDirectory;

/**
 * Settings of a replica's durable storage: group name, directory and size limits.
 *
 * @param groupName name of the group
 * @param directory opens the directory and locks it for this process
 * @param options sizes
 */
public record StorageSettings(String groupName, Supplier<StorageDirectory> directory, DurableOptions options) {

}
