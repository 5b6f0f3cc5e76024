package dev.viewstamped.internal.protocol.replica.normal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Lets the primary delegate the reply to a client (§4.1 step 5) to a backup under light
 * load, which saves one message delay. Where an entry is committed as soon as a backup
 * has it, the backup has the result first, and the client hears of it one message
 * earlier. The primary leaves commands to backups while each is alone in its Prepare: of
 * many, it replies to all at once. It replies late to what a backup is late with, so that
 * no client waits for a backup that is slow or lost. Not in the paper.
 */
final class BackupReplies {

	/** Under load some of the Prepares have a single command too, but few in a row. */
	private static final int PREPARES_UNDER_LITTLE_LOAD = 4;

	private final ReplicaState state;

	private final LogApplier execution;

	/** The last command to which a backup may reply, and that backup. */
	private long offeredNumber;

	private int offered = Request.PRIMARY;

	/** How many Prepares in a row had a single entry. */
	private int singles;

	/** What was left to backups in this view, by member id. */
	private final Map<Integer, Left> left = new HashMap<>();

	BackupReplies(ReplicaState state, LogApplier execution) {
		this.state = state;
		this.execution = execution;
	}

	/**
	 * The replica has become normal in a view.
	 */
	void enteredView() {
		this.offered = Request.PRIMARY;
		this.left.clear();
	}

	/**
	 * A command was appended to which a backup may reply.
	 * @param opNumber the command's place in the log
	 * @param memberId the backup; {@link Request#PRIMARY} if there is none
	 */
	void offer(long opNumber, int memberId) {
		this.offeredNumber = opNumber;
		this.offered = memberId;
	}

	/**
	 * Choose who replies to the clients of entries that are sent now.
	 * @param entries the entries
	 * @param toldNumber what a backup that has it may take for committed
	 * @return the backup that replies; {@link Request#PRIMARY} if none does
	 */
	int choose(List<Entry> entries, long toldNumber) {
		Entry entry = entries.get(0);
		this.singles = (entries.size() == 1) ? this.singles + 1 : 0;
		boolean wanted = this.singles >= PREPARES_UNDER_LITTLE_LOAD && entry.opNumber() == this.offeredNumber
				&& entry.operation() == Operation.COMMAND && this.offered != Request.PRIMARY;
		if (!wanted || toldNumber < entry.opNumber() || this.offered == this.state.self()
				|| !this.state.isMember(this.offered)) {
			return Request.PRIMARY;
		}
		Left member = this.left.computeIfAbsent(this.offered, (id) -> new Left(entry.opNumber() - 1));
		if (member.late) {
			return Request.PRIMARY;
		}
		member.lastNumber = entry.opNumber();
		this.execution.inFlight().leaveToBackup(entry.session(), entry.requestNumber(), entry.acknowledged());
		return this.offered;
	}

	/**
	 * This backup is to reply to the clients of entries when it executes them.
	 */
	void accept(Prepare prepare) {
		for (Entry entry : prepare.entries()) {
			if (entry.opNumber() > this.execution.executedNumber()) {
				this.execution.inFlight().leaveToBackup(entry.session(), entry.requestNumber(), entry.acknowledged());
			}
		}
	}

	/**
	 * Reply to what backups have had a tick's time for and have not acknowledged.
	 * @param acknowledged what each member has acknowledged, by member id
	 */
	void tick(IntToLongFunction acknowledged) {
		this.left.forEach((memberId, member) -> {
			long dueNumber = member.dueNumber;
			member.dueNumber = member.lastNumber;
			long reached = acknowledged.applyAsLong(memberId);
			member.late = reached < dueNumber;
			if (member.late) {
				takeBack(Math.max(reached, member.settledNumber), dueNumber);
			}
			member.settledNumber = Math.max(member.settledNumber, dueNumber);
		});
	}

	private void takeBack(long afterNumber, long lastNumber) {
		long first = Math.max(afterNumber, this.state.log().base().opNumber()) + 1;
		for (long op = first; op <= lastNumber; op++) {
			Entry entry = this.state.log().get(op);
			if (op <= this.execution.executedNumber()) {
				this.execution.replyAgain(entry);
			}
			else if (entry.operation() == Operation.COMMAND) {
				this.execution.inFlight().takeBack(entry.session(), entry.requestNumber());
			}
		}
	}

	/**
	 * What was left to a backup.
	 */
	private static final class Left {

		private long lastNumber;

		/** What the backup will have had a tick's time for at the next tick. */
		private long dueNumber;

		/** Up to here the backup has acknowledged, or the primary replies. */
		private long settledNumber;

		private boolean late;

		private Left(long settledNumber) {
			this.settledNumber = settledNumber;
		}

	}

}
