package dev.viewstamped.simulator.autopilot;

import org.jspecify.annotations.Nullable;

/**
 * The settings of the instances that start from now on.
 */
final class Template {

	/** The time until an application that hangs is ready. */
	static final long NEVER = Long.MAX_VALUE;

	static final String INSTALLATION = "shop.production";

	/** The release, which is also the application level that it supports. */
	int release = 1;

	int members;

	long quotaBytes = Long.MAX_VALUE;

	long readyAfterNanos;

	String installation = INSTALLATION;

	/** Whether {@code vr.discovery.min-instances} is left unset. */
	boolean formsSmallGroups;

	boolean continuesOnStateLoss;

	boolean firstRollout;

	/** The arbiter of the instances, if they have one. */
	@Nullable SimulatedArbiter arbiter;

	/** Whether the application uses locks and HTTP sessions. */
	boolean usesFeatures;

	/** Whether a proxy answers 403 between this instance and those without one. */
	boolean behindProxy;

	Template(int members) {
		this.members = members;
	}

	/**
	 * Use the defaults of discovery in memory mode.
	 */
	void useDefaults() {
		this.formsSmallGroups = true;
		this.continuesOnStateLoss = true;
	}

	boolean hasDefaults() {
		return this.formsSmallGroups && this.continuesOnStateLoss;
	}

}
