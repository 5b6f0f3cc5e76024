package dev.viewstamped.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals.NextEpoch;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.simulator.check.CommitChecker.Committed;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The epochs of a group, derived from its committed entries: the members of each epoch,
 * and the op-number at which the previous epoch ended.
 */
public final class GroupEpochs {

	private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

	private final Map<Long, List<Long>> incarnations = new HashMap<>();

	private final Map<Long, Long> starts = new HashMap<>();

	private final Set<Long> checked = new HashSet<>();

	private final Map<Integer, String> addresses = new HashMap<>();

	private boolean membersMove;

	private final Set<Integer> everMembers = new HashSet<>();

	/** The former members that stay as standbys, and so may vote again. */
	private final Set<Integer> demoted = new HashSet<>();

	private final Set<Integer> everDemoted = new HashSet<>();

	private int known;

	/**
	 * Record the initial configuration of the group, which is known only from the reports
	 * of its members.
	 */
	void recordInitialConfiguration(Configuration configuration) {
		if (configuration.epoch() == 0 && this.configurations.putIfAbsent(0L, configuration) == null) {
			configuration.members().forEach((member) -> this.everMembers.add(member.memberId()));
		}
	}

	/**
	 * Record the first epoch of a group that a forced recovery has built.
	 */
	void foundedWith(Membership first) {
		this.configurations.put(first.epoch(), first.configuration());
		this.incarnations.put(first.epoch(), first.incarnations());
		this.starts.put(first.epoch(), first.epochStart().opNumber());
		first.configuration().members().forEach((member) -> this.everMembers.add(member.memberId()));
	}

	/**
	 * Return the members of an epoch.
	 * @return the members, or {@code null} if the epoch has not started
	 */
	public @Nullable Configuration configuration(long epoch) {
		return this.configurations.get(epoch);
	}

	/**
	 * Return the op-number of the reconfiguration that starts an epoch.
	 * @return the op-number, or {@code null} if the epoch has not started
	 */
	public @Nullable Long start(long epoch) {
		return this.starts.get(epoch);
	}

	/**
	 * Return the latest epoch that has started.
	 */
	public long latest() {
		return this.configurations.isEmpty() ? 0 : this.configurations.lastKey();
	}

	public boolean isChecked(long epoch) {
		return this.checked.contains(epoch);
	}

	/**
	 * Return the incarnation of a member with which an epoch starts.
	 * @return the incarnation, or {@code null} if unknown
	 */
	public @Nullable Long listedIncarnation(long epoch, int memberId) {
		List<Long> listed = this.incarnations.get(epoch);
		Configuration members = this.configurations.get(epoch);
		for (int i = 0; listed != null && members != null && i < members.size(); i++) {
			if (members.members().get(i).memberId() == memberId) {
				return listed.get(i);
			}
		}
		return null;
	}

	/**
	 * Process any newly committed entries.
	 * @param canon all committed entries
	 */
	void extend(List<Committed> canon) {
		while (this.known < canon.size()) {
			Entry entry = canon.get(this.known++).entry();
			check(entry.epoch() == latest(), "S12-EPOCH-OF-OP", "%s is committed in epoch %d", entry, latest());
			if (entry.operation() == Operation.RECONFIGURE) {
				startEpoch(entry);
			}
			else if (entry.operation() == Operation.DISMISS) {
				this.demoted.remove(MembershipPayload.Dismissal.decode(entry.payload()).replica().memberId());
			}
			else if (entry.operation() == Operation.CHECK_EPOCH) {
				this.checked.add(entry.epoch());
			}
		}
	}

	private void startEpoch(Entry entry) {
		NextEpoch next = ReplicaInternals.nextEpoch(entry);
		long epoch = next.configuration().epoch();
		check(epoch == entry.epoch() + 1, "S12-EPOCH-OF-OP", "%s starts epoch %d", entry, epoch);
		Configuration before = this.configurations.get(entry.epoch());
		for (Member member : next.configuration().members()) {
			int id = member.memberId();
			check((before != null && before.contains(id)) || this.demoted.remove(id) || this.everMembers.add(id),
					"S12-ID-REUSED", "member %d reappears in epoch %d", id, epoch);
			bind(id, member.address());
		}
		MembershipPayload.Change.decode(entry.payload()).demoted().forEach((it) -> this.demoted.add(it.memberId()));
		this.everDemoted.addAll(this.demoted);
		this.configurations.put(epoch, next.configuration());
		this.incarnations.put(epoch, next.incarnations());
		this.starts.put(epoch, entry.opNumber());
	}

	/**
	 * Check an entry that a replica sent.
	 */
	void checkEntry(Entry entry) {
		Long start = this.starts.get(entry.epoch());
		check(entry.epoch() == 0 || (start != null && start < entry.opNumber()), "S12-EPOCH-OF-OP",
				"%s was sent, but its epoch started with op %d", entry, start);
	}

	/**
	 * Check a message that announces the start of an epoch.
	 */
	void checkStart(StartEpoch start) {
		Configuration announced = start.membership().configuration();
		Configuration members = this.configurations.get(announced.epoch());
		check(members != null && announced.epoch() == start.header().epoch(), "S12-EFFECT-AT-COMMIT",
				"%s was sent, but the latest epoch is %d", start, latest());
		check(members == null || EpochChecker.hasSameIdsAndQuorums(members, announced), "S12-ONE-CONFIGURATION",
				"%s was sent, but the members are %s", start, members);
		Long op = this.starts.get(announced.epoch());
		check(announced.epoch() == 0 || (op != null && start.history().opNumber() == op
				&& start.history().viewstamp(op).epoch() == announced.epoch() - 1), "S12-EPOCH-START",
				"%s was sent, but the epoch started with op %d", start, op);
	}

	/**
	 * Check a standby that a replica reports.
	 */
	void checkStandby(Standby standby) {
		check(!this.everMembers.contains(standby.memberId()) || this.everDemoted.contains(standby.memberId())
				|| this.configurations.values()
					.stream()
					.anyMatch(
							(configuration) -> configuration.epoch() > 0 && configuration.contains(standby.memberId())),
				"S12-ID-REUSED", "%s has the ID of an initial member", standby);
		bind(standby.memberId(), standby.address());
	}

	/**
	 * Let IDs change their addresses. The caller must then check that each has one
	 * directory.
	 */
	public void allowMoves() {
		this.membersMove = true;
	}

	private void bind(int memberId, String address) {
		String other = this.addresses.putIfAbsent(memberId, address);
		check(other == null || other.equals(address) || this.membersMove, "S12-ID-REUSED",
				"member %d has two addresses: %s and %s", memberId, other, address);
	}

	@Override
	public String toString() {
		return this.configurations.values() + ", started with " + this.starts + ", checked " + this.checked;
	}

}
