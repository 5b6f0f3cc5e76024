package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.ListLeases;
import dev.viewstamped.internal.feature.lock.LockCommands.ListedLease;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.service.execution.ChangeFeed;
import dev.viewstamped.internal.service.execution.ChangeListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Replica-side monitor that expires lock leases that were not renewed in time. Every
 * replica records, by its own clock, when it saw the latest renewal of each lease. Only
 * the primary sends the command that expires a lease. A new primary therefore already
 * knows the age of each lease, and wall clocks do not matter.
 */
public final class LeaseWatch implements ChangeListener<LockRequestId, LockLease> {

	private static final Log logger = LogFactory.getLog(LeaseWatch.class);

	private static final long INTERVAL_MILLIS = 100;

	/** The maximum number of leases to list per query. */
	private static final int PAGE_SIZE = 1000;

	private static final LockRequestId FIRST = LockRequestId.ofSession(new UUID(0, 0));

	/** How long to wait for an expiry command to take effect before resending it. */
	private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final VrOperations operations;

	private final BooleanSupplier primary;

	private final Time time;

	private final ScheduledExecutorService background;

	private final Map<LockRequestId, Watched> leases = new ConcurrentHashMap<>();

	private final AtomicBoolean watching = new AtomicBoolean();

	/**
	 * Create a new monitor, which stays idle while there are no leases.
	 * @param operations the client for the group
	 * @param primary returns whether the local replica is the primary
	 * @param time the clocks
	 * @param background a single-threaded executor
	 */
	public LeaseWatch(VrOperations operations, BooleanSupplier primary, Time time,
			ScheduledExecutorService background) {
		this.operations = operations;
		this.primary = primary;
		this.time = time;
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
		this.background.execute(() -> readFrom(FIRST));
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
		if (this.primary.getAsBoolean()) {
			long now = this.time.monotonicNanos();
			this.leases.forEach((id, watched) -> {
				if (watched.endNanos() - now <= 0) {
					this.leases.replace(id, watched, watched.until(now + RESEND_NANOS));
					expire(id, watched.renewed());
				}
			});
		}
		this.watching.set(false);
		if (!this.leases.isEmpty() && this.watching.compareAndSet(false, true)) {
			scheduleWatch();
		}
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
				this.leases.computeIfPresent(id, (key, watched) -> (watched.renewed() == renewed) ? null : watched);
			}
		});
	}

	/**
	 * An active lease.
	 *
	 * @param renewed the op-number of the latest renewal
	 * @param ending whether the group has started to expire the lease
	 * @param endNanos when to expire the lease
	 */
	private record Watched(long renewed, boolean ending, long endNanos) {

		static Watched since(long nanos, LockLease lease) {
			long length = lease.ended() ? 0 : LeaseDeadline.expiryNanos(lease.millis());
			return new Watched(lease.renewed(), lease.ended(), nanos + length);
		}

		Watched until(long nanos) {
			return new Watched(this.renewed, this.ending, nanos);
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
