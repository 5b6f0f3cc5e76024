package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.disk.DiskModel;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Computes from the logs and disks of all replicas whether the committed entries can
 * still be obtained. A member with state supplies everything up to the end of its log. A
 * witness that keeps only the log continues from there, if its base is not later. This
 * class shares no code with the replicas, and ignores what they say about each other.
 * <p>
 * An epoch is <em>settled</em> once a replication quorum of its members with state has
 * its start, or a replaced member has retired. Until then, the group also relies on the
 * members of the epochs before it.
 */
public final class EntrySupply {

	private final Cluster cluster;

	private UUID groupId = Header.NO_GROUP;

	private long settledEpoch;

	/** The last committed entry that any process of each member has held. */
	private final Map<Integer, Long> everHeld = new HashMap<>();

	private long everStableOpNumber;

	/** The last entry that a witness has dropped only because it was at its bound. */
	private long overflowedOpNumber;

	EntrySupply(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Follow the group after a replica has taken a step.
	 */
	void observe(ReplicaReport report) {
		if (report.status() == Status.NORMAL && !report.groupId().equals(this.groupId)) {
			this.groupId = report.groupId();
			this.settledEpoch = 0;
			this.everStableOpNumber = 0;
			this.everHeld.clear();
			this.overflowedOpNumber = 0;
		}
		if (report.status() == Status.RETIRED) {
			this.settledEpoch = Math.max(this.settledEpoch, report.configuration().epoch());
		}
		this.everStableOpNumber = Math.max(this.everStableOpNumber, commits().canon(this.groupId).originOpNumber());
		this.everHeld.merge(report.memberId(), presentNumber(report.memberId()), Math::max);
		for (Configuration configuration : configurationsFrom(this.settledEpoch)) {
			this.everStableOpNumber = Math.max(this.everStableOpNumber,
					heldByQuorum(configuration, (memberId) -> this.everHeld.getOrDefault(memberId, 0L)));
			Long start = epochs().start(configuration.epoch());
			if (start != null && heldByQuorum(configuration, this::presentNumber) >= start) {
				this.settledEpoch = configuration.epoch();
			}
		}
	}

	/**
	 * Return the last op-number that has been stable in any epoch.
	 */
	long everStableOpNumber() {
		return this.everStableOpNumber;
	}

	/**
	 * Check that the loss of any members short of a replication quorum, among them those
	 * that are without state, would leave every committed entry obtainable.
	 */
	void checkObtainable() {
		List<Configuration> relied = configurationsFrom(this.settledEpoch);
		List<SimulatedReplica> replicas = membersOf(relied);
		if (replicas.stream().allMatch(SimulatedReplica::keepsState)
				|| heldByQuorum(relied.get(relied.size() - 1), this::presentNumber) < this.overflowedOpNumber) {
			return;
		}
		List<Holding> survivors = holdings(replicas);
		if (isTolerated(survivors, relied)) {
			checkLosses(survivors, 0, relied);
		}
	}

	// Check these survivors, and all that remain if more of them are lost
	private void checkLosses(List<Holding> survivors, int first, List<Configuration> relied) {
		InvariantViolation.check(suffice(survivors), "S28-OBTAINABLE",
				"op %d is committed, but the group could be left with only %s", committed(), survivors);
		for (int i = first; i < survivors.size(); i++) {
			Holding lost = survivors.remove(i);
			if (isTolerated(survivors, relied)) {
				checkLosses(survivors, i, relied);
			}
			survivors.add(i, lost);
		}
	}

	private static boolean isTolerated(List<Holding> survivors, List<Configuration> relied) {
		for (Configuration configuration : relied) {
			int lost = configuration.size();
			for (Holding survivor : survivors) {
				lost -= configuration.contains(survivor.memberId()) ? 1 : 0;
			}
			if (lost >= ExpectedQuorums.of(configuration).replication()) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Record that a witness has dropped entries because it was at its bound.
	 */
	void overflowed(long baseOpNumber) {
		this.overflowedOpNumber = Math.max(this.overflowedOpNumber, baseOpNumber);
	}

	/**
	 * Return whether the given replicas can do without the others. Those that have lost
	 * their state do not count, and neither do those that the members no longer know.
	 */
	public boolean isObtainableFrom(Predicate<SimulatedReplica> available) {
		List<SimulatedReplica> replicas = membersOf(
				configurationsFrom(Math.max(this.settledEpoch, epochs().latest() - 1)));
		return replicas.stream().allMatch(SimulatedReplica::keepsState)
				|| suffice(holdings(replicas.stream().filter(available).toList()));
	}

	/**
	 * Return the last op-number that a replication quorum of members with state holds.
	 */
	private long heldByQuorum(Configuration configuration, IntToLongFunction holdings) {
		long[] held = membersOf(List.of(configuration)).stream()
			.filter(SimulatedReplica::keepsState)
			.mapToLong((member) -> holdings.applyAsLong(member.memberId()))
			.sorted()
			.toArray();
		int quorum = ExpectedQuorums.of(configuration).replication();
		return (held.length >= quorum) ? held[held.length - quorum] : 0;
	}

	private boolean suffice(List<Holding> holdings) {
		long reached = 0;
		long before = -1;
		while (reached > before) {
			before = reached;
			for (Holding holding : holdings) {
				reached = (holding.afterOpNumber() <= reached) ? Math.max(reached, holding.opNumber()) : reached;
			}
		}
		return reached >= committed();
	}

	private List<Holding> holdings(List<SimulatedReplica> replicas) {
		List<Holding> holdings = new ArrayList<>();
		for (SimulatedReplica replica : replicas) {
			if (!replica.isGone() && !replica.memberState().isDown()) {
				long present = presentNumber(replica.memberId());
				// A founder that has consented to a restore has built the founding
				// checkpoint
				long founding = replica.isInitialMember() ? commits().canon(this.groupId).originOpNumber() : 0;
				holdings.add(new Holding(replica.memberId(),
						replica.keepsState() ? 0 : Math.max(founding, baseOpNumber(replica)),
						Math.max(founding, present)));
			}
		}
		return holdings;
	}

	/**
	 * Return the op-number up to which a witness has dropped entries, from its memory or
	 * from its disk.
	 */
	long baseOpNumber(SimulatedReplica witness) {
		ReplicaInternals inside = this.cluster.checker().inside(witness.memberId());
		DiskModel disk = this.cluster.checker().disks().disk(witness.memberId());
		return Math.max((inside != null) ? inside.baseOpNumber() : 0, (disk != null) ? disk.givenCheckpoint() : 0);
	}

	private List<Configuration> configurationsFrom(long firstEpoch) {
		List<Configuration> configurations = new ArrayList<>();
		for (long epoch = firstEpoch; epochs().configuration(epoch) != null; epoch++) {
			configurations.add(Objects.requireNonNull(epochs().configuration(epoch)));
		}
		return configurations;
	}

	private List<SimulatedReplica> membersOf(List<Configuration> configurations) {
		List<SimulatedReplica> members = new ArrayList<>();
		for (Configuration configuration : configurations) {
			for (Member member : configuration.members()) {
				SimulatedReplica replica = this.cluster.find(member.memberId());
				if (replica != null && !members.contains(replica)) {
					members.add(replica);
				}
			}
		}
		return members;
	}

	private GroupEpochs epochs() {
		return this.cluster.checker().epochs().of(this.groupId);
	}

	private CommitChecker commits() {
		return this.cluster.checker().commits();
	}

	private long presentNumber(int memberId) {
		return commits().presentNumber(this.groupId, memberId);
	}

	private long committed() {
		return this.cluster.checker().committed(this.groupId);
	}

	/**
	 * The committed entries that a member can supply.
	 */
	private record Holding(int memberId, long afterOpNumber, long opNumber) {

		@Override
		public String toString() {
			return "member " + this.memberId + " (after op " + this.afterOpNumber + " up to op " + this.opNumber + ")";
		}

	}

}
