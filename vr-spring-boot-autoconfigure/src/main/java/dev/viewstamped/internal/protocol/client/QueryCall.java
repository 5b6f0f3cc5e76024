package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import org.jspecify.annotations.Nullable;

/**
 * A read-only query that can run in two ways: serialized and sent to a replica, or
 * directly on the calling thread against a snapshot of the local replica's state.
 *
 * @param <A> the type of the answer
 */
public interface QueryCall<A> {

	/**
	 * The query as a replica gets it.
	 * @return the bytes, not to be changed
	 * @throws dev.viewstamped.CommandRejectedException if it has too many
	 */
	byte[] payload();

	/**
	 * Whether many may wait for a state to ask: the query takes little memory until then,
	 * and little time afterwards.
	 * @return {@code false} if it is better left to the replica
	 */
	boolean isLeftToCallers();

	/**
	 * Answer the query on the calling thread.
	 * @param open the state
	 * @return the answer; {@code null} if only the replica can give it
	 */
	@Nullable A ask(ReadableState open);

	/**
	 * Make something of a replica's answer. Only what takes next to no time, since the
	 * replica's loop may do it.
	 * @param reply what the replica answered
	 * @return the answer
	 */
	A answered(QueryReply reply);

}
