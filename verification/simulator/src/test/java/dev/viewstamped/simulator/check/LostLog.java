package dev.viewstamped.simulator.check;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.simulator.disk.DiskContents;
import org.jspecify.annotations.Nullable;

/**
 * A log that was lost in a process crash or with a disk.
 */
final class LostLog {

	private final UUID groupId;

	private final History history;

	private final @Nullable DiskContents contents;

	private long agreed;

	/**
	 * Create an instance for the log of a crashed process.
	 * @param groupId the group
	 * @param history the log
	 * @param agreed the op-number up to which the log matched the committed entries
	 */
	LostLog(UUID groupId, History history, long agreed) {
		this.groupId = groupId;
		this.history = history;
		this.contents = null;
		this.agreed = agreed;
	}

	/**
	 * Create an instance for the log of a lost disk.
	 */
	LostLog(UUID groupId, DiskContents contents) {
		this.groupId = groupId;
		this.history = History.EMPTY;
		this.contents = contents;
	}

	UUID groupId() {
		return this.groupId;
	}

	/**
	 * Return the op-number up to which the log is known to match the committed entries.
	 */
	long agreed() {
		return this.agreed;
	}

	/**
	 * Compare the log with any newly committed entries.
	 */
	void extend(CommittedLog canon) {
		if (this.contents != null) {
			this.agreed = this.contents.agreed(canon);
			return;
		}
		long begin = this.history.begin().opNumber();
		while (this.agreed < Math.min(canon.opNumber(), this.history.opNumber()) && (canon.after(this.agreed) < begin
				|| this.history.contains(canon.get(canon.after(this.agreed)).entry()))) {
			this.agreed = canon.after(this.agreed);
		}
	}

}
