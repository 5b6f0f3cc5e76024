package dev.viewstamped.simulator.scenario.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D26: reads under a lease.
 * <p>
 * Our rule: a member that grants a lease sends no DoViewChange until the lease has
 * expired on its own clock, even after a restart. The primary measures the lease from the
 * time that it requested it, and allows for clocks that differ or stop. It checks the
 * lease after a read has arrived.
 */
class ReadLeaseTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final NaiveRule NOT_BOUND = NaiveRule
		.replace("(this.granted && this.state.nowNanos() < this.untilNanos)", "false");

	/**
	 * A primary with a lease serves reads even though its ConfirmView messages are lost.
	 * This also holds when a backup asks on behalf of a client.
	 */
	@Test
	void leaseReadNeedsNoRound() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.drop(A, -1, ConfirmView.class)
			.readAt(A, Consistency.LEASE)
			.later(0.02)
			.hasSucceeded()
			.readAt(B, Consistency.LEASE)
			.later(0.02)
			.hasSucceeded()
			.converges();
	}

	/**
	 * (a) B and C commit a command in view 1 while A is still the primary of view 0.
	 */
	@Test
	void isolatedPrimaryHasNoLease() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.isolate(A)
			.write()
			.succeeds()
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void readingWithoutALeaseIsCaught() {
		NaiveRule
			.replace("return elapsed < this.usableNanos && Math.abs(wallElapsed - elapsed) <= this.toleranceNanos;",
					"return true;")
			.isCaughtBy(getClass(), "isolatedPrimaryHasNoLease", "ONE-LEASE", "LINEARIZABLE-READ");
	}

	/**
	 * The backups are immediately, and wrongly, notified that A's process is gone. They
	 * leave its view, but send no DoViewChange until its lease has expired.
	 */
	@Test
	void nextViewStartsAfterLeaseExpires() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.isolate(A)
			.later(0.01)
			.reportGone(A, B)
			.reportGone(A, C)
			.writeAt(B)
			.later(0.2)
			.readAt(A, Consistency.LEASE)
			.later(0.02)
			.hasSucceeded()
			.write()
			.succeeds()
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingDoViewChangeDuringLeaseIsCaught() {
		NOT_BOUND.isCaughtBy(getClass(), "nextViewStartsAfterLeaseExpires", "ONE-LEASE", "LINEARIZABLE-READ");
	}

	/**
	 * (b) The grants from B and C arrive late, after the grants have expired and B and C
	 * have committed a command in view 1.
	 */
	@Test
	void leaseStartsWhenItIsRequested() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.hold(-1, A, ConfirmViewOk.class)
			.eventuallyHeld(C, A, ConfirmViewOk.class)
			.separate(A, B, C)
			.write()
			.succeeds()
			.release(ConfirmViewOk.class)
			.later(0.01)
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void startingLeaseAtResponseIsCaught() {
		NaiveRule
			.replace("this.state.view(), request.nanos(), request.wallNanos(),",
					"this.state.view(), this.state.nowNanos(), this.state.time().wallClockNanos(),")
			.isCaughtBy(getClass(), "leaseStartsWhenItIsRequested", "LINEARIZABLE-READ");
	}

	/**
	 * (b) A's machine is suspended. When it resumes, its monotonic clock does not show
	 * the gap.
	 */
	@Test
	void suspendedPrimaryHasNoLeaseAfterResuming() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.later(0.5)
			.isolate(A)
			.suspend(A)
			.writeAt(B)
			.succeeds()
			.resume(A)
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void trustingTheMonotonicClockIsCaught() {
		NaiveRule.replace("&& Math.abs(wallElapsed - elapsed) <= this.toleranceNanos", "")
			.isCaughtBy(getClass(), "suspendedPrimaryHasNoLeaseAfterResuming", "ONE-LEASE", "LINEARIZABLE-READ");
	}

	/**
	 * (c) Only C has granted A a lease. C's next process finds its state on disk, but no
	 * record of the grant.
	 */
	@Test
	void restartedMemberWaitsForLeaseToExpire() {
		Story.group(3)
			.durable()
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.drop(A, B, ConfirmView.class)
			.later(1)
			.kill(C)
			.restart(C)
			.isolate(A)
			.eventuallyNormalIn(0, C)
			.reportGone(A, B)
			.reportGone(A, C)
			.writeAt(B)
			.later(0.2)
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void forgettingAGrantIsCaught() {
		NaiveRule.replace("|| this.state.nowNanos() < this.inheritedUntilNanos", "")
			.isCaughtBy(getClass(), "restartedMemberWaitsForLeaseToExpire", "ONE-LEASE", "LINEARIZABLE-READ");
	}

	/**
	 * (d) A commits a command, replies, and crashes before the others learn of the
	 * commit. B holds a lease for view 1 but cannot commit the inherited entry
	 * immediately.
	 */
	@Test
	void leaseReadWaitsForInheritedEntries() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.later(2)
			.inherits(B, A, C)
			.later(0.1)
			.readAt(B, Consistency.LEASE)
			.later(0.3)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	/**
	 * (e) The group is reconfigured through B, and the new group commits a command. A is
	 * isolated and knows of neither.
	 */
	@Test
	void nextEpochStartsAfterLeaseExpires() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.join(D)
			.write()
			.succeeds()
			.later(1)
			.isolate(A)
			.later(0.01)
			.reportGone(A, B)
			.reportGone(A, C)
			.later(0.1)
			.reconfigure(B, C, D)
			.later(0.2)
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.eventuallyInEpoch(1, B, C, D)
			.write()
			.succeeds()
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void startingEpochDuringLeaseIsCaught() {
		NOT_BOUND.isCaughtBy(getClass(), "nextEpochStartsAfterLeaseExpires", "ONE-LEASE", "LINEARIZABLE-READ");
	}

	/**
	 * A primary that transfers leadership releases its lease, so the other members do not
	 * wait for it to expire.
	 */
	@Test
	void leadershipTransferReleasesLease() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.transferLeadership(A)
			.later(0.1)
			.inspect(B, (report) -> assertThat(report.role()).isEqualTo(Role.PRIMARY))
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForReleasedLeaseIsCaught() {
		NaiveRule.replace("if (left && header.from()", "if (false && header.from()")
			.isCaughtBy(getClass(), "leadershipTransferReleasesLease", "PRIMARY");
	}

	/**
	 * A primary that has been replaced may exit before its next ping.
	 */
	@Test
	void announcementOfNextEpochReleasesLease() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.join(D)
			.write()
			.succeeds()
			.later(1)
			.readAt(A, Consistency.LEASE)
			.completesWith(Outcome.OK)
			.drop(A, -1, Ping.class, Pong.class, PrepareOk.class)
			.drop(B, C, ConfirmView.class)
			.reconfigure(B, C, D)
			.later(0.05)
			.transferLeadership(B)
			.later(0.1)
			.inspect(C, (report) -> assertThat(report.role()).isEqualTo(Role.PRIMARY))
			.converges();
	}

	@Test
	@Tag("mutation")
	void releasingLeaseOnlyByPingIsCaught() {
		NaiveRule
			.replace("this.protocols.grant.onMessage(header);",
					"if (message instanceof Ping) { this.protocols.grant.onMessage(header); }")
			.isCaughtBy(getClass(), "announcementOfNextEpochReleasesLease", "PRIMARY");
	}

}
