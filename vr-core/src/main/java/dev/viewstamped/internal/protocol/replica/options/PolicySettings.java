package dev.viewstamped.internal.protocol.replica.options;

import java.util.Objects;

import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide whether a group may form, and whether it may continue after it
 * has lost its majority. Defaults are resolved here, for Spring and the simulator alike,
 * so no rule can tell a default from the same value written out.
 *
 * @param peers how the process finds the other replicas
 * @param durable whether the replica keeps its state on disk
 * @param bootstrap the value of {@code vr.bootstrap}
 * @param onStateLoss the value of {@code vr.on-state-loss}
 * @param minInstances the value of {@code vr.discovery.min-instances}, which has no
 * default
 * @param severalGroups whether the state is known to be divided among several groups
 */
public record PolicySettings(Peers peers, boolean durable, Bootstrap bootstrap, OnStateLoss onStateLoss,
		@Nullable Integer minInstances, boolean severalGroups) {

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
				? OnStateLoss.CONTINUE : OnStateLoss.WAIT;
		return new PolicySettings(peers, durable, bootstrap, Objects.requireNonNullElse(onStateLoss, byDefault),
				minInstances, severalGroups);
	}

	public boolean mayBootstrap() {
		return this.bootstrap != Bootstrap.NEVER;
	}

	/**
	 * Return whether a member is its storage directory, wherever that runs. No address
	 * then confers a member ID.
	 */
	public boolean identifiesByDirectory() {
		return this.durable && this.peers.areDiscovered();
	}

	/**
	 * Return whether the operator has confirmed that unrecognized answers to probes come
	 * from a release without this library.
	 */
	public boolean isFirstRollout() {
		return this.bootstrap == Bootstrap.FIRST_ROLLOUT;
	}

	/**
	 * Return whether a group that has lost its majority continues without an operator:
	 * with a survivor's state or, with discovery, even empty.
	 */
	public boolean continues() {
		return this.onStateLoss != OnStateLoss.WAIT;
	}

	/**
	 * Return whether an {@link InstanceInventory} can replace a replica's consent.
	 */
	public boolean acceptsProof() {
		return this.onStateLoss == OnStateLoss.CONTINUE_WITH_PROOF;
	}

	/**
	 * Return whether fewer instances than the voters form a group if there seem to be no
	 * others. That group is provisional: it yields to any older one.
	 */
	public boolean formsSmallGroups() {
		return !this.durable && this.minInstances == null;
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

	/** The values of {@code vr.bootstrap}. */
	public enum Bootstrap {

		AUTO, FIRST_ROLLOUT, NEVER

	}

	/** The values of {@code vr.on-state-loss}. */
	public enum OnStateLoss {

		WAIT, CONTINUE, CONTINUE_WITH_PROOF

	}

}
