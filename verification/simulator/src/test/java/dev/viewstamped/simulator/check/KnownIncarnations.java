package dev.viewstamped.simulator.check;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The incarnations of all members that a process knew after its last step. They must
 * never decrease while the process stays in the same group.
 */
final class KnownIncarnations {

	private UUID groupId = Header.NO_GROUP;

	private final Map<Integer, Long> incarnations = new HashMap<>();

	/**
	 * Check the process after a step.
	 * @param inside its internal state
	 * @param report its report
	 */
	void observe(ReplicaInternals inside, ReplicaReport report) {
		if (!inside.groupId().equals(this.groupId)) {
			this.groupId = inside.groupId();
			this.incarnations.clear();
		}
		for (Member member : report.configuration().members()) {
			int memberId = member.memberId();
			long known = inside.knownIncarnation(memberId);
			Long before = this.incarnations.put(memberId, known);
			check(before == null || known >= before, "S4-MONOTONE-KNOWN-INCARNATION",
					"member %d knew incarnation %d of member %d, but now knows %d", report.memberId(), before, memberId,
					known);
		}
	}

}
