package dev.viewstamped.internal.protocol.client;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;

/**
 * Client-side primary discovery and failover. It tracks which replica is the primary and
 * chooses the target of each message. It trusts the latest (epoch, view) that it has seen
 * in the session's group, and maintains targets for the members of the latest epoch.
 * While the primary is unresponsive, unknown or not among the targets, messages go to
 * another replica, which forwards them.
 */
final class Routing {

	private static final int OUTDATED_INTERVALS = 3;

	private final ClientNetwork network;

	private final long locateIntervalNanos;

	private UUID groupId = Header.NO_GROUP;

	private long epoch = -1;

	private long view = -1;

	/** The member ID of the primary. */
	private int primary = -1;

	private long confirmedNanos;

	private long lastPrimaryContactNanos;

	private boolean suspected;

	private int substitute;

	private int preferred;

	/** The target that refused a request since the primary was last reported, or -1. */
	private int refusedBy = -1;

	private int locateTarget = -1;

	private long locateAtNanos;

	/**
	 * The latest epoch whose member addresses this client knows. It starts at 0, which
	 * stands for the configured addresses. It is set to -1 to force a lookup of the
	 * members if no configured address leads to the primary.
	 */
	private long locatedEpoch;

	private long reportedEpoch;

	private int groupTarget = -1;

	private long locateGroupAtNanos;

	Routing(ClientNetwork network, long locateIntervalNanos, long now) {
		this.network = network;

		this.locateIntervalNanos = Math.min(locateIntervalNanos,
				PendingOperation.MAX_TIMEOUT_NANOS / OUTDATED_INTERVALS);
		this.locateAtNanos = now;
		this.locateGroupAtNanos = now;
	}

	UUID groupId() {
		return this.groupId;
	}

	int primary(long now) {
		return (now - this.confirmedNanos <= OUTDATED_INTERVALS * this.locateIntervalNanos) ? this.primary : -1;
	}

	/**
	 * Choose the target for a message that only the primary can handle.
	 * @return the target, or -1 if none is connected
	 */
	int first() {
		int assumedPrimary = this.suspected ? -1 : primaryTarget();
		if (assumedPrimary >= 0) {
			return assumedPrimary;
		}
		if (!isConnected(this.substitute)) {
			int other = next(this.substitute);
			if (other < 0) {
				return -1;
			}
			this.substitute = other;
		}
		return this.substitute;
	}

	/**
	 * Choose the target for a message that only the primary can handle, after an attempt
	 * has failed.
	 * @return another connected target if there is one, otherwise the same target, or -1
	 * if none is connected
	 */
	int after(int target) {
		int first = first();
		if (first != target) {
			return first;
		}
		int other = next(target);
		if (other < 0) {
			return first;
		}
		this.substitute = other;
		return other;
	}

	/**
	 * Choose the target for a message that any replica can handle. The choice stays the
	 * same for as long as that replica responds.
	 * @return the target, or -1 if none is connected
	 */
	int any() {
		return isConnected(this.preferred) ? this.preferred : anyAfter(this.preferred);
	}

	int anyAfter(int target) {
		if (this.preferred == target || !isConnected(this.preferred)) {
			int other = next(target);
			if (other >= 0) {
				this.preferred = other;
			}
		}
		return isConnected(this.preferred) ? this.preferred : -1;
	}

	/**
	 * Send a message to the given target or, if that fails, to another one.
	 * @param target the preferred target
	 * @return the target that the message was sent to, or -1 if it was definitely not
	 * sent
	 */
	int send(int target, ClientMessage message) {
		if (target < 0) {
			return -1;
		}
		int candidate = target;
		int targets = this.network.targets();
		for (int i = 0; i < targets; i++) {
			if (isConnected(candidate) && this.network.send(candidate, message)) {
				return candidate;
			}
			candidate = (candidate + 1) % targets;
		}
		return -1;
	}

	/**
	 * Record that a transmission to the target timed out.
	 */
	void onTimeout(int target, long sentNanos) {
		if (this.lastPrimaryContactNanos - sentNanos <= 0) {
			suspect(target);
		}
	}

	/**
	 * Record that the target knows no primary, and therefore is not the primary itself.
	 */
	void suspect(int target) {
		if (isPrimary(target) && !this.suspected) {
			this.suspected = true;
			int other = next(target);
			this.substitute = (other >= 0) ? other : this.substitute;
		}
	}

	/**
	 * Record that a target has refused to serve or forward a request. If this client has
	 * no connection to the primary, it immediately asks that target who the primary is.
	 * The target may be a witness, which refuses every request but knows the primary.
	 */
	void onRefusal(int target, long now) {
		if (this.refusedBy < 0 && primaryTarget() < 0) {
			this.refusedBy = target;
			this.locateTarget = target - 1;
			this.locateAtNanos = now;
		}
	}

	/**
	 * Bind to a group, discarding any routing state of a different group.
	 */
	void bind(UUID groupId) {
		if (!this.groupId.equals(groupId)) {
			this.groupId = groupId;
			this.epoch = -1;
			this.view = -1;
			this.primary = -1;
			this.suspected = false;
			this.reportedEpoch = 0;
			if (this.locatedEpoch > 0) {
				this.locatedEpoch = 0;
				this.network.updateTargets(List.of());
			}
		}
	}

