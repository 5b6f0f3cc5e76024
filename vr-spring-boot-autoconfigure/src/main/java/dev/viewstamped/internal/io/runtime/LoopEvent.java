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
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.Replica;

/**
 * An input to the event loop of a replica or client, such as a received message, an
 * application call or a completed disk write.
 */
sealed interface LoopEvent {

	/** The estimated heap size of a log entry without its payload. */
	int BYTES_PER_ENTRY = 128;

	/**
	 * What the event keeps in memory, without what all events do.
	 * @return the number of bytes
	 */
	default long bytes() {
		return 0;
	}

	/**
	 * Whether the event is still worth something when the loop has not run for long: it
	 * comes from this process and says nothing of others.
	 * @return {@code true} if it is
	 */
	default boolean outlivesGap() {
		return true;
	}

	/**
	 * Nobody will take the event.
	 * @param why the reason, as the caller reads it
	 */
	default void refuse(String why) {
	}

	/**
	 * Estimate the heap that a message retains. Only commands, queries, results and log
	 * entries count, because the rest of a message is small.
	 */
	private static long bytesOf(Message message) {
		if (message instanceof Prepare prepare) {
			return bytesOf(prepare.entries());
		}
		if (message instanceof NewState state) {
			return bytesOf(state.entries());
		}
		if (message instanceof NewPages pages) {
			return pages.bytes();
		}
		if (message instanceof Forward forward) {
			return bytesOf(forward.message());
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

	private static long bytesOf(List<Entry> entries) {
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += BYTES_PER_ENTRY + HeapSize.ofArray(entry.payload().length);
		}
		return bytes;
	}

	/**
	 * An event that the replica handles, and that is lost on a process without one.
	 */
	@FunctionalInterface
	non-sealed interface ForReplica extends LoopEvent {

		/**
		 * Tell the replica.
		 * @param replica the replica
		 */
		void handle(Replica replica);

	}

	/**
	 * A message of another member.
	 *
	 * @param message the message
	 */
	record FromPeer(PeerMessage message) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			replica.onMessage(this.message);
		}

		@Override
		public long bytes() {
			return bytesOf(this.message);
		}

		@Override
		public boolean outlivesGap() {
			return false;
		}

	}

	/**
	 * A message of a client at a link.
	 *
	 * @param link the link
	 * @param message the message
	 */
	record FromClient(long link, ClientMessage message) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			replica.onClientMessage(this.link, this.message);
		}

		@Override
		public long bytes() {
			return bytesOf(this.message);
		}

		@Override
		public boolean outlivesGap() {
			return false;
		}

	}

	/**
	 * What a link has found out about another member.
	 *
	 * @param finding tells the replica
	 */
	record AboutPeer(Consumer<Replica> finding) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			this.finding.accept(replica);
		}

		@Override
		public boolean outlivesGap() {
			return false;
		}

	}

	/**
	 * The disk has what was handed over to it.
	 *
	 * @param sequence the number of a flush
	 */
	record Stored(long sequence) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			replica.onStored(this.sequence);
		}

	}

	/**
	 * The disk has failed.
	 *
	 * @param message what has happened, and what the operator can do
	 */
	record StorageFailed(String message) implements LoopEvent {

	}

	/**
	 * A newer process has this member's place.
	 *
	 * @param why what was found
	 */
	record Superseded(String why) implements LoopEvent {

	}

	/**
	 * The operator wants a replica that has stopped to begin anew.
	 */
	record Repair() implements LoopEvent {

	}

	/**
	 * A message of a member to this client.
	 *
	 * @param target the member
	 * @param message the message
	 */
	record FromMember(int target, ClientMessage message) implements LoopEvent {

		@Override
		public long bytes() {
			return bytesOf(this.message);
		}

		@Override
		public boolean outlivesGap() {
			return false;
		}

	}

	/**
	 * A call of this application.
	 */
	non-sealed interface Call extends LoopEvent {

		/**
		 * Pass the call to the session.
		 * @param session the session
		 */
		void begin(ClientSession session);

		/**
		 * Fail the call, which never reached the session.
		 */
		@Override
		void refuse(String why);

	}

}
