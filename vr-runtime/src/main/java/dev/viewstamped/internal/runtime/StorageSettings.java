package dev.viewstamped.internal.runtime;

import java.util.function.Supplier;

import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.StorageDirectory;

/**
 * Settings of a replica's durable storage.
 *
 * @param groupName the name of the group
 * @param directory the supplier that opens the directory and locks it for this process
 * @param options the size limits
 */
public record StorageSettings(String groupName, Supplier<StorageDirectory> directory, DurableOptions options) {

}
