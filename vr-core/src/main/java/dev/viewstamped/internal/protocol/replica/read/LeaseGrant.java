package dev.viewstamped.internal.protocol.replica.read;

import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * The lease that this replica has granted to a primary (§6.3.1). Until the lease expires,
 * the replica does not help to start a later view. It may leave the primary's view and
 * announce that, but it holds back its DoViewChange. An earlier incarnation of this
 * member may have granted a lease, so every incarnation starts as if it had.
 */
public final class LeaseGrant {

	private final ReplicaState state;

	/**
	 * The time until which this incarnation is bound by any lease that an earlier one
	 * granted.
	 */
	private long inheritedUntilNanos;

	private boolean inheritedCounted;

	private boolean granted;

	private long untilNanos;

	/** The header of the message in which the primary requested the lease. */
	private Header holder;

	public LeaseGrant(ReplicaState state) {
		this.state = state;
		this.holder = state.header();
		this.inheritedUntilNanos = state.nowNanos() + ReadLease.grantedNanos(state.timing().leaseNanos());
	}

	/**
	 * When the replica first becomes normal, assume again that an earlier incarnation of
	 * this member has just granted a lease, and wait for it to expire. A primary may have
	 * counted such a grant at any time until this replica had recovered.
	 */
	public void becameNormal() {
		if (!this.inheritedCounted) {
			this.inheritedCounted = true;
			this.inheritedUntilNanos = this.state.nowNanos() + ReadLease.grantedNanos(this.state.timing().leaseNanos());
		}
	}

	/**
	 * Grant a lease to the primary of this replica's view. A lease that is longer than
	 * this replica's own lease duration is refused, because a later incarnation would not
	 * wait for it to expire.
	 * @return whether the lease was granted
	 */
	boolean grant(ConfirmView message) {
		if (message.leaseNanos() == 0 || message.leaseNanos() > this.state.timing().leaseNanos()) {
			return false;
		}
		this.granted = true;
		this.holder = message.header();
		this.untilNanos = this.state.nowNanos() + ReadLease.grantedNanos(message.leaseNanos());
		return true;
	}

	/**
	 * End the granted lease if a message header shows that the primary that holds it has
	 * left its view.
	 */
	public void onMessage(Header header) {
		boolean left = header.epoch() > this.holder.epoch()
				|| (header.epoch() == this.holder.epoch() && header.view() > this.holder.view());
		if (left && header.from() == this.holder.from() && header.incarnation() == this.holder.incarnation()) {
			this.granted = false;
		}
	}

	/**
	 * Return whether a lease currently forbids this replica to help start a later view.
	 */
	public boolean isBinding() {
		return (this.granted && this.state.nowNanos() < this.untilNanos)
				|| this.state.nowNanos() < this.inheritedUntilNanos;
	}

}
