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
	 * What decides when the message may leave its sender, and who may send it.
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
		 * As {@link #LOG}, and also an {@link #ANSWER}.
		 */
		LOG_ANSWER,

		/**
		 * It brings committed state that the receiver has asked for, also from a member
		 * of another epoch.
		 */
		ANSWER,

		/**
		 * It asks for state and changes nothing, so anybody may ask at any time.
		 */
		QUESTION,

		/**
		 * It says that its sender lives, also if that is no member.
		 */
		SIGN_OF_LIFE,

		/**
		 * It comes from a process that has no state yet, or answers one: they stand
		 * outside any group.
		 */
		OUTSIDE_GROUP,

		/**
		 * It is for members of the same epoch and promises nothing.
		 */
		OTHER

	}

}
