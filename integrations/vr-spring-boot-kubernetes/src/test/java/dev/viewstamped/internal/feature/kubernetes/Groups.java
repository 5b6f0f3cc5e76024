package dev.viewstamped.internal.feature.kubernetes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;

/**
 * Builds test reports for a group whose members are pods of the StatefulSet {@code vr}.
 */
final class Groups {

	static final UUID GROUP_ID = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");

	static final String WITNESS = "vr-witness-0.vr-peers:8080";

	static final long GRACE_PERIOD_NANOS = 60_000;

	long epoch;

	int replicationQuorumMax = Configuration.MAJORITIES;

	Phase phase = Phase.NONE;

	Role role = Role.PRIMARY;

	int self;

	UUID groupId = GROUP_ID;

	boolean formed = true;

	ForcedRecoveryReport recovery = ForcedRecoveryReport.NONE;

	@Nullable Condition condition;

	UpgradeReport upgrade = UpgradeReport.NONE;

	final List<Member> members = new ArrayList<>();

	final List<Standby> standbys = new ArrayList<>();

	final Set<Integer> silent = new HashSet<>();

	final Set<Integer> lagging = new HashSet<>();

	final Set<Integer> slowDisks = new HashSet<>();

	/** Members that have normal status but are about to stop. */
	final Set<Integer> stopping = new HashSet<>();

	/** Members that are reachable but still recovering. */
	final Set<Integer> recovering = new HashSet<>();

	/** Members that have reported that they are a witness. */
	final SortedMap<Integer, MemberKind> witnesses = new TreeMap<>();

	boolean underReplicated;

	/** Create a group of the pods with the lowest ordinals. */
	static Groups of(int size) {
		Groups group = new Groups();
		for (int ordinal = 0; ordinal < size; ordinal++) {
			group.members.add(new Member(ordinal, address(ordinal)));
		}
		return group;
	}

	/** Create a group of the pods with the lowest ordinals and a witness. */
	static Groups withWitness(int pods) {
		Groups group = of(pods);
		group.members.add(new Member(pods, WITNESS));
		group.witnesses.put(pods, MemberKind.STATE_WITNESS);
		return group;
	}

	static String address(int ordinal) {
		return "vr-" + ordinal + ".vr-peers:8080";
	}

	static List<String> addresses(int count) {
		return addressing().first(count);
	}

	static PodAddresses addressing() {
		PodAddresses addresses = PodAddresses.of(List.of(address(0), address(1), address(2)));
		if (addresses == null) {
			throw new IllegalStateException();
		}
		return addresses;
	}

	Groups standby(int... ordinals) {
		for (int ordinal : ordinals) {
			int id = 10 + ordinal;
			this.standbys.add(new Standby(id, address(ordinal), new UUID(1, id), 0));
		}
		return this;
	}

	Groups silent(int memberId) {
		this.silent.add(memberId);
		return this;
	}

	Groups recovering(int memberId) {
		this.recovering.add(memberId);
		return this;
	}

	Groups lagging(int memberId) {
		this.lagging.add(memberId);
		return this;
	}

	Groups phase(Phase phase) {
		this.phase = phase;
		return this;
	}

	Groups self(int self) {
		this.self = self;
		return this;
	}

	Groups backup() {
		this.role = Role.BACKUP;
		return this;
	}

	/**
	 * Update the group as if a reconfiguration to the given addresses had taken effect.
	 */
	void reconfigureTo(List<String> addresses) {
		List<Member> next = new ArrayList<>();
		for (String address : addresses) {
			int id = this.members.stream()
				.filter((member) -> member.address().equals(address))
				.map(Member::memberId)
				.findFirst()
				.orElseGet(() -> this.standbys.stream()
					.filter((standby) -> standby.address().equals(address))
					.map(Standby::memberId)
					.findFirst()
					.orElseThrow());
			next.add(new Member(id, address));
		}
		this.members.clear();
		this.members.addAll(next);
		this.standbys.removeIf((standby) -> addresses.contains(standby.address()));
		this.epoch++;
	}

	ReplicaReport report() {
		int reachable = 0;
		List<PeerReport> peers = new ArrayList<>();
		for (Member member : this.members) {
			int id = member.memberId();
			reachable += (this.silent.contains(id) || this.recovering.contains(id)) ? 0 : 1;
			if (id != this.self) {
				Status status = this.recovering.contains(id) ? Status.RECOVERING : Status.NORMAL;
				Obstacle obstacle = this.slowDisks.contains(id) ? Obstacle.DISK : Obstacle.NONE;
				peers.add(new PeerReport(id, this.lagging.contains(id) ? 5000 : 3, 1,
						this.silent.contains(id) ? 9000 : 10, this.stopping.contains(id), Build.OLDEST, status,
						Role.NONE, obstacle,
						MemberHealth.of(this.silent.contains(id) ? null : status, obstacle, this.lagging.contains(id)),
						StateCheck.PASSED));
			}
		}
		Configuration configuration = new Configuration(this.epoch, this.members, this.replicationQuorumMax);
		boolean none = this.groupId.equals(Header.NO_GROUP);
		return new ReplicaReport(this.groupId, this.self, none ? Role.NONE : this.role,
				none ? Status.RECOVERING : Status.NORMAL, 0, 0, 100, 100, 100, configuration,
				new QuorumReport(configuration.replicationQuorum(), configuration.viewChangeQuorum(), reachable, true),
				this.condition, peers, ReplicaStatistics.NONE,
				new MembershipReport(this.formed, new GroupChange(this.epoch, this.phase, List.of(), null), null,
						this.standbys, Versions.FIRST, this.upgrade, false, null,
						new WitnessReport(MemberKind.FULL, this.witnesses, 0, 0, this.underReplicated, 0),
						this.recovery));
	}

	NodeReport node() {
		return new NodeReport("vr", report(), 0, (this.condition != null) ? new Diagnosis(this.condition) : null,
				List.of(), new TransportCounters(0, 0, 0, 0), null);
	}

	ReplicaView view() {
		return new ReplicaView(report(), node().status().isPrimary());
	}

}
