package dev.viewstamped.internal.boot.context;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.Stage;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.thread.Worker;
import org.apache.commons.logging.Log;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes the {@link GroupReadyEvent} once, when the application has started and the
 * group has become available.
 */
public final class GroupReadyPublisher implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(GroupReadyPublisher.class);

	private final ReplicaGroup group;

	private final ApplicationEventPublisher publisher;

	private final CountDownLatch available = new CountDownLatch(1);

	private final AtomicBoolean published = new AtomicBoolean();

	private final Worker worker;

	public GroupReadyPublisher(ReplicaGroup group, ApplicationEventPublisher publisher) {
		this.group = group;
		this.publisher = publisher;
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
	public void start() {
		this.worker.start(this::publishWhenAvailable);
	}

	private void publishWhenAvailable() throws InterruptedException {
		this.available.await();
		try {
			if (!this.published.getAndSet(true)) {
				this.publisher.publishEvent(new GroupReadyEvent(this.group.monitor().status().group()));
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error(
					"A GroupReadyEvent listener failed. It will not be called again until the application restarts",
					ex);
		}
	}

	/**
	 * Return whether the event is still to be published, or its listeners are running.
	 * @return {@code false} once the listeners have returned
	 */
	public boolean isPending() {
		return this.worker.isAlive();
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

}
