package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.Objects;

import dev.viewstamped.HeldLock;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that use locks while a forced recovery replaces their group.
 */
class RecoveredLocksTests {

	private static final Duration SHORT = Duration.ofSeconds(2);

	private final LockWorld world = new LockWorld();

	private final LockWorld.Process first = this.world.new Process(1, false);

	private final LockWorld.Process second = this.world.new Process(1, false);

	@Test
	void leaseThatHasNotExpiredCanBeRenewed() throws Exception {
		HeldLock lock = Objects.requireNonNull(this.first.locks.tryLock("job", Duration.ZERO, SHORT));
		this.world.recover(this.world.snapshot());
		assertThat(lock.renew(SHORT)).isTrue();
	}

	@Test
	void expiredLeaseIsNotReacquiredBecauseTheLostLogMayHaveAnotherHolder() throws Exception {
		this.second.primary = true;
		HeldLock expired = Objects.requireNonNull(this.first.locks.tryLock("job", Duration.ZERO, SHORT));
		Snapshot surviving = this.world.snapshot();
		this.world.pass(SHORT.multipliedBy(2));
		HeldLock next = Objects.requireNonNull(this.second.locks.tryLock("job", Duration.ZERO));
		this.world.recover(surviving);
		assertThat(next.isHeld()).isTrue();
		assertThat(expired.renew(SHORT)).as("two holders").isFalse();
	}

}
