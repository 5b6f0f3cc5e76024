package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.simulator.check.CommitChecker.Committed;
import dev.viewstamped.simulator.check.ViewLog.View;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The committed entries of a group, by op-number. The founding checkpoint of a restored
 * group counts as its first entry.
 */
public final class CommittedLog {

	private final List<Committed> entries = new ArrayList<>();

	private @Nullable Committed founding;

	/**
	 * Record where a founder started a restored or recovered group.
	 * @param firstEntry the kind of entry for which the founding checkpoint stands
	 */
	void foundedAt(UUID groupId, Operation firstEntry, long epoch, long opNumber, long timestampNanos) {
		if (this.founding == null) {
			this.founding = new Committed(
					new Entry(epoch, 0, opNumber, timestampNanos, firstEntry, groupId, 0, 0, 0, new byte[0]),
					new View(groupId, epoch, 0));
		}
		Entry known = this.founding.entry();
		check(known.opNumber() == opNumber && known.timestampNanos() == timestampNanos, "S26-ONE-FOUNDING",
				"one founder started with %s, and another with op %d at %d", known, opNumber, timestampNanos);
	}

	/**
	 * Return the op-number of the founding checkpoint, or 0 if there is none.
	 */
	long originOpNumber() {
		return (this.founding != null) ? this.founding.entry().opNumber() : 0;
	}

	/**
	 * Return the op-number of the last entry, or 0 if there is none.
	 */
	public long opNumber() {
		return originOpNumber() + this.entries.size();
	}

	/**
	 * Return the op-number that follows the given one, or the first one for 0.
	 */
	public long after(long opNumber) {
		return Math.max(opNumber + 1, originOpNumber());
	}

	public Committed get(long opNumber) {
		return (this.founding != null && opNumber == originOpNumber()) ? this.founding
				: this.entries.get(Math.toIntExact(opNumber - originOpNumber() - 1));
	}

	@Nullable Entry last() {
		return (opNumber() > 0) ? get(opNumber()).entry() : null;
	}

	void add(Committed committed) {
		this.entries.add(committed);
	}

	/**
	 * Return the entries that primaries appended, without the founding checkpoint.
	 */
	List<Committed> entries() {
		return this.entries;
	}

}