	/**
	 * Handle the epoch that a replica of the group reported. If it is later than the
	 * epoch whose members are known, that replica is immediately asked for the group's
	 * location.
	 * @param target the target that reported the epoch
	 */
	void onEpoch(int target, long epoch, long now) {
		if (epoch > Math.max(this.reportedEpoch, this.locatedEpoch)) {
			this.reportedEpoch = epoch;
			this.groupTarget = target - 1;
			this.locateGroupAtNanos = now;
		}
	}

	/**
	 * Handle the group location that a replica reported (VR Revisited §7.4).
	 * @return whether it names a later view than the one known so far
	 */
	boolean onGroup(GroupLocation location, long now) {
		Configuration configuration = location.membership().configuration();
		if (!location.groupId().equals(this.groupId) || configuration.epoch() <= this.locatedEpoch) {
			return false;
		}
		this.locatedEpoch = configuration.epoch();
		this.reportedEpoch = Math.max(this.reportedEpoch, this.locatedEpoch);
		this.network.updateTargets(configuration.members());
		if (!isNewer(configuration.epoch(), location.view())) {
			return false;
		}
		adopt(configuration.epoch(), location.view(), configuration.primary(location.view()), now);
		return true;
	}

	/**
	 * Handle a primary's reply to an operation that required a quorum.
	 * @param target the target that sent the reply, possibly on the primary's behalf
	 * @param epoch the primary's epoch
	 * @param view the primary's view
	 */
	void onReply(int target, long epoch, long view, long now) {
		this.refusedBy = -1;
		onEpoch(target, epoch, now);
		if (isNewer(epoch, view)) {
			// The reply is from a later view whose primary is unknown. Ask the replica
			// that delivered the reply who the primary is
			adopt(epoch, view, -1, now);
			this.substitute = target;
			this.locateTarget = target - 1;
			this.locateAtNanos = now;
		}
		if (epoch == this.epoch && view == this.view) {
			this.confirmedNanos = now;
			if (isPrimary(target)) {
				this.lastPrimaryContactNanos = now;
				this.suspected = false;
			}
		}
	}

	/**
	 * Handle the primary location that a replica reported.
	 * @param target the target that reported the location
	 * @return whether it names the primary of a later view than the one known so far
	 */
	boolean onLocation(int target, PrimaryLocation location, long now) {
		boolean newer = isNewer(location.epoch(), location.view());
		if (target == this.refusedBy && !newer && this.locatedEpoch == 0 && primaryTarget() < 0) {
			// This replica knows the primary but does not forward requests, and the
			// client has no connection to the primary. Force a lookup of all member
			// addresses
			this.locatedEpoch = -1;
		}
		this.refusedBy = -1;
		if (!newer && (location.epoch() != this.epoch || location.view() != this.view)) {
			return false;
		}
		if (newer || location.primary() != this.primary) {
			adopt(location.epoch(), location.view(), location.primary(), now);
		}
		this.confirmedNanos = now;

		if (isPrimary(target)) {
			this.suspected = false;
		}
		return newer;
	}

	void tick(UUID client, long now) {
		locatePrimary(client, now);
		locateGroup(client, now);
	}

	private void locateGroup(UUID client, long now) {
		if (this.reportedEpoch <= this.locatedEpoch || now - this.locateGroupAtNanos < 0) {
			return;
		}
		this.locateGroupAtNanos = now + this.locateIntervalNanos;
		int target = next(this.groupTarget);
		if (target < 0 && isConnected(this.groupTarget)) {
			target = this.groupTarget;
		}
		if (target >= 0 && this.network.memberId(target) >= 0) {
			this.groupTarget = target;
			this.network.send(target, new LocateGroup(client));
		}
	}

	private void locatePrimary(UUID client, long now) {
		if (now - this.locateAtNanos >= 0) {
			this.locateAtNanos = now + this.locateIntervalNanos;
			int target = next(this.locateTarget);
			if (target < 0 && isConnected(this.locateTarget)) {
				target = this.locateTarget;
			}
			if (target >= 0 && this.network.memberId(target) >= 0) {
				this.locateTarget = target;
				// A lost request is repeated after the next interval
				this.network.send(target, new LocatePrimary(client));
			}
		}
	}

	private boolean isNewer(long epoch, long view) {
		return epoch > this.epoch || (epoch == this.epoch && view > this.view);
	}

	private void adopt(long epoch, long view, int primary, long now) {
		this.epoch = epoch;
		this.view = view;
		this.primary = primary;
		this.suspected = false;
		this.lastPrimaryContactNanos = now;

	}

	private boolean isPrimary(int target) {
		return this.primary >= 0 && this.network.memberId(target) == this.primary;
	}

	private int primaryTarget() {
		for (int target = 0; target < this.network.targets(); target++) {
			if (isPrimary(target) && isConnected(target)) {
				return target;
			}
		}
		return -1;
	}

	private boolean isConnected(int target) {
		return target >= 0 && target < this.network.targets() && this.network.isConnected(target);
	}

	private int next(int target) {
		int targets = this.network.targets();
		for (int i = 1; i <= targets; i++) {
			int candidate = Math.floorMod(target + i, targets);
			if (candidate != target && this.network.isConnected(candidate)) {
				return candidate;
			}
		}
		return -1;
	}

}
