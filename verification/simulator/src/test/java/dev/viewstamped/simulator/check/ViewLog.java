package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The single log of a view, as far as it is known.
 */
public final class ViewLog {

	private final View view;

	private final List<@Nullable Viewstamp> viewstamps = new ArrayList<>();

	private @Nullable List<History.Run> start;

	private History learned = History.EMPTY;

	/** The op-number of the first of the viewstamps. */
	private long firstOpNumber;

	ViewLog(View view) {
		this.view = view;
	}

	/**
	 * Merge in the log that a replica holds for this view.
	 * @param history the viewstamps of the log
	 */
	void learn(History history) {
		if (history.equals(this.learned)) {
			return;
		}
		this.learned = history;
		learn(history.begin());
		long op = history.begin().opNumber();
		for (History.Run run : history.runs()) {
			while (op < run.lastOpNumber()) {
				op++;
				Viewstamp known = get(op);
				if (known == null || known.view() != run.view() || known.epoch() != run.epoch()) {
					learn(new Viewstamp(run.epoch(), run.view(), op));
				}
			}
		}
	}

	void learn(Viewstamp viewstamp) {
		if (viewstamp.opNumber() == 0) {
			return;
		}
		if (this.viewstamps.isEmpty()) {
			this.firstOpNumber = viewstamp.opNumber();
		}
		else if (viewstamp.opNumber() < this.firstOpNumber) {
			this.viewstamps.addAll(0,
					Collections.nCopies(Math.toIntExact(this.firstOpNumber - viewstamp.opNumber()), null));
			this.firstOpNumber = viewstamp.opNumber();
		}
		int index = Math.toIntExact(viewstamp.opNumber() - this.firstOpNumber);
		while (this.viewstamps.size() <= index) {
			this.viewstamps.add(null);
		}
		Viewstamp known = this.viewstamps.get(index);
		check(known == null || known.equals(viewstamp), "S7-ONE-LOG-IN-VIEW", "%s has %s and %s", this.view, known,
				viewstamp);
		this.viewstamps.set(index, viewstamp);
	}

	/**
	 * Record the log that the primary of the view announced.
	 * @param history the viewstamps of the log; those from earlier views form the log
	 * that the view started with
	 */
	void startedWith(History history) {
		List<History.Run> inherited = history.runs()
			.stream()
			.filter((run) -> run.epoch() < this.view.epoch() || run.view() < this.view.number())
			.toList();
		// The oldest epochs drop out of a history when the log is truncated
		check(this.start == null || this.start.stream()
			.filter((run) -> run.lastOpNumber() > history.begin().opNumber())
			.toList()
			.equals(inherited), "S3-ONE-STARTING-LOG", "%s starts with %s and %s", this.view, this.start, inherited);
		this.start = inherited;
		learn(history);
	}

	@Nullable Viewstamp get(long opNumber) {
		long index = opNumber - this.firstOpNumber;
		return (index >= 0 && index < this.viewstamps.size()) ? this.viewstamps.get((int) index) : null;
	}

	/**
	 * A view of a group.
	 *
	 * @param groupId the group
	 * @param epoch the epoch
	 * @param number the view number
	 */
	public record View(UUID groupId, long epoch, long number) {

		static View of(Header header) {
			return new View(header.groupId(), header.epoch(), header.view());
		}

		public static View of(ReplicaReport report) {
			return new View(report.groupId(), report.configuration().epoch(), report.view());
		}

		/**
		 * Return the view whose log a replica holds.
		 * @param inside the internal state of the replica
		 */
		static View ofLog(ReplicaInternals inside) {
			return new View(inside.groupId(), inside.epoch(), inside.lastNormalView());
		}

		/**
		 * Return the view whose log a disk holds.
		 */
		public static View ofLog(PersistentState persistentState) {
			return new View(persistentState.groupId(), persistentState.configuration().epoch(),
					persistentState.lastNormalView());
		}

		/**
		 * Return the current view recorded on a disk.
		 */
		public static View of(PersistentState persistentState) {
			return new View(persistentState.groupId(), persistentState.configuration().epoch(), persistentState.view());
		}

		/**
		 * Return whether this view precedes another. View numbers restart in each epoch.
		 * @param other a view of the same group
		 */
		public boolean isBefore(View other) {
			return this.epoch < other.epoch || (this.epoch == other.epoch && this.number < other.number);
		}

	}

}
