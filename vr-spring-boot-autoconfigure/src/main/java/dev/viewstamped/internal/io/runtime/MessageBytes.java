package dev.viewstamped.internal.io.runtime;

import java.util.List;

import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;

/**
 * Estimates the memory that a message takes: the bytes of commands, queries and results.
 * The rest of a message is small, but for what each entry of a log adds to its command.
 */
final class MessageBytes {

	private static final int BYTES_PER_ENTRY = 128;

	private MessageBytes() {
	}

	/**
	 * The size of a message.
	 * @param message the message
	 * @return the number of bytes
	 */
	static long of(Message message) {
		if (message instanceof Prepare prepare) {
			return of(prepare.entries());
		}
		if (message instanceof NewState state) {
			return of(state.entries());
		}
		if (message instanceof NewPages pages) {
			return pages.bytes();
		}
		if (message instanceof Forward forward) {
			return of(forward.message());
		}
		if (message instanceof Request request) {
			return HeapSize.ofArray(request.payload().length);
		}
		if (message instanceof Reply reply) {
			return HeapSize.ofArray(reply.result().length);
		}
		if (message instanceof QueryRequest request) {
			return HeapSize.ofArray(request.payload().length);
		}
		return (message instanceof QueryReply reply) ? HeapSize.ofArray(reply.result().length) : 0;
	}

	private static long of(List<Entry> entries) {
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += BYTES_PER_ENTRY + HeapSize.ofArray(entry.payload().length);
		}
		return bytes;
	}

}
