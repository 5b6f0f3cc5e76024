package dev.viewstamped.internal.protocol.message;

/**
 * A message from one replica to another.
 */
public sealed interface PeerMessage extends Message
		permits Ping, Pong, Prepare, PrepareOk, Commit, StartViewChange, DoViewChange, StartView, GetView, GetState,
		NewState, IncarnationRequest, IncarnationResponse, Recovery, RecoveryResponse, Hello, HelloResponse, Propose,
		Consent, Withdraw, ConfirmView, ConfirmViewOk, Forward, GetPages, NewPages, NewCheckpoint, CheckpointTaken,
		StartEpoch, EpochStarted, GetEpoch, GetReadIndex, ReadIndex {

	/**
	 * What every message between replicas says of its sender.
	 * @return the header
	 */
	Header header();

	/**
	 * Return the kind, which determines when a durable replica may send the message.
	 * @return the kind
	 */
	Kind kind();

	/**
	 * Kinds of messages. In durable mode a message waits for the disk if what it says has
	 * to be true after a crash of its sender, too.
	 */
	enum Kind {

		/**
		 * A quorum counts on it, so it waits until the disk has all that was written
		 * before.
		 */
		PROMISE,

		/**
		 * It tells the log of a view, so it waits until the disk has that its sender is
		 * normal in the view.
		 */
		LOG,

		/**
		 * It comes from a process that has no state yet, or answers one: they stand
		 * outside any group.
		 */
		OUTSIDE_GROUP,

		/**
		 * Any other message. It does not wait for the disk.
		 */
		OTHER

	}

}
