package dev.viewstamped.internal.boot.context;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupInitializer;
import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.model.ReleaseOrder;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/**
 * Runs the {@link GroupInitializer} beans and then publishes the {@link GroupReadyEvent},
 * once, when the application has started and the group has become available.
 */
public final class GroupReadyPublisher implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(GroupReadyPublisher.class);

	private static final long FIRST_PAUSE_MILLIS = 100;

	private static final long MAX_PAUSE_MILLIS = 30_000;

	private final ReplicaGroup group;

	private final ApplicationContext context;

	/** The initializers that have not succeeded yet, with their bean names. */
	private final Queue<Map.Entry<String, GroupInitializer>> initializers = new ConcurrentLinkedQueue<>();

	private final CountDownLatch available = new CountDownLatch(1);

	private final AtomicBoolean published = new AtomicBoolean();

	private final Worker worker;

	private volatile boolean stopped;

	public GroupReadyPublisher(ReplicaGroup group, ApplicationContext context) {
		this.group = group;
		this.context = context;
		this.worker = new Worker(group.threads(), "group-ready");
		group.monitor().addListener((event) -> {
			if (event.current().available()) {
				this.available.countDown();
			}
		});
	}

	@Override
	public Stage stage() {
		return Stage.APPLICATION;
	}

	@Override
	public void register(List<CandidateBean> beans) {
		IdentityHashMap<GroupInitializer, String> names = new IdentityHashMap<>();
		this.context.getBeansOfType(GroupInitializer.class).forEach((name, bean) -> names.put(bean, name));
		this.context.getBeanProvider(GroupInitializer.class)
			.orderedStream()
			.forEach((bean) -> this.initializers.add(Map.entry(names.getOrDefault(bean, bean.toString()), bean)));
	}

	@Override
	public void start() {
		this.stopped = false;
		this.worker.start(this::publishWhenAvailable);
	}

	@SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The queue is concurrent
	private void publishWhenAvailable() throws InterruptedException {
		this.available.await();
		for (Map.Entry<String, GroupInitializer> next : this.initializers) {
			runUntilSuccess(next.getKey(), next.getValue());
			this.initializers.remove(next);
		}
		try {
			if (!this.published.getAndSet(true)) {
				this.context.publishEvent(new GroupReadyEvent(this.group.monitor().status().group()));
			}
		}
		catch (RuntimeException | Error ex) {
			logger
				.error("A GroupReadyEvent listener failed. It will not be called again until the application restarts. "
						+ "Use a GroupInitializer for work that must succeed", ex);
		}
	}

	private void runUntilSuccess(String name, GroupInitializer initializer) throws InterruptedException {
		EligibilityReporter eligibility = this.group.extension(EligibilityReporter.class).orElseThrow();
		long pause = FIRST_PAUSE_MILLIS;
		while (true) {
			boolean eligible = eligibility.isEligible();
			try {
				initializer.initialize();
				return;
			}
			catch (Exception | Error ex) {
				// Do not retry after a stop, even if the initializer swallowed the
				// interrupt
				if (this.stopped) {
					throw new InterruptedException();
				}
				if (!eligible && isUnknownCommand(ex)) {
					logger.info(
							"The GroupInitializer '%s' needs a primary of this release, and is called again once the application is ready"
								.formatted(name));
					while (!eligibility.await(MAX_PAUSE_MILLIS)) {
						logger.warn(
								"The GroupInitializer '%s' still waits for the application to be ready. No runner and no indicator of the readiness group may wait for its result"
									.formatted(name));
					}
					continue;
				}
				logger.error(
						"The GroupInitializer '%s' failed, so this instance is not ready. It is called again in %s ms%s"
							.formatted(name, pause, olderRelease()),
						ex);
			}
			Thread.sleep(pause);
			pause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
		}
	}

	private static boolean isUnknownCommand(Throwable failure) {
		return NestedExceptionUtils.getMostSpecificCause(failure) instanceof CommandRejectedException rejected
				&& rejected.getReason() == CommandRejectedException.Reason.UNKNOWN_COMMAND;
	}

	/**
	 * Return a further sentence if a member runs a release that counts as newer, which
	 * keeps this instance from becoming the primary that knows its new commands.
	 */
	private String olderRelease() {
		ReplicaReport replica = this.group.node().report().replica();
		if (replica == null) {
			return "";
		}
		String own = replica.membership().upgrade().build().release();
		for (PeerReport peer : replica.peers()) {
			if (ReleaseOrder.compare(own, peer.build().release()) < 0) {
				return ". The release '%s' of this instance counts as older than '%s' of member %s, so commands that only this release knows cannot run"
					.formatted(own, peer.build().release(), peer.memberId());
			}
		}
		return "";
	}

	/**
	 * Describe the first initializer that has not succeeded, if any.
	 */
	public @Nullable String obstacle() {
		Map.Entry<String, GroupInitializer> next = this.initializers.peek();
		return (next != null)
				? "The GroupInitializer '%s' has not succeeded yet%s".formatted(next.getKey(), olderRelease()) : null;
	}

	/**
	 * Return whether the group has been available to this instance at any time.
	 */
	public boolean wasAvailable() {
		return this.available.getCount() == 0;
	}

	/**
	 * Return {@code true} until the {@link GroupReadyEvent} has been published and its
	 * listeners have returned.
	 */
	public boolean isPending() {
		return this.worker.isAlive();
	}

	@Override
	public void stop() {
		this.stopped = true;
		this.worker.stop();
	}

}
