package dev.viewstamped.test;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.maintenance.MaintenanceExtension;
import dev.viewstamped.internal.feature.timer.TimerDispatcher;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.group.ReplicaGroup;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * Moves the time of a group under test, so that a timer of 24 hours is tested in
 * milliseconds. It is a bean in tests with {@link VrTest @VrTest} or
 * {@link EmbeddedVr @EmbeddedVr}, and {@link EmbeddedVrCluster#clock()} returns the one
 * that all members of a cluster share, in all of its groups.
 * <p>
 * The clock moves {@code CommandContext.time()}, and with it timers, the expiry of
 * entries and the expiry of HTTP sessions. It does not move {@code Instant.now()},
 * timeouts, or the leases of locks. Between calls of {@link #advance}, the time passes
 * normally.
 */
public final class VrTestClock {

	/**
	 * The limit for the clock, safely below the overflow of nanoseconds in a long.
	 */
	private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

	/**
	 * The tolerance within which work counts as due, because due times are rounded up.
	 */
	private static final long ROUNDING_NANOS = TimeUnit.MICROSECONDS.toNanos(10);

	/**
	 * {@link #advance} fails as stuck unless the test time moves at least this far within
	 * each timeout period of real time.
	 */
	private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final GroupUnderTest group;

	private final TestTime time;

	VrTestClock(GroupUnderTest group, TestTime time) {
		this.group = group;
		this.time = time;
	}

	/**
	 * Make the member with the given context follow this clock.
	 */
	void registerIn(ConfigurableApplicationContext context) {
		context.getBeanFactory().registerSingleton("vrTestTime", this.time);
		context.getBeanFactory().registerSingleton("vrTestClock", this);
	}

	/**
	 * Return the time that a command would see now.
	 * @return the current time of the group
	 */
	public Instant now() {
		return Instant.ofEpochSecond(0, this.time.nowNanos());
	}

	/**
	 * Move the time forward, in steps from one due time to the next. Each step runs the
	 * timers and expiries that are due, and waits for the event listeners. A timer sees
	 * its own due time, and the timers that it schedules run too if they are due within
	 * the duration. When this method returns, commands and queries see the new time.
	 * <p>
	 * Each {@code ONE_INSTANCE} delivery gets one attempt, also if it is waiting for a
	 * retry. If the attempt fails, this method does not wait for that event or for those
	 * behind it.
	 * @param duration how far to move; {@link Duration#ZERO} only completes the pending
	 * work
	 * @throws IllegalArgumentException if the duration is negative, or leads beyond the
	 * year 2199
	 * @throws IllegalStateException if the group is unavailable, a listener does not
	 * return, or timers keep scheduling each other without delay. The limit is 30
	 * seconds, or the timeout of the cluster. The time has then moved by a part of the
	 * duration.
	 */
	public synchronized void advance(Duration duration) {
		Assert.isTrue(!duration.isNegative() && duration.compareTo(Duration.between(now(), LATEST)) < 0,
				() -> "'duration' is %s, but must not be negative or lead beyond %s".formatted(duration, LATEST));
		Assert.state(this.group.members().stream().noneMatch((member) -> member.service().isHandling()),
				"A handler cannot advance the clock");
		this.time.pauseAt(0);
		try {
			long targetNanos = this.time.nowNanos() + duration.toNanos();
			this.group.retryDeliveries();
			this.group.primaries().forEach(VrTestClock::triggerTimer);
			runWorkDueBy(targetNanos);
			this.time.pauseAt(targetNanos);
			// Append an entry at the new time, because queries see the last entry's time
			this.group.primaries().forEach(VrTestClock::triggerTimer);
			runWorkDueBy(targetNanos);
		}
		finally {
			this.time.resume();
			this.group.members().forEach((member) -> timers(member).wake());
		}
	}

	/**
	 * Send the command that fires due timers, and wait for it. This also serves as a
	 * barrier: the command is logged even if no timer is due, so on return the primary
	 * has applied all earlier commands.
	 */
	private static void triggerTimer(ReplicaGroup primary) {
		GroupUnderTest.await(timers(primary).submit());
	}

	private void runWorkDueBy(long targetNanos) {
		long progressNanos = this.time.nowNanos();
		long startNanos = System.nanoTime();
		for (Due next = nextDue(); next.nanos() <= Math.max(targetNanos, this.time.nowNanos())
				+ ROUNDING_NANOS; next = nextDue()) {
			this.time.pauseAt(next.nanos());
			next.work().run();
			if (this.time.nowNanos() - progressNanos >= PROGRESS_NANOS) {
				progressNanos = this.time.nowNanos();
				startNanos = System.nanoTime();
			}
			Assert.state(System.nanoTime() - startNanos < this.group.timeout().toNanos(),
					() -> "Work is still due at %s after %s. Check for a timer that schedules itself without a delay"
						.formatted(now(), this.group.timeout()));
		}
	}

	private Due nextDue() {
		return this.group.whenSettled(() -> this.group.primaries()
			.stream()
			.map(VrTestClock::nextDue)
			.min(Comparator.comparingLong(Due::nanos))
			.orElseThrow());
	}

	private static Due nextDue(ReplicaGroup primary) {
		MaintenanceExtension maps = primary.extension(MaintenanceExtension.class).orElseThrow();
		Due batch = new Due(maps.dueNanos(), maps::runDue);
		Due timer = new Due(timers(primary).dueNanos(), () -> triggerTimer(primary));
		return (batch.nanos() <= timer.nanos()) ? batch : timer;
	}

	private static TimerDispatcher timers(ReplicaGroup member) {
		return member.extension(TimerExtension.class).orElseThrow().dispatcher();
	}

	/**
	 * Work, and the time at which it is due.
	 */
	private record Due(long nanos, Runnable work) {
	}

}
