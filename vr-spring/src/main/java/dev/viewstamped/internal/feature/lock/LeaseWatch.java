package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.ListLeases;
import dev.viewstamped.internal.feature.lock.LockCommands.ListedLease;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Replica-side monitor that expires lock leases that were not renewed in time. Every
 * replica records, by its own clock, when it saw the latest renewal of each lease. Only
 * the primary sends the command that expires a lease. A new primary therefore already
 * knows the age of each lease, and wall clocks do not matter.
 * <p>
 * A holder measures its lease with its own clock, which may be that of any member. If the
 * local clock runs faster than the slowest member's, the monitor waits that much longer.
 */
public final class LeaseWatch implements ChangeListener<LockRequestId, LockLease> {

	private static final Log logger = NonBlockingLog.of(LeaseWatch.class);

	private static final long INTERVAL_MILLIS = 100;

	/** The maximum number of leases to list per query. */
	private static final int PAGE_SIZE = 1000;

	/** How long to wait for an expiry command to take effect before resending it. */
	private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The cap on the factor by which the wait for a lease's expiry is extended when
	 * another member's clock runs slower than the local one.
	 */
	private static final double MAX_LEAD = 2;

	private final VrOperations operations;

	private final BooleanSupplier primary;

	private final Time time;

	private final DoubleSupplier clockLead;

	private final ScheduledExecutorService background;

	private final Map<LockRequestId, Watched> leases = new ConcurrentHashMap<>();

	private final AtomicBoolean watching = new AtomicBoolean();

	/**
	 * Create a new monitor, which stays idle while there are no leases.
	 * @param operations the client for the group
	 * @param primary returns whether the local replica is the primary
	 * @param time the clocks
	 * @param clockLead returns how many times as fast as the slowest member's clock the
	 * local one runs
	 * @param background a single-threaded executor
	 */
	public LeaseWatch(VrOperations operations, BooleanSupplier primary, Time time, DoubleSupplier clockLead,
			ScheduledExecutorService background) {
		this.operations = operations;
		this.primary = primary;
		this.time = time;
		this.clockLead = clockLead;
		this.background = background;
	}

	/**
	 * Start listening for lease changes. Must be called before the replica starts.
	 * @param changes the replica's change feed
	 * @param table the local lock table
	 */
	public void listen(ChangeFeed changes, LockTable table) {
		changes.listen(table.leases(), this);
	}

	@Override
	public void onChange(Change<LockRequestId, LockLease> change) {
		LockLease lease = change.after();
		if (lease == null) {
			this.leases.remove(change.key());
		}
		else {
			track(change.key(), lease);
		}
	}

	@Override
	public void onRestore() {
		this.background.execute(() -> readFrom(RecoveryPause.ID));
	}

	/**
	 * Read all leases, starting at the given ID. A tracked lease that no longer exists is
	 * dropped when it expires locally.
	 */
	private void readFrom(LockRequestId first) {
		ListLeases page = new ListLeases(first, PAGE_SIZE);
		this.operations.submitQuery(page, ReadOptions.stale()).whenComplete((found, failure) -> {
			if (failure != null) {
				logger.debug("The lock leases cannot be read yet", failure);
				this.background.schedule(() -> readFrom(first), INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
			}
			else {
				List<ListedLease> listed = found.value();
				listed.forEach((lease) -> track(lease.id(), lease.lease()));
				if (listed.size() == PAGE_SIZE) {
					LockRequestId next = listed.get(PAGE_SIZE - 1).id().next();
					this.background.execute(() -> readFrom(next));
				}
			}
		});
	}

	private void track(LockRequestId id, LockLease lease) {
		Watched now = Watched.since(this.time.monotonicNanos(), lease);
		this.leases.merge(id, now, (before, after) -> before.isAtLeastAsRecentAs(lease) ? before : after);
		if (this.watching.compareAndSet(false, true)) {
			scheduleWatch();
		}
	}

	private void scheduleWatch() {
		this.background.schedule(this::watch, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void watch() {
		try {
			if (this.primary.getAsBoolean()) {
				expireOverdue();
			}
		}
		finally {
			this.watching.set(false);
			if (!this.leases.isEmpty() && this.watching.compareAndSet(false, true)) {
				scheduleWatch();
			}
		}
	}

	private void expireOverdue() {
		long now = this.time.monotonicNanos();
		double lead = Math.min(this.clockLead.getAsDouble(), MAX_LEAD);
		this.leases.forEach((id, watched) -> {
			if (now - watched.sinceNanos() >= watched.waitNanos() * lead) {
				this.leases.replace(id, watched, watched.resendingAfter(now));
				expire(id, watched.renewed());
			}
		});
	}

	private void expire(LockRequestId id, long renewed) {
		this.operations.submit(new EndLease(id, renewed)).whenComplete((more, failure) -> {
			if (failure != null) {
				logger.debug("Failed to end an expired lock lease; retrying", failure);
			}
			else if (more.value()) {
				expire(id, renewed);
			}
			else {
				// Stop tracking the lease unless it was renewed in the meantime
				this.leases.computeIfPresent(id, (_, watched) -> (watched.renewed() == renewed) ? null : watched);
			}
		});
	}

	/**
	 * An active lease.
	 *
	 * @param renewed the op-number of the latest renewal
	 * @param ending whether the group has started to expire the lease
	 * @param sinceNanos when the wait started
	 * @param waitNanos how long to wait before expiring the lease, by the slowest clock
	 */
	private record Watched(long renewed, boolean ending, long sinceNanos, long waitNanos) {

		static Watched since(long nanos, LockLease lease) {
			long length = lease.ended() ? 0 : LeaseDeadline.expiryNanos(lease.millis());
			return new Watched(lease.renewed(), lease.ended(), nanos, length);
		}

		Watched resendingAfter(long nanos) {
			return new Watched(this.renewed, this.ending, nanos, RESEND_NANOS);
		}

		/**
		 * Return whether this record is at least as recent as the given lease, which may
		 * come from an outdated listing.
		 */
		boolean isAtLeastAsRecentAs(LockLease lease) {
			return this.renewed > lease.renewed()
					|| (this.renewed == lease.renewed() && (this.ending || !lease.ended()));
		}

	}

}
