package dev.viewstamped.simulator.autopilot.fleet;

import java.time.LocalDate;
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
public final class Template {

	/** The time until an application that hangs is ready. */
	public static final long NEVER = Long.MAX_VALUE;

	public static final String INSTALLATION = "shop.production";

	/** The place of a second process of a member, which no DNS name lists. */
	static final String LAPTOP = "laptop";

	/** The release, which is also the application level that it supports. */
	public int release = 1;

	public int members;

	public long quotaBytes = Long.MAX_VALUE;

	/** The largest checkpoint that an instance can load. */
	public long heapBytes = Long.MAX_VALUE;

	public long readyAfterNanos;

	/** The value of {@code vr.group}. */
	public String name = "shop";

	String installation = INSTALLATION;

	/**
	 * The value of {@code vr.discovery.min-instances}, or {@code null} if it is unset.
	 */
	public @Nullable Integer minInstances;

	public OnStateLoss onStateLoss = OnStateLoss.WAIT;

	public Bootstrap bootstrap = Bootstrap.AUTO;

	public @Nullable LocalDate bootstrapDate;

	/** Why an empty directory would not last, or {@code null} if it is on a volume. */
	public @Nullable String missingVolume;

	public Peers peers = Peers.DISCOVERED;

	private final boolean durable;

	/** Whether the application uses locks and HTTP sessions. */
	public boolean usesFeatures;

	/**
	 * Whether the application counts as having no map, so that its state is expendable.
	 */
	public boolean expendable;

	/** Whether a proxy answers 403 between this instance and those without one. */
	public boolean behindProxy;

	Template(FleetOptions options) {
		this.members = options.members();
		this.minInstances = options.members();
		this.durable = options.durable();
	}

	/**
	 * Use the defaults of discovery.
	 */
	public void useDefaults() {
		this.minInstances = null;
		this.onStateLoss = this.durable ? OnStateLoss.WAIT : OnStateLoss.CONTINUE_WITHOUT_LOSS;
	}

	public void use(PolicySettings settings) {
		this.peers = settings.peers();
		this.bootstrap = settings.bootstrap();
		this.bootstrapDate = settings.bootstrapDate();
		this.onStateLoss = settings.onStateLoss();
		this.minInstances = settings.minInstances();
	}

	/**
	 * Return how many instances a new group needs.
	 */
	public int fullCount() {
		return Objects.requireNonNullElse(this.minInstances, this.members);
	}

	/**
	 * Return the settings, which must be a combination that an application accepts.
	 */
	PolicySettings policy() {
		PolicySettings policy = PolicySettings
			.resolve(this.peers, this.durable, this.bootstrap, this.onStateLoss, this.minInstances, false)
			.withBootstrapDate(this.bootstrapDate);
		PolicyConflict.in(policy).ifPresent((conflict) -> {
			throw new IllegalStateException(conflict.reason());
		});
		return policy;
	}

}
