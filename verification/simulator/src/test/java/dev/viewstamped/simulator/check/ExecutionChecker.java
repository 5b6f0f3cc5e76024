package dev.viewstamped.simulator.check;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.MixedStateMachine;
import dev.viewstamped.simulator.workload.SimulatedHandler;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that all replicas of a group apply the same commands exactly once and in the
 * same order, that the results match a model, and that the replicas therefore have the
 * same client table.
 */
final class ExecutionChecker {

	private final StateChecker.Listener listener;

	private final Ballast writes;

	private final Map<UUID, CanonicalLog> canons = new HashMap<>();

	private final Map<String, Long> commands = new HashMap<>();

	private final Map<Integer, Progress> progress = new HashMap<>();

	private final Map<TableKey, Long> clientTables = new HashMap<>();

	private List<Applied> inherited = List.of();

	ExecutionChecker(StateChecker.Listener listener, Ballast writes) {
		this.listener = listener;
		this.writes = writes;
	}

	/**
	 * Expect every group to start with the state that the given commands produce.
	 */
	void inherit(List<Applied> commandsInBackup) {
		this.inherited = commandsInBackup;
	}

	CanonicalLog canon(UUID groupId) {
		return this.canons.computeIfAbsent(groupId, (id) -> {
			CanonicalLog canon = new CanonicalLog(this.writes);
			this.inherited.forEach(canon::append);
			return canon;
		});
	}

	void crashed(Incarnation incarnation) {
		this.progress.remove(incarnation.memberId());
	}

	/**
	 * Check a replica after a step.
	 * @param incarnation the process
	 * @param report the replica's report
	 * @param history everything that the process has applied
	 * @param committed the entries that the group is known to have committed
	 */
	void observe(Incarnation incarnation, ReplicaReport report, AppliedHistory history, CommittedLog committed) {
		Progress own = this.progress.computeIfAbsent(incarnation.memberId(), (id) -> new Progress());
		if (history.restored().count() != own.restored) {
			checkReplayed(report, history.restored().opNumber(), committed);
			checkRestored(own, report, history.restored());
		}
		while (own.checked < history.applied().size()) {
			checkApplied(own, report, history.applied().get(own.checked++));
		}
		checkState(own, report, history.state());
		if (!report.groupId().equals(Header.NO_GROUP)) {
			checkAppliedNumber(own, report);
			ReplicaInternals inside = incarnation.inside();
			if (inside != null && report.appliedNumber() > own.tableChecked) {
				own.tableChecked = report.appliedNumber();
				checkClientTable(report, inside.clientTableDigest());
			}
		}
	}

	/**
	 * Run the model on committed commands that no replica has applied. A restart can
	 * replay them from the journal straight into a checkpoint.
	 */
	private void checkReplayed(ReplicaReport report, long opNumber, CommittedLog committed) {
		CanonicalLog canon = canon(report.groupId());
		List<Entry> entries = committed.entries()
			.stream()
			.map((each) -> each.entry())
			.filter((entry) -> entry.operation() == Operation.COMMAND && entry.opNumber() > canon.maxAppliedNumber()
					&& entry.opNumber() <= opNumber)
			.toList();
		for (Entry entry : MixedStateMachine.recorded(entries)) {
			WriteSet call = WriteSet.decode(entry.payload());
			checkNew(report.memberId(), report.groupId(), canon, new Applied(entry.viewstamp(), entry.timestampNanos(),
					call.command(), new String(call.reply(), StandardCharsets.UTF_8)));
		}
	}

	private void checkRestored(Progress own, ReplicaReport report, RestoredState restored) {
		own.restored = restored.count();
		own.checked = 0;
		check(restored.opNumber() >= own.lastApplied, "S4-MONOTONE-EXECUTED",
				"member %d applied op %d but was given the state of op %d", report.memberId(), own.lastApplied,
				restored.opNumber());
		check(canon(report.groupId()).isState(restored), "S9-RESTORED-STATE",
				"member %d was given a state that the group never had: %s", report.memberId(), restored);
		own.lastApplied = restored.opNumber();
	}

