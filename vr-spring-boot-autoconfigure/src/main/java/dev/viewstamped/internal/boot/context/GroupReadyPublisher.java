package dev.viewstamped.internal.boot.context;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.Stage;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes the {@link GroupReadyEvent} once, when the application has started and the
 * group has become available.
 */
public final class GroupReadyPublisher implements GroupExtension {

	private static final Log logger = LogFactory.getLog(GroupReadyPublisher.class);

	private final ReplicaGroup group;

	private final ApplicationEventPublisher publisher;

	private final CountDownLatch available = new CountDownLatch(1);

	private final AtomicBoolean published = new AtomicBoolean();

	private volatile @Nullable Thread thread;

	public GroupReadyPublisher(ReplicaGroup group, ApplicationEventPublisher publisher) {
		this.group = group;
		this.publisher = publisher;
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
		this.thread = this.group.threads().newThread("group-ready", this::publishWhenAvailable);
		this.thread.start();
	}

	private void publishWhenAvailable() {
		try {
			this.available.await();
			if (!this.published.getAndSet(true)) {
				this.publisher.publishEvent(new GroupReadyEvent(this.group.monitor().status().group()));
			}
		}
		catch (InterruptedException ex) {
			logger.debug("The application stopped before its group was ready");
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
		Thread current = this.thread;
		return current != null && current.isAlive();
	}

	@Override
	public void stop() {
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

}
