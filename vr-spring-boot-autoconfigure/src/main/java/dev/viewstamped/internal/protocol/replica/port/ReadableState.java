package dev.viewstamped.internal.protocol.replica.port;

import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.state.StateReader;

import org.jspecify.annotations.Nullable;

/**
 * Read-only snapshot of the application state, with its op-number and lease, from which
 * threads outside the event loop answer queries.
 *
 * @param groupId the group
 * @param epoch the epoch in which it was opened
 * @param view the view in which it was opened
 * @param opNumber the last op in it
 * @param lease the lease under which it has all that anybody was told of; {@code null} if
 * there is none, or if it may lack what was committed before the view began
 * @param reader answers queries from it
 */
public record ReadableState(UUID groupId, long epoch, long view, long opNumber, @Nullable LeaseTerm lease,
		StateReader reader) {

	/**
	 * Whether a query may be answered from it, by whoever has just found it open.
	 * @param consistency how fresh the state must be
	 * @param afterOpNumber op-number that must have been executed, 0 for none
	 * @param time the clocks of the replica
	 * @return {@code false} if the replica has to be asked
	 */
	public boolean serves(Consistency consistency, long afterOpNumber, Time time) {
		LeaseTerm held = this.lease;
		return this.opNumber >= afterOpNumber && switch (consistency) {
			case STALE, CAUSAL -> true;
			case LEASE -> held != null && held.lasts(time);
			case LINEARIZABLE -> false;
		};
	}

	/**
	 * Answer a query from it.
	 * @param query the query, not to be changed
	 * @return the answer, to no client and query number in particular; {@code null} if
	 * the replica has to be asked
	 */
	public @Nullable QueryReply answer(byte[] query) {
		byte[] result = this.reader.read(query);
		return (result == null || result.length > QueryReply.MAX_RESULT_BYTES) ? null
				: new QueryReply(this.groupId, Header.NO_GROUP, 0, this.epoch, this.view, this.opNumber, result);
	}

}
