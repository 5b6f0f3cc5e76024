package dev.viewstamped.internal.protocol.replica.epoch;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage.Kind;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.view.ViewChange;

/**
 * Filter that lets through messages of this replica's own epoch (§7.2). A message of an
 * earlier epoch is answered with the news of this one, and one of a later epoch leads to
 * a question for it; neither is handled, but for questions for state, which change
 * nothing, and the answers to this replica's own. Replicas without a vote are not heard
 * where votes count.
 */
public final class EpochGate {

	private final ReplicaState state;

	private final FailureDetector liveness;

	private final Epochs epochs;

	private final ViewChange viewChange;

	public EpochGate(ReplicaState state, FailureDetector liveness, Epochs epochs, ViewChange viewChange) {
		this.state = state;
		this.liveness = liveness;
		this.epochs = epochs;
		this.viewChange = viewChange;
	}

	/**
	 * Whether to handle a message of a process that belongs to no group yet.
	 */
	public boolean admitsOutsider(Header header) {
		if (header.epoch() > this.state.epoch() && this.state.status() == Status.RECOVERING) {
			this.state.formation().groupFound();
		}
		if (header.epoch() < this.state.epoch()) {
			this.epochs.announcements().tell(header.from());
			return false;
		}
		return isFromMemberOfThisEpoch(header);
	}

	/**
	 * Whether to handle a message that came to a replica without state.
	 */
	public boolean admitsToRecovering(PeerMessage message) {
		Header header = message.header();
		boolean sameGroup = !this.state.hasGroup() || header.groupId().equals(this.state.groupId());
		if (header.epoch() > this.state.epoch() && sameGroup) {
			if (message instanceof StartEpoch startEpoch) {
				this.epochs.on(startEpoch);
				return false;
			}
			// Nobody may answer what it asks in its own epoch
			this.epochs.heardOfLaterEpoch(header.from(), header.epoch());
		}
		return isFromMemberOfThisEpoch(header)
				|| ignore(message, "it belongs to another epoch, or its sender is not a member of this epoch");
	}

	private boolean isFromMemberOfThisEpoch(Header header) {
		return header.epoch() == this.state.epoch() && this.state.isMember(header.from());
	}

	/**
	 * Whether to handle a message of a living replica of this group.
	 */
	public boolean admits(PeerMessage message) {
		Header header = message.header();
		this.epochs.announcements().heard(header.from(), header.epoch());
		if (message instanceof Ping ping) {
			this.liveness.learnBuild(ping);
		}
		if (header.epoch() < this.state.epoch()) {
			return admitsOfEarlierEpoch(message);
		}
		return (header.epoch() > this.state.epoch()) ? admitsOfLaterEpoch(message) : admitsOfThisEpoch(message);
	}

	private boolean admitsOfEarlierEpoch(PeerMessage message) {
		int from = message.header().from();
		this.epochs.announcements().tell(from);
		this.liveness.heardAlive(from);
		if (message instanceof GetView getView && !this.state.participants().isReplaced(from)) {
			this.viewChange.on(getView);
			return false;
		}
		return isQuestion(message) || ignore(message, "it belongs to an earlier epoch");
	}

	private boolean admitsOfLaterEpoch(PeerMessage message) {
		Header header = message.header();
		if (message instanceof StartEpoch startEpoch) {
			this.epochs.on(startEpoch);
			return false;
		}
		if (header.epoch() != this.epochs.nextEpoch() || !isKnown(header.from())) {
			this.epochs.heardOfLaterEpoch(header.from(), header.epoch());
			return ignore(message, "it belongs to a later epoch that this replica does not know yet");
		}
		this.liveness.heard(header.from());
		this.epochs.heardOfView(header.view());
		if (message instanceof StartView startView) {
			this.epochs.on(startView);
			return false;
		}
		return isAnswer(message) || ignore(message, "this replica is still fetching the log for that epoch");
	}

	private boolean admitsOfThisEpoch(PeerMessage message) {
		int from = message.header().from();
		if (message instanceof StartEpoch startEpoch) {
			this.epochs.on(startEpoch);
			return false;
		}
		if (message instanceof EpochStarted epochStarted) {
			this.epochs.on(epochStarted);
			return false;
		}
		if (message instanceof GetEpoch) {
			return ignore(message, "its sender is already in this epoch");
		}
		if (this.state.status() == Status.TRANSITIONING || this.state.status() == Status.RETIRED) {
			if (this.state.isMember(from)) {
				this.state.followView(message.header().view());
			}
			return isQuestion(message) || (isKnown(from) && (isAnswer(message) || isSignOfLife(message)))
					|| ignore(message, "this replica is not part of the epoch");
		}
		if (this.state.isMember(from)) {
			return true;
		}
		boolean known = isKnown(from);
		if (!known && message instanceof GetView getView) {
			// A standby that this replica does not know of yet
			this.viewChange.on(getView);
			return false;
		}
		boolean replaced = this.state.participants().isReplaced(from);
		return isQuestion(message)
				|| (known
						&& (isSignOfLife(message) || (replaced ? isAnswer(message)
								: message instanceof GetView || message instanceof PrepareOk
										|| message instanceof CheckpointTaken)))
				|| ignore(message, "its sender has no vote");
	}

	/** Such a question changes nothing, so anybody may ask it at any time (D34). */
	private static boolean isQuestion(PeerMessage message) {
		return message.kind() == Kind.QUESTION;
	}

	private static boolean isAnswer(PeerMessage message) {
		return message.kind() == Kind.ANSWER || message.kind() == Kind.LOG_ANSWER;
	}

	private static boolean isSignOfLife(PeerMessage message) {
		return message.kind() == Kind.SIGN_OF_LIFE;
	}

	/**
	 * Say why a message is not handled.
	 * @return {@code false}
	 */
	private boolean ignore(PeerMessage message, String reason) {
		this.state.network().ignored(message, reason);
		return false;
	}

	private boolean isKnown(int memberId) {
		return this.state.participants().others().stream().anyMatch((other) -> other.memberId() == memberId);
	}

}
