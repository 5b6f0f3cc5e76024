package dev.viewstamped.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the other members of an embedded group. They start after the first
 * member's web server and replica. They stop after that web server has completed its
 * in-flight requests, and before the first member's replica stops.
 */
final class EmbeddedSiblings implements SmartLifecycle, DisposableBean {

	private static final int PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 256;

	private final EmbeddedLaunch launch;

	private final ConfigurableApplicationContext first;

	private final EmbeddedContexts contexts = new EmbeddedContexts();

	private volatile boolean running;

	EmbeddedSiblings(EmbeddedLaunch launch, ConfigurableApplicationContext first) {
		this.launch = launch;
		this.first = first;
	}

	@Override
	public void start() {
		Map<Integer, Supplier<ConfigurableApplicationContext>> starters = new TreeMap<>();
		for (int memberId = 1; memberId < this.launch.group().size(); memberId++) {
			int sibling = memberId;
			starters.put(sibling, () -> this.launch.start(sibling));
		}
		this.contexts.start(starters);
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		this.contexts.close();
	}

	@Override
	public void destroy() {
		this.contexts.close();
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
	 * Return the contexts of all members, including the first.
	 */
	List<ConfigurableApplicationContext> members() {
		List<ConfigurableApplicationContext> members = new ArrayList<>();
		members.add(this.first);
		members.addAll(this.contexts.running());
		return members;
	}

}
