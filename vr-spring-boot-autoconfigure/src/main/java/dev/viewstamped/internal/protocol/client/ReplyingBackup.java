package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.Request;

/**
 * A client's choice of the backup that replies to its commands instead of the primary,
 * which saves one message delay. The backup must know the way to the client: it has
 * answered the client's question for the primary on the link that there still is.
 */
final class ReplyingBackup {

	private final ClientNetwork network;

	private int target = -1;

	private int memberId = Request.PRIMARY;

	ReplyingBackup(ClientNetwork network) {
		this.network = network;
	}

	/**
	 * The backup to name in requests.
	 * @return its member id; {@link Request#PRIMARY} if there is none
	 */
	int memberId() {
		return (this.target >= 0 && isThere()) ? this.memberId : Request.PRIMARY;
	}

	/**
	 * A replica has told this client where the primary of the latest view is. The backup
	 * with the least id hears of a command first.
	 * @param from the target that has told
	 * @param location what it has told
	 */
	void located(int from, PrimaryLocation location) {
		int member = this.network.memberId(from);
		if (member >= 0 && member != location.primary() && (memberId() < 0 || member < this.memberId)) {
			this.target = from;
			this.memberId = member;
		}
	}

	/**
	 * Name nobody until a backup has told again.
	 */
	void forget() {
		this.target = -1;
		this.memberId = Request.PRIMARY;
	}

	/**
	 * Forget the backup if its link was lost. Replies may be lost with the link, so the
	 * caller has to ask for them again.
	 * @return whether it was lost
	 */
	boolean forgetIfLost() {
		boolean lost = this.target >= 0 && !isThere();
		if (lost) {
			forget();
		}
		return lost;
	}

	private boolean isThere() {
		return this.network.isConnected(this.target) && this.network.memberId(this.target) == this.memberId;
	}

}