	/**
	 * Check that applying the entries produced the same state as a model that executes
	 * their commands in sequence.
	 */
	private void checkState(Progress own, ReplicaReport report, @Nullable RestoredState state) {
		if (state != null && state.opNumber() > own.stateChecked) {
			own.stateChecked = state.opNumber();
			check(state.opNumber() == own.lastApplied && canon(report.groupId()).isState(state), "S9-SAME-STATE",
					"the state of member %d after op %d differs from the model: %s", report.memberId(), own.lastApplied,
					state);
		}
	}

	private void checkApplied(Progress own, ReplicaReport report, Applied applied) {
		int id = report.memberId();
		CanonicalLog canon = canon(report.groupId());
		long op = applied.opNumber();
		check(op > own.lastApplied, "S10-APPLIED-ONCE", "member %d applied op %d after op %d", id, op, own.lastApplied);
		long before = canon.floor(op - 1);
		check(before <= own.lastApplied, "S1-NO-GAP", "member %d applied op %d after op %d, skipping op %d", id, op,
				own.lastApplied, before);
		Applied known = canon.get(op);
		if (known == null) {
			checkNew(id, report.groupId(), canon, applied);
		}
		else {
			check(known.equals(applied), "S1-AGREEMENT", "member %d applied %s, but another member applied %s", id,
					applied, known);
		}
		own.lastApplied = op;
	}

	private void checkNew(int id, UUID groupId, CanonicalLog canon, Applied applied) {
		long op = applied.opNumber();
		Applied last = canon.last();
		check(last == null || last.opNumber() < op, "S1-AGREEMENT", "member %d applied %s at an op that others skipped",
				id, applied);
		check(canon.maxAppliedNumber() < op, "S1-AGREEMENT",
				"member %d applied %s, but another member already applied up to op %d", id, applied,
				canon.maxAppliedNumber());
		if (last != null) {
			check(applied.timestampNanos() > last.timestampNanos(), "S8-TIMESTAMPS", "%s comes after %s", applied,
					last);
			check(applied.viewstamp().compareTo(last.viewstamp()) > 0
					&& (applied.viewstamp().epoch() > last.viewstamp().epoch()
							|| applied.viewstamp().view() >= last.viewstamp().view()),
					"S8-VIEWS", "%s comes after %s", applied, last);
		}
		Long before = this.commands.put(applied.command(), op);
		check(before == null, "S10-EXACTLY-ONCE", "'%s' was executed at op %d and at op %d", applied.command(), before,
				op);
		canon.append(applied);
		check(canon.lastModelResult().equals(SimulatedHandler.withoutToken(applied.result())), "S9-RESULT",
				"member %d returned '%s', but the model returned '%s'", id, applied.result(), canon.lastModelResult());
		this.listener.committed(groupId, applied);
	}

	private void checkAppliedNumber(Progress own, ReplicaReport report) {
		CanonicalLog canon = canon(report.groupId());
		canon.appliedUpTo(report.appliedNumber());
		check(own.lastApplied <= report.appliedNumber(), "S4-APPLIED-EXECUTED",
				"member %d applied op %d but reports op %d as applied", report.memberId(), own.lastApplied,
				report.appliedNumber());
		long last = canon.floor(report.appliedNumber());
		check(last == own.lastApplied, "S1-NO-GAP",
				"member %d reports op %d as applied, but last applied op %d and skipped op %d", report.memberId(),
				report.appliedNumber(), own.lastApplied, last);
	}

	private void checkClientTable(ReplicaReport report, long digest) {
		Long known = this.clientTables.putIfAbsent(new TableKey(report.groupId(), report.appliedNumber()), digest);
		check(known == null || known == digest, "S9-SAME-CLIENT-TABLE",
				"the client table of member %d differs from that of other members at op %d", report.memberId(),
				report.appliedNumber());
	}

	private static final class Progress {

		private int restored;

		private int checked;

		private long lastApplied;

		private long tableChecked;

		private long stateChecked;

	}

	private record TableKey(UUID groupId, long appliedNumber) {

	}

}
