package dev.viewstamped.internal.boot.context;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.boot.actuate.ReadinessCheck;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Marks the replica as eligible to vote and to be the primary once the application is
 * ready. Ignores the {@code vr} health component and
 * {@link dev.viewstamped.GroupInitializer} beans, because they may be waiting for this
 * replica to become the primary.
 */
public final class EligibilityReporter
		implements GroupExtension, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	private static final Log logger = NonBlockingLog.of(EligibilityReporter.class);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

	private static final Duration MAX_CHECK_INTERVAL = Duration.ofSeconds(2);

	private final @Nullable ReplicaRuntime replica;

	private final ApplicationContext context;

	private final Worker worker;

	private final CountDownLatch eligible = new CountDownLatch(1);

	private volatile boolean accepting;

	private volatile boolean stopped;

	private boolean hasWarned;

	public EligibilityReporter(@Nullable ReplicaRuntime replica, GroupThreads threads, ApplicationContext context) {
		this.replica = replica;
		this.context = context;
		this.worker = new Worker(threads, "eligibility");
		// Wait for readiness only in a SpringApplication, as nothing else publishes it
		if (replica != null && context instanceof ConfigurableApplicationContext configurable
				&& context.containsLocalBean("springApplicationArguments")) {
			replica.requireApplicationReadiness();
			configurable.addApplicationListener(this);
		}
		else {
			this.eligible.countDown();
		}
	}

	@Override
	public Stage stage() {
		return Stage.APPLICATION;
	}

	@Override
	public void start() {
		this.stopped = false;
		if (!isEligible()) {
			this.worker.startResuming(this::reportWhenReady);
		}
	}

	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		this.accepting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
		this.worker.unpark();
		try {
			// Delay the end of startup briefly until this replica may become the primary.
			// Code that runs next may send a command that is new in this release, which a
			// primary of the old release would reject
			if (this.accepting && !this.eligible.await(CHECK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
				logger.info(
						"This instance becomes eligible for a vote and the leadership once the health indicators of its readiness group are up");
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	private void reportWhenReady() {
		long pauseNanos = CHECK_INTERVAL.toNanos();
		while (!this.accepting || !isHealthy()) {
			LockSupport.parkNanos(pauseNanos);
			if (this.stopped) {
				return;
			}
			if (this.accepting) {
				pauseNanos = Math.min(2 * pauseNanos, MAX_CHECK_INTERVAL.toNanos());
			}
		}
		Objects.requireNonNull(this.replica).onApplicationReady();
		this.eligible.countDown();
	}

	private boolean isHealthy() {
		try {
			return this.context.getBeanProvider(ReadinessCheck.class).stream().allMatch(ReadinessCheck::passes);
		}
		catch (Exception | Error ex) {
			if (!this.hasWarned) {
				this.hasWarned = true;
				logger.warn(
						"A health indicator of the readiness group has failed, so this instance is not eligible yet",
						ex);
			}
			return false;
		}
	}

	boolean isEligible() {
		return this.eligible.getCount() == 0;
	}

	boolean await(long millis) throws InterruptedException {
		return this.eligible.await(millis, TimeUnit.MILLISECONDS);
	}

	@Override
	public void stop() {
		this.stopped = true;
		this.worker.stop();
	}

}
