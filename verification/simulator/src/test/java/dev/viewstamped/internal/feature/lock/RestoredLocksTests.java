package dev.viewstamped.internal.feature.lock;

import java.time.Duration;

import dev.viewstamped.HeldLock;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that use locks while their group is replaced by a restored one.
 */
class RestoredLocksTests {

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process survivor = this.world.new Process(1, false);

	private final LockWorld.Process other = this.world.new Process(1, false);

	/**
	 * A restored lock table would know the survivor's session, but not its later request.
	 * The renewals would succeed, and the lock would have two holders for good.
	 */
	@Test
	void lockThatWasAcquiredAfterTheBackupIsLost() throws Exception {
		this.survivor.locks.lock("earlier");
		BackupFile backup = this.world.backUp();
		HeldLock later = this.survivor.locks.lock("later");
		this.world.restore(backup);
		HeldLock second = this.other.locks.lock("later");
		this.world.pass(LockWorld.LEASE);
		assertThat(second.isHeld()).isTrue();
		assertThat(later.isHeld()).as("two holders").isFalse();
	}

	@Test
	@Tag("mutation")
	void restoringTheLockTableIsCaught() {
		NaiveRule.replace("return declarationOf(map).restored();", "return true;")
			.isCaughtBy(getClass(), "lockThatWasAcquiredAfterTheBackupIsLost", "two holders");
	}

	/**
	 * The time of the restored group is not ahead of the old group's.
	 */
	@Test
	void tokensExceedThoseThatWereIssuedAfterTheBackup() throws Exception {
		BackupFile withoutToken = this.world.backUp();
		long last = this.survivor.locks.lock("first").fencingToken();
		this.world.restore(withoutToken);
		this.world.resetTime();
		long raised = this.other.locks.lock("first").fencingToken();
		assertThat(raised).as("token").isGreaterThan(last + 1_000_000);
		this.world.restore(this.world.backUp());
		this.world.resetTime();
		assertThat(this.world.new Process(1, false).locks.lock("first").fencingToken()).as("token")
			.isGreaterThan(raised + 1_000_000);
	}

	@Test
	@Tag("mutation")
	void keepingTheTokenOfTheBackupIsCaught() {
		NaiveRule.replace("return this.counters.advanceCounters(maps, timestampNanos, skipped);", "return maps;")
			.isCaughtBy(getClass(), "tokensExceedThoseThatWereIssuedAfterTheBackup", "token");
	}

	@Test
	void lockInTheBackupIsFreeAndItsHolderCanAcquireLocksAgain() throws Exception {
		HeldLock before = this.survivor.locks.lock("stock");
		this.world.restore(this.world.backUp());
		assertThat(this.world.query(new ListLocks("", 10))).isEmpty();
		this.world.pass(LockWorld.LEASE.dividedBy(2));
		assertThat(before.isHeld()).isFalse();
		assertThat(this.survivor.locks.lock("stock").fencingToken()).isGreaterThan(before.fencingToken());
	}

	@Test
	void lockWithALongExplicitLeaseIsLostAsSoon() throws Exception {
		HeldLock lock = this.survivor.locks.lock("job");
		assertThat(lock.renew(Duration.ofHours(1))).isTrue();
		this.world.restore(this.world.backUp());
		this.world.pass(LockWorld.LEASE);
		assertThat(lock.isHeld()).isFalse();
	}

}
