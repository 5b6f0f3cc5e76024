package dev.viewstamped.internal.protocol.message;

/**
 * A message from one replica to another.
 */
public sealed interface PeerMessage extends Message permits Ping, Pong, Prepare, PrepareOk, Commit, Synced,
		StartViewChange, DoViewChange, StartView, GetView, GetState, NewState, IncarnationRequest, IncarnationResponse,
		Recovery, RecoveryResponse, Hello, HelloResponse, Propose, Consent, Withdraw, ConfirmView, ConfirmViewOk,
		Forward, GetPages, SlowDown, NewPages, NewCheckpoint, NewBase, CheckpointTaken, StartEpoch, EpochStarted,
		GetEpoch, GetReadIndex, ReadIndex, ProposeSuccessor, SuccessorVote, Rejoin {

	Header header();

	/**
	 * Return the kind, which determines when a durable replica may send the message.
	 */
	Kind kind();

	/**
	 * The kinds of messages. In durable mode, a message is held back until the disk is
	 * synced if its content must remain true after the sender crashes.
	 */
	enum Kind {

		/**
		 * A message that a quorum relies on. It is held back until all earlier writes are
		 * on disk.
		 */
		BINDING,

		/**
		 * A message that carries the log of a view. It is held back until the sender's
		 * normal status in that view is on disk.
		 */
		LOG,

		/**
		 * A message from or to a process that has no state yet, and therefore belongs to
		 * no group.
		 */
		OUTSIDE_GROUP,

		/**
		 * Any other message. It does not wait for the disk.
		 */
		OTHER

	}

}
