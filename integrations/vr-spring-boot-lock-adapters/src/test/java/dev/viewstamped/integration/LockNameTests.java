package dev.viewstamped.integration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the lock names of {@link ReplicatedLockRegistry}. After a change, two releases
 * could hold the lock of one key at the same time.
 */
class LockNameTests {

	@Test
	void shortKeyGetsAPrefix() {
		assertThat(ReplicatedLockRegistry.nameOf("orders")).isEqualTo("integration:orders");
	}

	@Test
	void longKeyIsHashed() {
		assertThat(ReplicatedLockRegistry.nameOf("k".repeat(5000)))
			.isEqualTo("integration-sha256:622b8b1d5094d382aa519349554c0ea84a43c90b4aad7ddfae8f338690c7f7ea");
	}

}
