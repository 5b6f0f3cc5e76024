package dev.viewstamped.internal.io.runtime;

import java.util.List;

/**
 * Provides status reports of the controllers that manage the group, such as the
 * Kubernetes reconcilers. Safe for use by any thread.
 */
@FunctionalInterface
public interface GroupControllers {

	/**
	 * The controllers at a recent moment, always the same ones in the same order. Never
	 * blocks.
	 * @return the reports
	 */
	List<ControllerReport> reports();

}
