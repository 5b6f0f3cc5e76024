package dev.viewstamped.internal.boot.context;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.boot.config.ShutdownTimeout;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Makes a shutdown wait for running {@code @Async} and {@code @Scheduled} methods while
 * they can still call the group. Spring waits for them either in a phase that follows the
 * replica's, or only as it destroys their executors. So this moves that phase ahead, and
 * then shuts the executors down. One that is set to accept later tasks stays open, and
 * those with a phase of their own are left alone.
 */
public final class ExecutorShutdown implements BeanPostProcessor, SmartLifecycle {

	private static final Log logger = NonBlockingLog.of(ExecutorShutdown.class);

	private static final int PHASE = GroupLifecycle.SERVICE_PHASE + 2;

	private static final String ACCEPTS_TASKS = "spring.task.execution.pool.shutdown.accept-tasks-after-context-close";

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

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

	private @Nullable Runnable adopt(Object bean) {
		if (bean instanceof ExecutorConfigurationSupport pool
				&& pool.getPhase() == ExecutorConfigurationSupport.DEFAULT_PHASE) {
			pool.setPhase(PHASE);
			return (pool instanceof ThreadPoolTaskExecutor executor) ? () -> finish(executor) : pool::shutdown;
		}
		if (bean instanceof SimpleAsyncTaskScheduler scheduler) {
			if (scheduler.getPhase() != SimpleAsyncTaskScheduler.DEFAULT_PHASE) {
				return null;
			}
			scheduler.setPhase(PHASE);
			return scheduler::close;
		}
		return (bean instanceof SimpleAsyncTaskExecutor executor
				&& !Binder.get(this.context.getEnvironment()).bind(ACCEPTS_TASKS, Boolean.class).orElse(false))
						? executor::close : null;
	}

	/**
	 * A pool still runs after its phase if it is set to accept later tasks or to complete
	 * all tasks. Spring keeps either open until it destroys the bean.
	 */
	private static void finish(ThreadPoolTaskExecutor pool) {
		if (!pool.isRunning()) {
			pool.shutdown();
			return;
		}
		// Look twice, because a task is briefly neither queued nor active
		int idleChecks = 0;
		while (idleChecks < 2 && !pool.getThreadPoolExecutor().isShutdown()) {
			LockSupport.parkNanos(POLL_NANOS);
			idleChecks = (pool.getQueueSize() == 0 && pool.getActiveCount() == 0) ? idleChecks + 1 : 0;
		}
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
