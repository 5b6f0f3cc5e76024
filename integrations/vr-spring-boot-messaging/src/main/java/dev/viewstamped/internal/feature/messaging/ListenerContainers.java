package dev.viewstamped.internal.feature.messaging;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.messaging.ListenerContainerConfigurer;
import org.apache.commons.logging.Log;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives each listener container a {@link WaitingListener}. It does so in the first
 * lifecycle phase, when the containers of annotated methods exist but have not started.
 */
public final class ListenerContainers implements ListenerContainerConfigurer, SmartLifecycle {

	private static final Log logger = NonBlockingLog.of(ListenerContainers.class);

	private static final Pattern LISTENER_ANNOTATION = Pattern.compile("(Kafka|Jms|Rabbit)(Listeners?|Handler)");

	private final List<Broker> brokers;

	private final GroupMonitor monitor;

	private final AtomicInteger waitingThreads = new AtomicInteger();

	@SuppressWarnings("ThreadLocalUsage") // One instance per application
	private final ThreadLocal<Boolean> prepared = ThreadLocal.withInitial(() -> false);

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
		if (adapted.listener() != null) {
			install(adapted);
		}
		else {
			adapted.installLater(newAdvice(adapted));
			this.prepared.set(true);
		}
	}

	boolean supports(Object container) {
		return adapt(container).findAny().isPresent();
	}

	/**
	 * Return whether this thread has configured a container without a listener since its
	 * last call.
	 */
	boolean takePrepared() {
		boolean result = this.prepared.get();
		this.prepared.remove();
		return result;
	}

	private WaitingListener newAdvice(ListenerContainer container) {
		return new WaitingListener(container, this.monitor, this.waitingThreads, System::nanoTime, Thread::sleep);
	}

	private Stream<ListenerContainer> adapt(Object container) {
		return this.brokers.stream().map((broker) -> broker.adapt(container)).filter(Objects::nonNull);
	}

	private void install(ListenerContainer container) {
		Object listener = container.listener();
		if (listener != null && !(listener instanceof WaitingListener.Installed)) {
			if (container.isAsynchronous()) {
				warnOfAsynchronous("of " + container.describe());
			}
			container.install(listener, newAdvice(container));
		}
	}

	/**
	 * Warn of listener methods with {@link Async}, which their containers cannot see.
	 */
	public static void warnOfAsyncMethods(ListableBeanFactory beans) {
		Stream.of(beans.getBeanNamesForType(Advised.class, false, false))
			.map((name) -> AopUtils.getTargetClass(beans.getBean(name)))
			.forEach(
					(type) -> ReflectionUtils.doWithMethods(type,
							(method) -> warnOfAsynchronous(ClassUtils.getQualifiedMethodName(method)),
							(method) -> (AnnotatedElementUtils.hasAnnotation(method, Async.class)
									|| AnnotatedElementUtils.hasAnnotation(type, Async.class))
									&& isListener(type, method)));
	}

	private static boolean isListener(Class<?> type, Method method) {
		return (Consumer.class.isAssignableFrom(type) && method.getName().equals("accept") && !method.isBridge())
				|| MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
					.stream()
					.anyMatch((it) -> LISTENER_ANNOTATION.matcher(it.getType().getSimpleName()).matches());
	}

	private static void warnOfAsynchronous(String listener) {
		logger.warn("The listener " + listener
				+ " is asynchronous, so it can lose a message whose command fails during an outage. "
				+ "If it sends commands, wait for their results in the listener, and do not use @Async");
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
