package dev.viewstamped.simulator.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.CommitChecker.Committed;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskModel;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks the invariants between the logs of all replicas, and between a replica's log and
 * its messages about that log. Each view has a single log, which the checker reconstructs
 * from the entries that replicas send and hold.
 * <p>
 * The log of a view contains every entry that was committed in it or before (S2). A
 * replica always sends the same DoViewChange for a view, and then acknowledges nothing in
 * an earlier one (S5). The sender of a PrepareOk holds the view's log up to that op (S6).
 * Equal viewstamps mean equal entries and prefixes (S8), entries change only with the
 * log's view (S11), and a reconfiguration is the last op of its epoch (S12).
 */
final class LogChecker {

	private final CommitChecker commits;

	private final DurabilityChecker disks;

	private final Map<View, ViewLog> logs = new HashMap<>();

	private final Map<EntryKey, ChainedEntry> entries = new HashMap<>();

	private final Map<Sender, DoViewChange> doViewChanges = new HashMap<>();

	/**
	 * Create a checker.
	 * @param commits the checker that knows the committed entries
	 * @param disks the checker that knows the expected disk contents
	 */
	LogChecker(CommitChecker commits, DurabilityChecker disks) {
		this.commits = commits;
		this.disks = disks;
	}

	/**
	 * Check a message that a replica sent.
	 * @param process the sender, or {@code null} if unknown
	 * @param message the message
	 */
	void sent(@Nullable Incarnation process, PeerMessage message) {
		Header header = message.header();
		View view = View.of(header);
		if (message instanceof Prepare prepare) {
			ViewLog log = log(view);
			log.learn(prepare.parent());
			prepare.entries().forEach((entry) -> log.learn(entry.viewstamp()));
			checkEntries(header.groupId(), prepare.parent(), prepare.entries());
		}
		else if (message instanceof NewState state) {
			checkEntries(header.groupId(), state.parent(), state.entries());
		}
		else if (message instanceof StartView start) {
			log(view).startedWith(start.history());
			checkComplete(header, start.history());
		}
		else if (message instanceof RecoveryResponse response && response.history() != null) {
			log(view).startedWith(response.history());
			checkComplete(header, response.history());
		}
		else if (message instanceof DoViewChange doViewChange) {
			checkDoViewChange(header, doViewChange);
		}
		else if (message instanceof ConfirmViewOk || message instanceof GetReadIndex) {
			DoViewChange doViewChange = this.doViewChanges.get(Sender.of(header));
			check(doViewChange == null || !view.isBefore(View.of(doViewChange.header())), "S5-NO-ACK-AFTER-PROMISE",
					"member %d sent %s after %s", header.from(), message, doViewChange);
		}
		else if (message instanceof PrepareOk ok) {
			acknowledged(process, view, ok);
		}
	}

	/**
	 * Check a replica after a step.
	 * @param process the process, which still has the report of the previous step
	 * @param report the new report
	 */
	void observe(Incarnation process, ReplicaReport report) {
		ReplicaReport last = process.last();
		boolean hadState = last != null && Incarnation.hasState(last);
		if (report.status() != Status.NORMAL) {
			boolean sameEpoch = last != null && last.configuration().epoch() == report.configuration().epoch();
			check(!hadState || !sameEpoch || report.opNumber() >= opNumber(last), "S11-LOG-KEPT",
					"member %d went from op %d to %d while %s", report.memberId(), opNumber(last), report.opNumber(),
					report.status());
			return;
		}
		View view = View.of(report);
		boolean sameView = last != null && last.status() == Status.NORMAL && View.of(last).equals(view);
		if (sameView) {
			check(report.opNumber() >= opNumber(last), "S11-LOG-KEPT", "member %d went from op %d to %d in %s",
					report.memberId(), opNumber(last), report.opNumber(), view);
		}
		ReplicaInternals inside = process.inside();
		if (inside != null && isSettled(report)) {
			ViewLog log = log(view);
			if (!sameView || !process.settlesIn(view)) {
				log.learn(inside.history());
			}
			else {
				for (long op = opNumber(last) + 1; op <= inside.opNumber(); op++) {
					log.learn(inside.viewstamp(op));
				}
			}
		}
	}

	/**
	 * Return whether the replica's log for its view is final. A primary does not announce
	 * its log until the start of the view is on disk. If it crashes before then, it may
	 * start the view again with a different log.
	 */
	private boolean isSettled(ReplicaReport report) {
		DiskModel disk = this.disks.disk(report.memberId());
		PersistentState durable = (disk != null) ? disk.contents().persistentState() : null;
		return disk == null || (durable != null && durable.groupId().equals(report.groupId())
				&& !View.ofLog(durable).isBefore(View.of(report)));
	}

	private static long opNumber(@Nullable ReplicaReport report) {
		return (report != null) ? report.opNumber() : 0;
	}

	private void checkDoViewChange(Header header, DoViewChange doViewChange) {
		log(new View(header.groupId(), header.epoch(), doViewChange.lastNormalView())).learn(doViewChange.history());
		DoViewChange before = this.doViewChanges.put(Sender.of(header), doViewChange);
		View view = View.of(header);
		check(before == null || !view.isBefore(View.of(before.header())), "S5-PROMISE-KEPT",
				"member %d sent %s after %s", header.from(), doViewChange, before);
		check(before == null || !View.of(before.header()).equals(view) || same(before, doViewChange),
				"S5-SAME-DO-VIEW-CHANGE", "member %d sent %s and %s", header.from(), before, doViewChange);
	}

