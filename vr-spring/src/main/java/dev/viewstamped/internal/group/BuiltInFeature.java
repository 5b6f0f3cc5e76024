package dev.viewstamped.internal.group;

import dev.viewstamped.internal.spi.GroupExtension;
import org.jspecify.annotations.Nullable;

/**
 * Variant of {@link GroupExtension.Factory} for a feature of the engine, which may use
 * every part of the group.
 */
@FunctionalInterface
public interface BuiltInFeature {

	/**
	 * Create the feature's extension.
	 * @param group the group, which already has the extensions that were added before
	 * this one
	 * @return the extension, or {@code null} if this process has no use for it
	 */
	@Nullable GroupExtension create(ReplicaGroup group);

}
