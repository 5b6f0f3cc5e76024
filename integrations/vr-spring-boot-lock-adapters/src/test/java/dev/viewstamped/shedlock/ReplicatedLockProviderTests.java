package dev.viewstamped.shedlock;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.feature.lock.TwoProcesses;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import org.junit.jupiter.api.Tag;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Tests for {@link ReplicatedLockProvider}.
 */
@TwoProcesses
@Tag("thorough")
class ReplicatedLockProviderTests extends LockProviderContract {

	@Autowired
	private ReplicatedLockProvider localProvider;

	@Autowired
	@Qualifier("remoteLocks")
	private ReplicatedLocks remoteLocks;

	@Override
	ExtensibleLockProvider provider(int process) {
		return (process == 0) ? this.localProvider : new ReplicatedLockProvider(this.remoteLocks);
	}

}
