package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.protocol.client.ClientSessions;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;

/**
 * An input to the event loop of a replica or client, such as a received message, an
 * application call or a completed disk write.
 */
sealed interface LoopEvent {

	/** The estimated heap size of a log entry without its payload. */
	int BYTES_PER_ENTRY = 128;

	/**
	 * Return the memory that this event retains, excluding the overhead common to all
	 * events.
	 * @return the size in bytes
	 */
	default long bytes() {
		return 0;
	}

	/**
	 * Return whether this event is still valid after a long pause of the loop. Events
	 * about other processes, such as received messages, are outdated by then.
	 */
	default boolean survivesLongPause() {
		return true;
	}

	/**
	 * Reject this event, which will never be handled.
	 * @param reason the reason to report to the caller
	 */
	default void reject(String reason) {
	}

	/**
	 * Estimate the heap that a message retains. Only commands, queries, results and log
	 * entries count, because the rest of a message is small.
	 */
	private static long bytesOf(Message message) {
		return switch (message) {
			case Prepare prepare -> bytesOf(prepare.entries());
			case NewState state -> bytesOf(state.entries());
			case NewPages pages -> pages.bytes();
			case Forward forward -> bytesOf(forward.message());
			case Request request -> HeapSize.ofArray(request.payload().length);
			case Reply reply -> HeapSize.ofArray(reply.result().length);
			case QueryRequest request -> HeapSize.ofArray(request.payload().length);
			case QueryReply reply -> HeapSize.ofArray(reply.result().length);
			default -> 0;
		};
	}

	private static long bytesOf(List<Entry> entries) {
		long bytes = 0;
		for (Entry entry : entries) {
			bytes += BYTES_PER_ENTRY + HeapSize.ofArray(entry.payload().length);
		}
		return bytes;
	}

	/**
	 * An event for the replica. It is dropped if the process has no replica.
	 */
	@FunctionalInterface
	non-sealed interface ForReplica extends LoopEvent {

		void handle(Replica replica);

	}

	/**
	 * A message from another member.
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
		public boolean survivesLongPause() {
			return false;
		}

	}

	/**
	 * A message from a client.
	 *
	 * @param connection the ID of the client's connection
	 * @param message the message
	 */
	record FromClient(long connection, ClientMessage message) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			replica.onClientMessage(this.connection, this.message);
		}

		@Override
		public long bytes() {
			return bytesOf(this.message);
		}

		@Override
		public boolean survivesLongPause() {
			return false;
		}

	}

	/**
	 * A notification from the transport about another member.
	 *
	 * @param notification the callback that notifies the replica
	 */
	record AboutPeer(Consumer<Replica> notification) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			this.notification.accept(replica);
		}

		@Override
		public boolean survivesLongPause() {
			return false;
		}

	}

	/**
	 * Notification that submitted writes are durable.
	 *
	 * @param sequence the sequence number of the flush
	 */
	record Stored(long sequence) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			replica.onStored(this.sequence);
		}

	}

	/**
	 * An event for the {@link Node}, which manages this process's replica. It is
	 * delivered even while no replica is running.
	 */
	@FunctionalInterface
	non-sealed interface ForNode extends LoopEvent {

		void handle(Node node);

	}

	/**
	 * Notification that the storage has failed.
	 *
	 * @param message a description of the failure and its remedy
	 */
	record StorageFailed(String message) implements ForNode {

		@Override
		public void handle(Node node) {
			node.stop(new Condition.DiskFailed(this.message, null));
		}

	}

	/**
	 * Notification that another thread, without which the replica or client cannot work,
	 * has failed.
	 */
	record ThreadFailed(Throwable failure) implements ForNode {

		@Override
		public void handle(Node node) {
			node.stop(new Condition.Failed(Condition.Failed.Activity.OTHER_THREAD, 0, this.failure));
		}

	}

	/**
	 * A request for the applied state.
	 *
	 * @param minOpNumber the op-number that the state must include
	 * @param result receives the state, or nothing if the replica cannot supply it
	 */
	record Capture(long minOpNumber, CompletableFuture<Optional<CapturedState>> result) implements ForReplica {

		@Override
		public void handle(Replica replica) {
			if (!this.result.isDone()) {
				this.result.complete(Optional.ofNullable(replica.captureState(this.minOpNumber)));
			}
		}

		@Override
		public void reject(String reason) {
			this.result.complete(Optional.empty());
		}

	}

	/**
	 * An operator's request for a forced recovery.
	 *
	 * @param gone the members that are confirmed to be gone
	 * @param result receives the outcome
	 */
	record ForceRecovery(Set<Integer> gone, CompletableFuture<ForcedRecoveryOutcome> result) implements ForNode {

		@Override
		public void handle(Node node) {
			node.forceRecovery(this.gone, this.result::complete);
		}

		@Override
		public void reject(String reason) {
			this.result.complete(new ForcedRecoveryOutcome.Refused(ForcedRecoveryOutcome.Reason.NOT_RUNNING));
		}

	}

	/**
	 * The results of a round of discovery probes. Dropped after a long pause of the loop.
	 *
	 * @param task passes the round to the node
	 */
	record Discovered(Consumer<Node> task) implements ForNode {

		@Override
		public void handle(Node node) {
			this.task.accept(node);
		}

		@Override
		public boolean survivesLongPause() {
			return false;
		}

	}

	/**
	 * A task that must run on the loop of a running replica.
	 */
	record Task(Runnable task) implements LoopEvent {
	}

	/**
	 * The members that a client is to connect to, in addition to its initial addresses.
	 */
	record Members(List<Member> members) implements LoopEvent {
	}

	/**
	 * A message from a member to this client.
	 *
	 * @param target the member that sent the message
	 * @param message the message
	 */
	record FromMember(int target, ClientMessage message) implements LoopEvent {

		@Override
		public long bytes() {
			return bytesOf(this.message);
		}

		@Override
		public boolean survivesLongPause() {
			return false;
		}

	}

	/**
	 * A command, query or operator request from this application.
	 */
	non-sealed interface Call extends LoopEvent {

		/**
		 * Pass the call to the client session that sends it.
		 */
		void dispatch(ClientSessions sessions);

		/**
		 * Fail this call, which never reached the client session.
		 */
		@Override
		void reject(String reason);

	}

}
