package dev.viewstamped.internal.feature.messaging;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.messaging.ListenerContainerConfigurer;
import org.apache.commons.logging.Log;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.Assert;

/**
 * Gives each listener container a {@link WaitingListener}. It does so in the first
 * lifecycle phase, when the containers of annotated methods exist but have not started.
 */
public final class ListenerContainers implements ListenerContainerConfigurer, SmartLifecycle {

	private static final Log logger = NonBlockingLog.of(ListenerContainers.class);

	private final List<Broker> brokers;

	private final GroupMonitor monitor;

	private final AtomicInteger waitingThreads = new AtomicInteger();

	private volatile boolean running;

	public ListenerContainers(List<Broker> brokers, GroupMonitor monitor) {
		this.brokers = brokers;
		this.monitor = monitor;
	}

	@Override
	public void configure(Object container) {
		ListenerContainer adapted = adapt(container).findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"%s is not a listener container of Spring for Kafka, JMS or RabbitMQ"
						.formatted(container.getClass().getName())));
		Assert.isTrue(adapted.listener() != null,
				() -> "The container for %s has no listener. Set the listener first".formatted(adapted.describe()));
		install(adapted);
	}

	private Stream<ListenerContainer> adapt(Object container) {
		return this.brokers.stream().map((broker) -> broker.adapt(container)).filter(Objects::nonNull);
	}

	private void install(ListenerContainer container) {
		Object listener = container.listener();
		if (listener != null && !(listener instanceof WaitingListener.Installed)) {
			if (container.isAsynchronous()) {
				logger.warn(
						("The listener of %s is asynchronous, so it can lose a message whose command fails during an outage. "
								+ "If it sends commands, wait for their results in the listener")
							.formatted(container.describe()));
			}
			container.install(listener,
					new WaitingListener(container, this.monitor, this.waitingThreads, System::nanoTime, Thread::sleep));
		}
	}

	public int waitingThreads() {
		return this.waitingThreads.get();
	}

	@Override
	public void start() {
		this.brokers.stream()
			.flatMap(Broker::containers)
			.forEach((container) -> adapt(container).findFirst()
				.ifPresentOrElse(this::install, () -> logger.warn(
						"The listener of a %s does not wait for the group. If it sends commands, retry a VrException without a limit"
							.formatted(container.getClass().getSimpleName()))));
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
