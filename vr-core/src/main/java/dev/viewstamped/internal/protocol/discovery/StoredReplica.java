package dev.viewstamped.internal.protocol.discovery;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.port.StoredState;

/** A replica with state, which need not have been started. */
public record StoredReplica(int memberId, GroupSummary group) {

	/**
	 * Describe the replica in a directory. If its log ends with a reconfiguration, the
	 * members of both epochs count as voters.
	 * @param last the membership after its whole log
	 */
	public static StoredReplica of(int memberId, StoredState stored, Membership last) {
		Configuration configuration = stored.persistentState().configuration();
		Map<Integer, Member> replicas = new LinkedHashMap<>();
		Stream.of(configuration, last.configuration())
			.flatMap((it) -> it.members().stream())
			.forEach((it) -> replicas.put(it.memberId(), it));
		int voters = replicas.size();
		last.replicas().forEach((it) -> replicas.putIfAbsent(it.memberId(), it));
		long epoch = configuration.epoch();
		return new StoredReplica(memberId,
				new GroupSummary(WholeLog.factsOf(stored), last.ancestry(), epoch, last.checkedEpoch() >= epoch,
						List.copyOf(replicas.values()), voters, false, GroupSummary.Activity.RESUMING,
						stored.logPosition(), Map.of()));
	}

	public StoredReplica fenced() {
		GroupSummary it = this.group;
		return new StoredReplica(this.memberId, new GroupSummary(it.facts(), it.ancestry(), it.epoch(), it.checked(),
				it.replicas(), it.voters(), false, GroupSummary.Activity.STOPPED, it.logPosition(), Map.of()));
	}

}
