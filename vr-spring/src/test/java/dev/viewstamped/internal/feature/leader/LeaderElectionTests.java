package dev.viewstamped.internal.feature.leader;

import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.LeaderLifecycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderElection} with two application instances.
 */
class LeaderElectionTests {

	private static final String ROLE = "leader:application";

	private final MemoryLocks locks = new MemoryLocks();

	private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

	private final LeaderElection first = election(new Bean("a1"), new Bean("b1"));

	private final LeaderElection second = election(new Bean("a2"), new Bean("b2"));

	private LeaderElection election(LeaderLifecycle... beans) {
		return new LeaderElection(() -> this.locks, () -> List.of(beans), MemoryLocks.LEASE, Duration.ofSeconds(30),
				Thread::new, () -> false);
	}

	@AfterEach
	void stop() {
		this.first.resign();
		this.second.resign();
	}

	private void assertNext(String... expected) throws InterruptedException {
		for (String event : expected) {
			assertThat(this.events.poll(10, TimeUnit.SECONDS)).isEqualTo(event);
		}
	}

	@Test
	void gracefulStopTransfersLeadership() throws InterruptedException {
		this.first.start();
		assertNext("a1 starts with 1", "b1 starts with 1");
		this.second.start();
		this.first.resign().thenRun(() -> this.events.add("first has stopped"));
		assertNext("b1 stops", "a1 stops");
		assertThat(List.of(this.events.take(), this.events.take(), this.events.take()))
			.containsSubsequence("a2 starts with 2", "b2 starts with 2")
			.contains("first has stopped");
	}

	@Test
	void beansStopBeforeUnrenewedLeaseExpires() throws InterruptedException {
		this.first.start();
		assertNext("a1 starts with 1", "b1 starts with 1");
		this.locks.cutOff();
		assertNext("b1 stops", "a1 stops");
		this.locks.awaitLeaseChecks(ROLE, 2);
		assertThat(this.events).as("a lock that the process has cached does not cause a restart").isEmpty();
		this.locks.connect();
		assertNext("a1 starts with 2", "b1 starts with 2");
	}

	@Test
	void leadershipIsReacquiredAfterForcedRelease() throws InterruptedException {
		this.first.start();
		assertNext("a1 starts with 1", "b1 starts with 1");
		this.locks.forceRelease(ROLE);
		assertNext("b1 stops", "a1 stops", "a1 starts with 2", "b1 starts with 2");
	}

	@Test
	void instanceWithFailingBeanYieldsLeadership() throws InterruptedException {
		LeaderElection failing = election(new Bean("a0"), new Bean("b0") {
			@Override
			public void start(long fencingToken) {
				throw new IllegalStateException("No connection");
			}
		});
		failing.start();
		assertNext("a0 starts with 1", "b0 stops", "a0 stops");
		this.second.start();
		assertNext("a2 starts with 2", "b2 starts with 2");
		failing.resign();
	}

	@Test
	void workInTheStartMethodIsInterrupted() throws InterruptedException {
		LeaderElection working = election(new Bean("a0") {
			@Override
			public void start(long fencingToken) throws InterruptedException {
				LeaderElectionTests.this.events.add("works");
				Thread.sleep(60_000);
			}
		});
		working.start();
		assertNext("works");
		working.resign();
		assertNext("a0 stops");
	}

	@Test
	void workInTheStartMethodIsInterruptedBeforeLeaseExpires() throws InterruptedException {
		LeaderElection working = election(new Bean("a0") {
			@Override
			public void start(long fencingToken) throws Exception {
				super.start(fencingToken);
				Thread.sleep(60_000);
			}
		});
		working.start();
		assertNext("a0 starts with 1");
		this.locks.cutOff();
		assertNext("a0 stops");
		working.resign();
	}

	@Test
	void allBeansThatBlockInStartAreStartedAndStopped() throws InterruptedException {
		LeaderElection working = election(new Blocking("a0"), new Blocking("b0"));
		working.start();
		assertNext("a0 starts with 1", "b0 starts with 1");
		working.resign().thenRun(() -> this.events.add("stopped"));
		assertNext("b0 stops", "a0 stops", "stopped");
	}

	@Test
	void beanThatIgnoresInterruptsIsStoppedWhenTheRoleIsLost() throws InterruptedException {
		LeaderElection working = election(new Blocking("a0"));
		working.start();
		assertNext("a0 starts with 1");
		this.locks.cutOff();
		assertNext("a0 stops");
		working.resign();
	}

	@Test
	void beanThatFinishesStartingLateIsStoppedAgainBeforeRelease() throws InterruptedException {
		Semaphore initialized = new Semaphore(0);
		LeaderElection slow = election(new Bean("a0") {
			@Override
			public void start(long fencingToken) throws Exception {
				super.start(fencingToken);
				initialized.acquireUninterruptibly();
			}
		});
		slow.start();
		assertNext("a0 starts with 1");
		slow.resign().thenRun(() -> this.events.add("stopped"));
		assertNext("a0 stops");
		assertThat(this.locks.isFree(ROLE)).isFalse();
		initialized.release();
		assertNext("a0 stops", "stopped");
	}

	@Test
	void beanThatBlocksInItsStopMethodDoesNotKeepOthersRunning() throws InterruptedException {
		Semaphore closed = new Semaphore(0);
		LeaderElection slow = election(new Bean("a0"), new Bean("b0") {
			@Override
			public void stop() {
				closed.acquireUninterruptibly();
			}
		});
		slow.start();
		assertNext("a0 starts with 1", "b0 starts with 1");
		slow.resign().thenRun(() -> this.events.add("stopped"));
		assertNext("a0 stops");
		assertThat(this.locks.isFree(ROLE)).isFalse();
		closed.release();
		assertNext("stopped");
	}

	/**
	 * A bean that blocks like a socket read, until the socket is closed.
	 */
	private final class Blocking extends Bean {

		private final Semaphore closed = new Semaphore(0);

		Blocking(String name) {
			super(name);
		}

		@Override
		public void start(long fencingToken) throws Exception {
			super.start(fencingToken);
			this.closed.acquireUninterruptibly();
			throw new SocketException("Socket closed");
		}

		@Override
		public void stop() {
			super.stop();
			this.closed.release();
		}

	}

	private class Bean implements LeaderLifecycle {

		private final String name;

		Bean(String name) {
			this.name = name;
		}

		@Override
		public void start(long fencingToken) throws Exception {
			LeaderElectionTests.this.events.add(this.name + " starts with " + fencingToken);
		}

		@Override
		public void stop() {
			LeaderElectionTests.this.events.add(this.name + " stops");
		}

	}

}
