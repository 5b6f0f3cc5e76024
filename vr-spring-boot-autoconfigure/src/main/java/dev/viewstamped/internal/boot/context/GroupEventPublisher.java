package dev.viewstamped.internal.boot.context;

import java.util.function.Consumer;

import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupMonitor;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Publishes {@link GroupEvent group events} as Spring application events. It starts
 * before the group and stops after it, so that listeners see every change.
 */
public final class GroupEventPublisher implements SmartLifecycle {

	private final GroupMonitor monitor;

	private final Consumer<GroupEvent> listener;

	private volatile boolean running;

	public GroupEventPublisher(GroupMonitor monitor, ApplicationEventPublisher publisher) {
		this.monitor = monitor;
		this.listener = publisher::publishEvent;
	}

	@Override
	public void start() {
		this.monitor.addListener(this.listener);
		this.running = true;
	}

	@Override
	public void stop() {
		this.monitor.removeListener(this.listener);
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Keep publishing while a test framework pauses the context, as the group still runs.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
