package dev.viewstamped.simulator.autopilot;

import java.util.Objects;

import dev.viewstamped.internal.diagnostics.PolicyConflict;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the instances that start from now on.
 */
final class Template {

	/** The time until an application that hangs is ready. */
	static final long NEVER = Long.MAX_VALUE;

	static final String INSTALLATION = "shop.production";

	/** The place of a second process of a member, which no DNS name lists. */
	static final String LAPTOP = "laptop";

	/** The release, which is also the application level that it supports. */
	int release = 1;

	int members;

	long quotaBytes = Long.MAX_VALUE;

	/** The largest checkpoint that an instance can load. */
	long heapBytes = Long.MAX_VALUE;

	long readyAfterNanos;

	/** The value of {@code vr.group}. */
	String name = "shop";

	String installation = INSTALLATION;

	/**
	 * The value of {@code vr.discovery.min-instances}, or {@code null} if it is unset.
	 */
	@Nullable Integer minInstances;

	OnStateLoss onStateLoss = OnStateLoss.WAIT;

	Bootstrap bootstrap = Bootstrap.AUTO;

	Peers peers = Peers.DISCOVERED;

	private final boolean durable;

	/** Whether the application uses locks and HTTP sessions. */
	boolean usesFeatures;

	/** Whether a proxy answers 403 between this instance and those without one. */
	boolean behindProxy;

	Template(FleetOptions options) {
		this.members = options.members();
		this.minInstances = options.members();
		this.durable = options.durable();
	}

	/**
	 * Use the defaults of discovery.
	 */
	void useDefaults() {
		this.minInstances = null;
		this.onStateLoss = this.durable ? OnStateLoss.WAIT : OnStateLoss.CONTINUE;
	}

	void use(PolicySettings settings) {
		this.peers = settings.peers();
		this.bootstrap = settings.bootstrap();
		this.onStateLoss = settings.onStateLoss();
		this.minInstances = settings.minInstances();
	}

	/**
	 * Return how many instances form a group without waiting for others.
	 */
	int fullCount() {
		return Objects.requireNonNullElse(this.minInstances, this.members);
	}

	/**
	 * Return how few instances can form a group.
	 */
	int minCount() {
		return (this.minInstances == null && !this.durable) ? 1 : fullCount();
	}

	/**
	 * Return the settings, which must be a combination that an application accepts.
	 */
	PolicySettings policy() {
		PolicySettings policy = PolicySettings.resolve(this.peers, this.durable, this.bootstrap, this.onStateLoss,
				this.minInstances, false);
		PolicyConflict.in(policy).ifPresent((conflict) -> {
			throw new IllegalStateException(conflict.reason());
		});
		return policy;
	}

}
