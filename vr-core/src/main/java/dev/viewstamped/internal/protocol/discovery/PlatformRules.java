package dev.viewstamped.internal.protocol.discovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory.ListedReplica;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a platform, such as Kubernetes, that lists all instances and records in a
 * marker that a group was formed. DNS may omit instances, so no group forms on its answer
 * alone.
 */
public final class PlatformRules {

	private static final ProbeResult OUT_OF_REACH = new ProbeResult.Unknown(
			"may hold the group that the marker records, with another context path, vr.transport.path or TLS setting. If it runs a release without this library, set the marker's state to NEW");

	private PlatformRules() {
	}

	/**
	 * Return whether a process without state must complete a round with the platform's
	 * list of instances. That list cannot stand in for a failed lookup, because only the
	 * resolved name tells this installation from another that has taken over a listed
	 * address.
	 */
	public static boolean needsInstances(Round round) {
		return round.lookupProblem() == null && !round.ownAddress().isEmpty() && round.runningGroups().isEmpty();
	}

	/**
	 * Replace the answer of a round with the platform's list.
	 * @param further the results for those instances that the round has not probed
	 * @param recordsGroup whether the marker records an earlier group
	 */
	public static Round withInstances(Round round, List<String> instances, Map<String, ProbeResult> further,
			boolean recordsGroup) {
		Map<String, ProbeResult> results = new HashMap<>(further);
		results.putAll(round.results());
		if (recordsGroup) {
			// An instance that seems not to run this library may host that group on
			// another path, even on the bootstrap date
			results.replaceAll((_, result) -> (result instanceof ProbeResult.Unmarked) ? OUT_OF_REACH : result);
		}
		return new Round(round.startedNanos(), instances, null, round.ownAddress(), results);
	}

	/**
	 * Return whether the answer of a round is the platform's list, that list lacks an
	 * address, and the settings accept that as proof.
	 */
	static boolean provesGone(Observations seen, String address) {
		return seen.settings().acceptsProof() && seen.local().group() == null && needsInstances(seen.round())
				&& seen.round().hasDropped(address);
	}

	/**
	 * Treat a platform that does not answer like a failed lookup.
	 */
	public static Round withProblem(Round round, String problem) {
		return new Round(round.startedNanos(), List.of(), problem, round.ownAddress(), round.results());
	}

	/**
	 * Return the inventory that follows from probing all instances that the platform
	 * lists.
	 */
	public static Set<InstanceInventory.Instance> inventory(Map<String, ProbeResult> results) {
		Set<InstanceInventory.Instance> instances = new HashSet<>();
		results.forEach((address,
				result) -> instances.add(new InstanceInventory.Instance(address,
						(result instanceof ProbeResult.NoGroup it && !it.hasMemberId()) ? it.processId() : null,
						replicaOf(result))));
		return instances;
	}

	private static @Nullable ListedReplica replicaOf(ProbeResult result) {
		return (result instanceof ProbeResult.InGroup it)
				? new ListedReplica(it.group().id(), it.memberId(), it.group().stopped()) : null;
	}

}
