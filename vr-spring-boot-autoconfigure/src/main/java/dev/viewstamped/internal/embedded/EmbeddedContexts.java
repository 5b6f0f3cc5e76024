package dev.viewstamped.internal.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts, tracks and closes the application contexts of the replicas in this JVM.
 */
public final class EmbeddedContexts {

	private final Map<Integer, ConfigurableApplicationContext> contexts = new ConcurrentSkipListMap<>();

	private final Queue<FutureTask<ConfigurableApplicationContext>> launched = new ConcurrentLinkedQueue<>();

	/**
	 * Start each context on its own thread, without waiting. A new group bootstraps only
	 * once all members are running, so no context may wait for another to become ready.
	 */
	public void launch(Map<Integer, Supplier<ConfigurableApplicationContext>> starters) {
		createTomcatHome();
		starters.forEach((memberId, start) -> {
			FutureTask<ConfigurableApplicationContext> task = new FutureTask<>(() -> register(memberId, start.get()));
			this.launched.add(task);
			new Thread(task, "vr-embedded-" + memberId).start();
		});
	}

	/**
	 * Wait for the launched contexts. If any of them fails to start, all contexts are
	 * closed.
	 */
	public void awaitLaunched() {
		RuntimeException failure = drainLaunched();
		if (failure != null) {
			close();
			throw failure;
		}
	}

	private @Nullable RuntimeException drainLaunched() {
		RuntimeException failure = null;
		for (FutureTask<ConfigurableApplicationContext> task = this.launched.poll(); task != null; task = this.launched
			.poll()) {
			RuntimeException next = await(task);
			if (failure == null) {
				failure = next;
			}
			else if (next != null) {
				failure.addSuppressed(next);
			}
		}
		return failure;
	}

	/**
	 * Start one context on the calling thread. A failure does not affect the other
	 * contexts.
	 */
	public ConfigurableApplicationContext start(int memberId, Supplier<ConfigurableApplicationContext> start) {
		return register(memberId, start.get());
	}

	private ConfigurableApplicationContext register(int memberId, ConfigurableApplicationContext context) {
		this.contexts.put(memberId, context);
		return context;
	}

	private static @Nullable RuntimeException await(FutureTask<ConfigurableApplicationContext> task) {
		try {
			task.get();
			return null;
		}
		catch (ExecutionException ex) {
			return (ex.getCause() instanceof RuntimeException cause) ? cause
					: new IllegalStateException("An embedded replica failed to start", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return new IllegalStateException("Interrupted while starting the embedded replicas", ex);
		}
	}

	/**
	 * Return the context of a member.
	 * @return the context, or {@code null} if the member is not running
	 */
	public @Nullable ConfigurableApplicationContext get(int memberId) {
		return this.contexts.get(memberId);
	}

	public List<Integer> runningMembers() {
		return List.copyOf(this.contexts.keySet());
	}

	public List<ConfigurableApplicationContext> running() {
		return List.copyOf(this.contexts.values());
	}

	public void close(int memberId) {
		ConfigurableApplicationContext context = this.contexts.remove(memberId);
		if (context != null) {
			context.close();
		}
	}

	/**
	 * Close all contexts one at a time, in reverse member order, so that the remaining
	 * members can still complete the in-flight requests of the one that is closing.
	 */
	public void close() {
		// Wait for contexts that are still starting, and ignore their failures. There are
		// some only if the caller's startup has failed, which the caller reports
		drainLaunched();
		List<Integer> memberIds = runningMembers();
		for (int i = memberIds.size() - 1; i >= 0; i--) {
			close(memberIds.get(i));
		}
	}

	/**
	 * Create Tomcat's home directory, which all Tomcats in a JVM share, if it has been
	 * deleted. Otherwise Tomcats that start concurrently race to create it, and fail.
	 */
	private static void createTomcatHome() {
		String home = System.getProperty("catalina.home");
		try {
			if (home != null) {
				Files.createDirectories(Path.of(home));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to create Tomcat's home directory " + home, ex);
		}
	}

}
