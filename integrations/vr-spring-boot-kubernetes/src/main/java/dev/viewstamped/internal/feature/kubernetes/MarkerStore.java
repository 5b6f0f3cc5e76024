package dev.viewstamped.internal.feature.kubernetes;

import org.jspecify.annotations.Nullable;

/**
 * Holds the bootstrap marker. Each method throws a {@link RuntimeException} if the
 * Kubernetes API does not respond.
 */
public interface MarkerStore {

	/**
	 * Read the marker.
	 * @return the marker, or {@code null} if its ConfigMap does not exist
	 */
	@Nullable Marker readMarker();

	/**
	 * Write the marker, provided that it has not been modified since it was read.
	 * @return {@code false} if the marker was modified concurrently
	 */
	boolean writeMarker(Marker marker);

}
