package dev.viewstamped.internal.embedded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.embedded.demo.Demo;
import dev.viewstamped.internal.embedded.demo.LocalReplicas;
import dev.viewstamped.internal.feature.activity.DemoWrites;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextRestartedEvent;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * Runs the members of the embedded groups. It is a bean of the first context, which the
 * application itself started as member 0 of group 0. The members of all groups are
 * numbered in one sequence, starting with group 0. The demo controls only group 0.
 * <p>
 * The other members start alongside the first context, which waits for them once its own
 * web server and replica are running. They stop when it closes: after its web server has
 * completed its in-flight requests, and before its replica stops.
 * <p>
 * If member 0 crashes, the first context is stopped but stays open, so that the shutdown
 * hook or the code that holds it can still close the group. Member 0 restarts in a new
 * context, like any other member.
 */
public final class EmbeddedReplicas
		implements LocalReplicas, SmartLifecycle, ApplicationListener<ApplicationReadyEvent>, DisposableBean {

	private static final int PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 256;

	private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

	private final EmbeddedLaunch launch;

	private final ConfigurableApplicationContext first;

	private final EmbeddedContexts contexts = new EmbeddedContexts();

	private final GroupThreads threads = new GroupThreads();

	private final @Nullable Demo demo;

	/** Crashes and restarts members. */
	private final ThreadPoolExecutor executor = this.threads.cachedPool("demo");

	/** The groups of the members whose applications are running. */
	private final Map<Integer, ReplicaGroup> groups = new ConcurrentHashMap<>();

	private volatile boolean firstCrashed;

	private volatile boolean running;

	EmbeddedReplicas(EmbeddedLaunch launch, ConfigurableApplicationContext first, boolean withDemo) {
		this.launch = launch;
		this.first = first;
		this.demo = withDemo ? new Demo(this, this.executor, this.threads.scheduler(), System::nanoTime) : null;
		addDemo(first);
		// Any member may be the primary, so the others pause with a test's context
		first.addApplicationListener((event) -> {
			if (event instanceof ContextPausedEvent paused && paused.getApplicationContext() == first) {
				this.contexts.running().forEach(ConfigurableApplicationContext::pause);
			}
			else if (event instanceof ContextRestartedEvent restarted && restarted.getApplicationContext() == first) {
				this.contexts.running().forEach(ConfigurableApplicationContext::restart);
			}
		});
	}

	private void addDemo(ConfigurableApplicationContext context) {
		if (this.demo != null) {
			context.getBeanFactory().registerSingleton("vrDemo", this.demo);
			context.getBeanFactory()
				.registerSingleton("vrDemoWrites", (BuiltInFeature) (group) -> new DemoWrites(group.maps()));
		}
	}

	/**
	 * Begin to start the other members, without waiting for them.
	 */
	void launchSiblings() {
		Map<Integer, Supplier<ConfigurableApplicationContext>> starters = new TreeMap<>();
		for (int position = 1; position < this.launch.groups().size() * size(); position++) {
			starters.put(position, starter(position));
		}
		this.contexts.launch(starters);
	}

	private Supplier<ConfigurableApplicationContext> starter(int position) {
		return () -> this.launch.start(position, (context) -> {
			if (position < size()) {
				addDemo(context);
			}
		});
	}

	@Override
	public void start() {

		this.contexts.awaitLaunched();
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		if (!this.firstCrashed) {

			closeMembers();
		}
	}

	@Override
	public void destroy() {
		closeMembers();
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
		return PHASE;
	}

	/**
	 * End the demo, and close the contexts that this object has started.
	 */
	private void closeMembers() {
		this.groups.clear();
		this.threads.close();
		this.executor.shutdown();
		try {
			// Wait for restarts in progress, so that their contexts are closed too
			this.executor.awaitTermination(RESTART_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		this.contexts.close();
	}

	/**
	 * Make all members available to the demo, now that the first has finished its startup
	 * too.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (event.getApplicationContext() == this.first) {
			started(0, this.first);
			this.contexts.runningMembers()
				.forEach((memberId) -> started(memberId, Objects.requireNonNull(this.contexts.get(memberId))));
		}
	}

	private void started(int memberId, ConfigurableApplicationContext context) {
		context.getBeanProvider(ReplicaGroup.class).ifAvailable((group) -> this.groups.put(memberId, group));
	}

	@Override
	public int size() {
		return this.launch.groups().getFirst().size();
	}

	@Override
	public @Nullable VrNode node(int memberId) {
		ReplicaGroup group = this.groups.get(memberId);
		return (group != null) ? group.node() : null;
	}

	@Override
	public @Nullable VrOperations operations(int memberId) {
		ReplicaGroup group = this.groups.get(memberId);
		return (group != null) ? group.operations() : null;
	}

	@Override
	public void crash(int memberId) {
		boolean isFirst = memberId == 0 && !this.firstCrashed;
		ConfigurableApplicationContext context = isFirst ? this.first : this.contexts.get(memberId);
		ReplicaGroup group = this.groups.remove(memberId);
		if (context == null || group == null) {
			return;
		}
		group.kill();
		Objects.requireNonNull(((WebServerApplicationContext) context).getWebServer()).stop();
		// Do not wait for the application's tasks
		context.getBeanProvider(DefaultLifecycleProcessor.class)
			.ifAvailable((processor) -> processor.setTimeoutPerShutdownPhase(0));
		if (isFirst) {
			this.firstCrashed = true;
			context.stop();
			group.close();
		}
		else {
			this.contexts.close(memberId);
		}
	}

	@Override
	public void restart(int memberId) {
		started(memberId, this.contexts.start(memberId, starter(memberId)));
	}

	/**
	 * Return the contexts of the running members, ordered by group and member ID.
	 */
	public List<ConfigurableApplicationContext> members() {
		List<ConfigurableApplicationContext> members = new ArrayList<>(this.contexts.running());
		if (!this.firstCrashed) {
			members.addFirst(this.first);
		}
		return members;
	}

}
