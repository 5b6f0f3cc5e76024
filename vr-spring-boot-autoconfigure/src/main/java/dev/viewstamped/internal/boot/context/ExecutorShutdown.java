package dev.viewstamped.internal.boot.context;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

import dev.viewstamped.internal.boot.config.ShutdownTimeout;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/**
 * Makes a shutdown wait for running {@code @Async} and {@code @Scheduled} methods while
 * they can still call the group. Spring waits for them either in a phase that follows the
 * replica's, or only as it destroys their executors. So this moves that phase ahead, and
 * then shuts the executors down. Those with a phase of their own are left alone.
 */
public final class ExecutorShutdown implements BeanPostProcessor, SmartLifecycle {

	private static final Log logger = NonBlockingLog.of(ExecutorShutdown.class);

	private static final int PHASE = GroupLifecycle.SERVICE_PHASE + 2;

	/** How to shut each executor down. Schedulers go first, because they feed others. */
	private final Deque<Runnable> shutdowns = new ConcurrentLinkedDeque<>();

	private final ConfigurableApplicationContext context;

	private volatile boolean running;

	public ExecutorShutdown(ConfigurableApplicationContext context) {
		this.context = context;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		Runnable shutdown = adopt(bean);
		if (shutdown == null || (this.context.containsBeanDefinition(name)
				&& !this.context.getBeanFactory().getMergedBeanDefinition(name).isSingleton())) {
			return bean;
		}
		if (bean instanceof TaskScheduler) {
			this.shutdowns.addFirst(shutdown);
		}
		else {
			this.shutdowns.addLast(shutdown);
		}
		return bean;
	}

	private static @Nullable Runnable adopt(Object bean) {
		if (bean instanceof ExecutorConfigurationSupport pool
				&& pool.getPhase() == ExecutorConfigurationSupport.DEFAULT_PHASE) {
			pool.setPhase(PHASE);
			return pool::shutdown;
		}
		if (bean instanceof SimpleAsyncTaskScheduler scheduler) {
			if (scheduler.getPhase() != SimpleAsyncTaskScheduler.DEFAULT_PHASE) {
				return null;
			}
			scheduler.setPhase(PHASE);
		}
		return (bean instanceof SimpleAsyncTaskExecutor executor) ? executor::close : null;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		if (!this.context.isClosed() || this.shutdowns.isEmpty()) {
			return;
		}
		Duration timeout = ShutdownTimeout.of(this.context.getEnvironment(), Duration.ZERO);
		try {
			if (!Thread.ofPlatform()
				.name("vr-executor-shutdown")
				.daemon()
				.start(() -> this.shutdowns.forEach(Runnable::run))
				.join(timeout)) {
				logger.warn(
						"Tasks are still running after %s ms, and can no longer call the group. Raise spring.lifecycle.timeout-per-shutdown-phase"
							.formatted(timeout.toMillis()));
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return PHASE - 1;
	}

}
