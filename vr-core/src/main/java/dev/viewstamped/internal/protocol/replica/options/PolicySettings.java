package dev.viewstamped.internal.protocol.replica.options;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide whether a group may form, and whether it may continue after it
 * has lost its majority. Defaults are resolved here, for Spring and the simulator alike.
 *
 * @param peers how the process finds the other replicas
 * @param durable whether the replica keeps its state on disk
 * @param bootstrap the value of {@code vr.bootstrap}, or what it means if it is unset
 * @param bootstrapDate the value of {@code vr.bootstrap-date}
 * @param onStateLoss the value of {@code vr.on-state-loss}
 * @param minInstances the value of {@code vr.discovery.min-instances}, which has no
 * default
 * @param severalGroups whether the state is known to be divided among several groups
 */
public record PolicySettings(Peers peers, boolean durable, Bootstrap bootstrap, @Nullable LocalDate bootstrapDate,
		OnStateLoss onStateLoss, @Nullable Integer minInstances, boolean severalGroups) {

	private static final ZoneOffset EARLIEST_ZONE = ZoneOffset.ofHours(14);

	private static final ZoneOffset LATEST_ZONE = ZoneOffset.ofHours(-12);

	/** The defaults of a group whose members are configured. */
	public static final PolicySettings LISTED = resolve(Peers.LISTED, false, Bootstrap.AUTO, null, null, false);

	/**
	 * Create settings from the configured values, which may be a combination that
	 * {@code PolicyConflict} forbids.
	 * @param onStateLoss the configured value, or {@code null} for the default
	 */
	public static PolicySettings resolve(Peers peers, boolean durable, Bootstrap bootstrap,
			@Nullable OnStateLoss onStateLoss, @Nullable Integer minInstances, boolean severalGroups) {
		OnStateLoss byDefault = (peers.areDiscovered() && !durable && bootstrap != Bootstrap.NEVER)
				? OnStateLoss.CONTINUE_WITHOUT_LOSS : OnStateLoss.WAIT;
		return new PolicySettings(peers, durable, bootstrap, null, Objects.requireNonNullElse(onStateLoss, byDefault),
				minInstances, severalGroups);
	}

	public PolicySettings withBootstrapDate(@Nullable LocalDate date) {
		return new PolicySettings(this.peers, this.durable, this.bootstrap, date, this.onStateLoss, this.minInstances,
				this.severalGroups);
	}

	/** Return whether a group may form on some day. */
	public boolean mayBootstrap() {
		return this.bootstrap != Bootstrap.NEVER;
	}

	/** Return whether a new group needs the bootstrap date, and that is not today. */
	public boolean awaitsBootstrapDate(long wallClockNanos) {
		return this.bootstrap == Bootstrap.ON_DATE && !isBootstrapDate(wallClockNanos);
	}

	/**
	 * Return whether it is the bootstrap date in any time zone. On that day, the operator
	 * also vouches that unrecognized answers to probes come from a release without this
	 * library.
	 */
	public boolean isBootstrapDate(long wallClockNanos) {
		Instant now = Instant.EPOCH.plusNanos(wallClockNanos);
		return this.bootstrapDate != null && mayBootstrap()
				&& !this.bootstrapDate.isAfter(LocalDate.ofInstant(now, EARLIEST_ZONE))
				&& !this.bootstrapDate.isBefore(LocalDate.ofInstant(now, LATEST_ZONE));
	}

	/** Return how many instances a new group with discovery needs. */
	public int minInstances(AutopilotOptions autopilot) {
		return Objects.requireNonNullElse(this.minInstances, autopilot.voters());
	}

	/**
	 * Return whether a member is its storage directory, wherever that runs. No address
	 * then confers a member ID.
	 */
	public boolean identifiesByDirectory() {
		return this.durable && this.peers.areDiscovered();
	}

	/**
	 * Return whether a group that has lost its majority may continue without an operator:
	 * with a survivor's state or, with discovery, even empty.
	 */
	public boolean continues() {
		return this.onStateLoss != OnStateLoss.WAIT;
	}

	/**
	 * Return whether the operator lets any state continue from a log that may be
	 * incomplete.
	 */
	public boolean acceptsLoss() {
		return this.onStateLoss == OnStateLoss.CONTINUE || acceptsProof();
	}

	/**
	 * Return whether an {@link InstanceInventory} can replace a replica's consent.
	 */
	public boolean acceptsProof() {
		return this.onStateLoss == OnStateLoss.CONTINUE_WITH_PROOF;
	}

	/** How a process finds the other replicas. */
	public enum Peers {

		/** It has none, as in a test, and ignores the settings of discovery. */
		NONE,

		/** From {@code vr.members} or {@code vr.join}. */
		LISTED,

		/** From DNS or a {@code VrDiscovery} bean. */
		DISCOVERED,

		/** From DNS, and from a platform that lists all instances and keeps a marker. */
		PLATFORM;

		public boolean areDiscovered() {
			return this == DISCOVERED || this == PLATFORM;
		}

	}

	/** When a new group may form. */
	public enum Bootstrap {

		AUTO, ON_DATE, NEVER

	}

	/** The values of {@code vr.on-state-loss}. */
	public enum OnStateLoss {

		WAIT, CONTINUE, CONTINUE_WITH_PROOF,

		/**
		 * The default with discovery in memory mode: continue from a log that is provably
		 * complete, or with a state that is expendable.
		 */
		CONTINUE_WITHOUT_LOSS

	}

}