	/**
	 * Return whether two DoViewChange messages are equivalent. A process that resumes
	 * from disk may have a lower commit-number and a newer crash vector than its
	 * predecessor, and may have forgotten a different number of old epochs.
	 */
	private boolean same(DoViewChange before, DoViewChange doViewChange) {
		return before.equals(doViewChange) || (this.disks.disk(doViewChange.header().from()) != null
				&& sameLog(before.history(), doViewChange.history())
				&& before.lastNormalView() == doViewChange.lastNormalView());
	}

	private static boolean sameLog(History one, History other) {
		return one.opNumber() == other.opNumber() && one.commonWith(other) == one.opNumber();
	}

	private void acknowledged(@Nullable Incarnation process, View view, PrepareOk ok) {
		Header header = ok.header();
		DoViewChange doViewChange = this.doViewChanges.get(Sender.of(header));
		check(doViewChange == null || !view.isBefore(View.of(doViewChange.header())), "S5-NO-ACK-AFTER-PROMISE",
				"member %d sent PrepareOk in %s after %s", header.from(), view, doViewChange);
		ReplicaInternals inside = (process != null) ? process.inside() : null;
		// A later view's log may replace the log while the acknowledgement waits for the
		// disk
		boolean overtaken = inside != null && this.disks.disk(header.from()) != null
				&& view.isBefore(View.ofLog(inside));
		if (inside == null || ok.opNumber() == 0 || overtaken) {
			return;
		}
		check(View.ofLog(inside).equals(view) && inside.opNumber() >= ok.opNumber(), "S6-ACKNOWLEDGED-IS-HELD",
				"member %d sent %s with the log of %s up to op %d", header.from(), ok, View.ofLog(inside),
				inside.opNumber());
		Viewstamp held = inside.viewstamp(ok.opNumber());
		Viewstamp expected = log(view).get(ok.opNumber());
		check(expected == null || expected.equals(held), "S6-ACKNOWLEDGED-IS-HELD",
				"member %d sent %s for %s; %s has %s", header.from(), ok, held, view, expected);
	}

	private void checkEntries(UUID groupId, Viewstamp parent, List<Entry> sent) {
		Viewstamp before = parent;
		for (Entry entry : sent) {
			ChainedEntry chained = new ChainedEntry(before, entry);
			ChainedEntry known = this.entries.putIfAbsent(new EntryKey(groupId, entry.viewstamp()), chained);
			if (known != null) {
				check(known.sameEntry(entry), "S8-SAME-ENTRY", "%s and %s", known.entry(), entry);
				check(known.parent().equals(before), "S8-SAME-PREFIX", "%s comes after %s and after %s",
						entry.viewstamp(), known.parent(), before);
			}
			ChainedEntry previous = this.entries.get(new EntryKey(groupId, before));
			check(previous == null || previous.entry().operation() != Operation.RECONFIGURE
					|| entry.epoch() > before.epoch(), "S12-LAST-OF-EPOCH", "%s comes after %s, which ends the epoch",
					entry, before);
			before = entry.viewstamp();
		}
	}

	/**
	 * Check that the log of a view contains every entry committed in that view or
	 * earlier. A message that waited for the disk need only contain the entries committed
	 * in earlier views.
	 */
	private void checkComplete(Header header, History history) {
		View view = View.of(header);
		boolean waited = this.disks.disk(header.from()) != null;
		List<Committed> canon = this.commits.canon(view.groupId()).entries();
		int run = 0;
		for (Committed committed : canon) {
			Entry entry = committed.entry();
			if (entry.opNumber() <= history.begin().opNumber()) {
				continue;
			}
			while (run < history.runs().size() && history.runs().get(run).lastOpNumber() < entry.opNumber()) {
				run++;
			}
			boolean has = run < history.runs().size() && history.runs().get(run).view() == entry.view()
					&& history.runs().get(run).epoch() == entry.epoch();
			boolean later = view.isBefore(committed.view()) || (waited && committed.view().equals(view));
			check(has || later, "S2-VIEW-HAS-COMMITTED", "%s starts with %s, without %s", view, history, committed);
		}
	}

	private ViewLog log(View view) {
		return this.logs.computeIfAbsent(view, ViewLog::new);
	}

	private record EntryKey(UUID groupId, Viewstamp viewstamp) {

	}

	private record Sender(UUID groupId, int memberId, long incarnation) {

		static Sender of(Header header) {
			return new Sender(header.groupId(), header.from(), header.incarnation());
		}

	}

	private record ChainedEntry(Viewstamp parent, Entry entry) {

		boolean sameEntry(Entry other) {
			Entry mine = this.entry;
			return mine == other || (mine.timestampNanos() == other.timestampNanos()
					&& mine.operation() == other.operation() && mine.client().equals(other.client())
					&& mine.session() == other.session() && mine.requestNumber() == other.requestNumber()
					&& mine.acknowledged() == other.acknowledged() && Arrays.equals(mine.payload(), other.payload()));
		}

	}

}
