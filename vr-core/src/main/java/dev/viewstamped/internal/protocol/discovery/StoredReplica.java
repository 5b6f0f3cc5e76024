package dev.viewstamped.internal.protocol.discovery;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;

/** A replica with state, which need not have been started. */
public record StoredReplica(int memberId, GroupSummary group) {

	/**
	 * Describe the replica in a directory. If its log ends with a reconfiguration, the
	 * members of both epochs count as voters.
	 * @param last the membership after its whole log
	 */
	public static StoredReplica of(int memberId, PersistentState stored, Membership last, long opNumber) {
		Map<Integer, Member> replicas = new LinkedHashMap<>();
		Stream.of(stored.configuration(), last.configuration())
			.flatMap((it) -> it.members().stream())
			.forEach((it) -> replicas.put(it.memberId(), it));
		int voters = replicas.size();
		last.replicas().forEach((it) -> replicas.putIfAbsent(it.memberId(), it));
		long epoch = stored.configuration().epoch();
		return new StoredReplica(memberId,
				new GroupSummary(stored.groupId(), last.ancestry(), epoch, last.checkedEpoch() >= epoch,
						List.copyOf(replicas.values()), voters, false, GroupSummary.Activity.RESUMING,
						new Viewstamp(epoch, stored.lastNormalView(), opNumber), Map.of()));
	}

	public StoredReplica fenced() {
		GroupSummary it = this.group;
		return new StoredReplica(this.memberId, new GroupSummary(it.id(), it.ancestry(), it.epoch(), it.checked(),
				it.replicas(), it.voters(), false, GroupSummary.Activity.STOPPED, it.logPosition(), Map.of()));
	}

}
