package dev.viewstamped.internal.runtime;

import java.util.function.Supplier;

import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.StorageDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a replica's durable storage.
 *
 * @param groupName the name of the group
 * @param directory the supplier that opens the directory and locks it for this process
 * @param options the size limits
 * @param ephemeralWarning says why the opened directory will not last, if it will not
 */
public record StorageSettings(String groupName, Supplier<StorageDirectory> directory, DurableOptions options,
		Supplier<@Nullable String> ephemeralWarning) {

}
