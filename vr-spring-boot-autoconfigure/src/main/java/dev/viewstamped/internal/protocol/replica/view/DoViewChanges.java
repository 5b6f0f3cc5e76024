package dev.viewstamped.internal.protocol.replica.view;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

import org.jspecify.annotations.Nullable;

/**
 * The DOVIEWCHANGE messages of a view change: this replica's own, and those that it
 * receives as the new primary, from which it chooses the log of the view (§4.2 step 4).
 */
public final class DoViewChanges {

	private final ReplicaState state;

	private final Map<Integer, DoViewChange> byMember = new HashMap<>();

	private @Nullable DoViewChange own;

	DoViewChanges(ReplicaState state) {
		this.state = state;
	}

	/**
	 * What this replica says of its own log. Made once for each view, so that all that
	 * are sent for a view are the same.
	 */
	DoViewChange own() {
		DoViewChange message = this.own;
		if (message == null) {
			message = new DoViewChange(this.state.header(), this.state.crashVector(), this.state.lastNormalView(),
					this.state.log().history(), this.state.commitNumber());
			this.own = message;
		}
		return message;
	}

	/**
	 * Take what a member said last.
	 * @return what it had said before
	 */
	@Nullable DoViewChange put(int memberId, DoViewChange message) {
		return this.byMember.put(memberId, message);
	}

	void clear() {
		this.byMember.clear();
		this.own = null;
	}

	/**
	 * Whether a quorum has said something. Crash vectors are merged as messages arrive,
	 * so what is left without the lives that are over is consistent.
	 */
	boolean hasQuorumOfLiving() {
		this.byMember.values()
			.removeIf((
					message) -> message.header().incarnation() < this.state.crashVector().get(message.header().from()));
		return this.byMember.size() >= this.state.quorums().needed();
	}

	/**
	 * The log of the latest normal view, and the longest of those.
	 * @return the message that tells of it, {@code null} if there is none at all
	 */
	@Nullable DoViewChange best() {
		DoViewChange best = null;
		for (DoViewChange candidate : this.byMember.values()) {
			best = (best == null || isBetter(candidate, best)) ? candidate : best;
		}
		return best;
	}

	/**
	 * What any of the members, or this replica, knows to be committed.
	 */
	long commitNumber() {
		long commitNumber = this.state.commitNumber();
		for (DoViewChange message : this.byMember.values()) {
			commitNumber = Math.max(commitNumber, message.commitNumber());
		}
		return commitNumber;
	}

	private boolean isBetter(DoViewChange candidate, DoViewChange best) {
		if (candidate.lastNormalView() != best.lastNormalView()) {
			return candidate.lastNormalView() > best.lastNormalView();
		}
		if (candidate.history().opNumber() != best.history().opNumber()) {
			return candidate.history().opNumber() > best.history().opNumber();
		}
		return candidate.header().from() == this.state.self();
	}

}
