package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.replica.report.Status;

/**
 * Detects that this replica cannot exchange messages with its primary. If the other
 * members still reach the primary, no view change fixes that, and this replica's callers
 * would wait in vain. Only a ping response counts as contact, because it proves that both
 * directions work.
 */
public final class PrimaryLink {

	/**
	 * The view-change timeouts without a response after which the primary counts as
	 * unreachable. More than one, so that an ordinary failover can finish first.
	 */
	private static final int SILENT_TIMEOUTS = 2;

	private final ReplicaState state;

	private Status status = Status.RECOVERING;

	private long epoch;

	private long view;

	/** When the primary last responded, or when the wait for a response began. */
	private long respondedNanos;

	public PrimaryLink(ReplicaState state) {
		this.state = state;
	}

	public void on(Pong pong) {
		if (pong.header().from() == this.state.primary()) {
			restart();
		}
	}

	public void tick() {
		if (hasMoved()) {
			this.status = this.state.status();
			this.epoch = this.state.epoch();
			this.view = this.state.view();
			restart();
		}
	}

	/**
	 * Restart the timeout as if the primary had just responded.
	 */
	public void restart() {
		this.respondedNanos = this.state.nowNanos();
	}

	public boolean isBroken() {
		boolean expectsResponses = this.state.isNormal() || this.state.status() == Status.VIEW_CHANGE;
		return expectsResponses && !hasMoved() && this.state.primary() != this.state.self() && this.state.nowNanos()
				- this.respondedNanos > SILENT_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos();
	}

	private boolean hasMoved() {
		return this.status != this.state.status() || this.epoch != this.state.epoch() || this.view != this.state.view();
	}

}
