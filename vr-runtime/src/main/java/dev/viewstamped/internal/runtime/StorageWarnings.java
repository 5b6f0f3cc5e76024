package dev.viewstamped.internal.runtime;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What an operator should know about a storage directory, although it does not stop the
 * replica.
 *
 * @param ephemeral why the directory will not outlast the container or the machine, if so
 * @param smallVolume why the volume is too small for the quota, if so
 * @param setAside the paths of the data that was set aside, oldest first
 */
public record StorageWarnings(@Nullable String ephemeral, @Nullable String smallVolume, List<String> setAside) {

	static final StorageWarnings NONE = new StorageWarnings(null, null, List.of());

	StorageWarnings withSetAside(List<String> paths) {
		return new StorageWarnings(this.ephemeral, this.smallVolume, paths);
	}

}
