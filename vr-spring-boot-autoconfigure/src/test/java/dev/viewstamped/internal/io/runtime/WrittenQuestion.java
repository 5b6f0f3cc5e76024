package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.client.QueryCall;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import org.jspecify.annotations.Nullable;

/**
 * A query of bytes that callers may answer themselves.
 *
 * @param payload the bytes
 */
record WrittenQuestion(byte[] payload) implements QueryCall<QueryReply> {

	@Override
	public boolean isLeftToCallers() {
		return true;
	}

	@Override
	public @Nullable QueryReply ask(ReadableState open) {
		return open.answer(this.payload);
	}

	@Override
	public QueryReply answered(QueryReply reply) {
		return reply;
	}

}
