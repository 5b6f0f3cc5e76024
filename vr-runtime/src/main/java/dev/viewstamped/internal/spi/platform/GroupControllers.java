package dev.viewstamped.internal.spi.platform;

import java.util.List;

/**
 * Provides status reports for the controllers that manage the group, such as the
 * Kubernetes reconcilers. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface GroupControllers {

	/**
	 * Return a recent report for each controller, always for the same controllers in the
	 * same order. Never blocks.
	 */
	List<ControllerReport> reports();

}
