package dev.viewstamped.integration;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.feature.leader.MemoryLocks;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Spring Integration's {@link LockRegistryLeaderInitiator} with a
 * {@code ReplicatedLockRegistry}.
 */
class LeaderInitiatorTests {

	private static final String LOCK = "integration:imports";

	private final MemoryLocks locks = new MemoryLocks();

	private final ReplicatedLockRegistry registry = new ReplicatedLockRegistry(this.locks);

	private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

	private final LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(this.registry,
			new DefaultCandidate("copy", "imports") {
				@Override
				public void onGranted(Context context) {
					LeaderInitiatorTests.this.events.add(LeaderInitiatorTests.this.registry.fencingToken(getRole()));
				}
			});

	@BeforeEach
	void start() {
		this.initiator.setApplicationEventPublisher(this.events::add);
		this.initiator.setHeartBeatMillis(5);
		this.initiator.start();
	}

	@AfterEach
	void stop() {
		this.initiator.stop();
	}

	private void assertNext(Class<? extends AbstractLeaderEvent> event) throws InterruptedException {
		assertThat(this.events.poll(10, TimeUnit.SECONDS)).isInstanceOf(event);
	}

	/**
	 * With a JDBC registry, the initiator would never release the lock after it had lost
	 * it once.
	 */
	@Test
	void leadershipIsLostRegainedAndReleasedOnStop() throws InterruptedException {
		assertThat(this.events.poll(10, TimeUnit.SECONDS)).isEqualTo(1L);
		assertNext(OnGrantedEvent.class);
		this.locks.forceRelease(LOCK);
		assertNext(OnRevokedEvent.class);
		assertThat(this.events.poll(10, TimeUnit.SECONDS)).isEqualTo(2L);
		assertNext(OnGrantedEvent.class);
		this.initiator.stop();
		assertNext(OnRevokedEvent.class);
		Awaitility.await().until(() -> this.locks.isFree(LOCK));
	}

}
