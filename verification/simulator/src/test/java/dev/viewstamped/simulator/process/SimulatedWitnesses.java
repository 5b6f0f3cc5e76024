package dev.viewstamped.simulator.process;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.fault.FaultInjector;

/**
 * Decides which machines run witnesses, and configures their processes. The kind belongs
 * to the address, as a setting of the application does.
 */
public final class SimulatedWitnesses {

	private final Cluster cluster;

	private final WitnessOptions options;

	private final SplittableRandom random;

	private final Map<String, MemberKind> kinds = new HashMap<>();

	/**
	 * The addresses whose kind has changed, so that a disk may belong to another kind.
	 */
	private final Set<String> converted = new HashSet<>();

	SimulatedWitnesses(Cluster cluster) {
		this.cluster = cluster;
		this.options = cluster.options().witnesses();
		this.random = new SplittableRandom(cluster.options().seed() * 163);
		for (int id = 0; id < cluster.options().replicas(); id++) {
			this.kinds.put(cluster.address(id), this.options.founders().getOrDefault(id, MemberKind.FULL));
		}
	}

	public MemberKind kindAt(String address) {
		return this.kinds.getOrDefault(address, MemberKind.FULL);
	}

	/**
	 * Set the kind of the processes that start at an address from now on.
	 */
	public void setKind(String address, MemberKind kind) {
		MemberKind before = this.kinds.put(address, kind);
		if (before != null && before != kind) {
			this.converted.add(address);
		}
	}

	/**
	 * Return whether a replica has stopped, as required, because its disk was written by
	 * another kind of member.
	 */
	boolean hasRefusedItsDisk(SimulatedReplica replica) {
		return this.converted.contains(replica.address())
				&& replica.cachedReport().condition() instanceof Condition.OtherKind;
	}

	/**
	 * Restart a member as another kind and with an empty disk.
	 */
	public void convertAny(FaultInjector faults) {
		List<SimulatedReplica> members = this.cluster.members();
		List<SimulatedReplica> witnesses = members.stream()
			.filter((member) -> kindAt(member.address()).isWitness())
			.toList();
		// No member can tell that one that is down will return as a witness
		if (witnesses.isEmpty() && this.cluster.options().operatorNanos() > 0) {
			return;
		}
		SimulatedReplica member = witnesses.isEmpty() ? members.get(this.random.nextInt(1, members.size()))
				: witnesses.get(0);
		MemberKind kind = MemberKind.values()[this.random.nextInt(MemberKind.values().length)];
		if (kind == member.kind() || !member.isUp() || member.memberState().isDown()
				|| !this.cluster.groups().mayLose(member)) {
			return;
		}
		this.cluster.log().note("member " + member.memberId() + " is converted to " + kind);
		this.cluster.progress().count(Progress.Kind.MEMBER_CONVERTED, 1);
		faults.crash(member);
		if (this.cluster.options().isDurable(member.memberId())) {
			member.machine().loseDisk();
		}
		setKind(member.address(), kind);
		faults.restartLater(member);
	}

	/**
	 * Choose the kind of a machine that is about to join, unless it has one.
	 * @return the address of the machine
	 */
	public String withAnyKind(String address) {
		MemberKind kind = MemberKind.FULL;
		boolean hasWitness = this.cluster.present().stream().anyMatch(SimulatedReplica::isWitness);
		if (this.options.hasWitnesses() && this.random.nextInt(hasWitness ? 4 : 2) == 0) {
			MemberKind other = this.options.usualKind().keepsState() ? MemberKind.LOG_WITNESS
					: MemberKind.STATE_WITNESS;
			kind = (this.random.nextInt(4) == 0) ? other : this.options.usualKind();
		}
		this.kinds.putIfAbsent(address, kind);
		return address;
	}

	/**
	 * Return the settings for a process of the given kind.
	 */
	ReplicaOptions configure(ReplicaOptions full, MemberKind kind) {
		if (kind.keepsState()) {
			return kind.isWitness() ? full.withKind(kind) : full;
		}
		CheckpointOptions usual = full.checkpoints();
		CheckpointOptions bounded = new CheckpointOptions(usual.intervalOps(), usual.intervalBytes(),
				usual.intervalNanos(), usual.retainedEntries(), usual.retainedBytes(), this.options.maxLogBytes(),
				usual.maxPageBytes(), usual.smallStateBytes(), usual.comparisonNanos(), usual.purgeNanos());
		return new ReplicaOptions(full.start(), full.timing(), full.limits(), bounded, full.upgrades(), full.advice(),
				full.backup(), full.kind(), PolicySettings.LISTED, null)
			.withKind(kind);
	}

	/**
	 * Adjust the members that an operator has picked at random. Most requests then have
	 * one witness. It may stay while all others are replaced, which makes it the primary
	 * of view 0. Some requests still name two.
	 */
	public List<SimulatedReplica> adjust(List<SimulatedReplica> picked) {
		if (!this.options.hasWitnesses() || this.random.nextInt(3) == 0) {
			return picked;
		}
		List<SimulatedReplica> result = new ArrayList<>(picked);
		List<SimulatedReplica> witnesses = picked.stream().filter(SimulatedReplica::isWitness).toList();
		if (witnesses.isEmpty()) {
			this.cluster.members().stream().filter(SimulatedReplica::isWitness).forEach(result::add);
		}
		else {
			result.removeAll(witnesses.subList(0, witnesses.size() - 1));
		}
		return result;
	}

}
