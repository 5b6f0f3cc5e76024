package dev.viewstamped.internal.boot.context;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListTimers;
import dev.viewstamped.internal.feature.timer.TimerOperations.ListedTimer;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.support.Listing;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the JVM of an application without a web server running while the group has work
 * for it, as a message listener does. A replica with peers always has work, and so does
 * an application with listeners or a {@link LeaderLifecycle}. A single replica also has
 * work while timers of the application are pending.
 */
public final class KeepAlive implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(KeepAlive.class);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

	private final ReplicaGroup group;

	/** Whether the work lasts as long as the application. */
	private boolean lasting;

	private volatile boolean running;

	/** Whether the timers have changed since the latest check began. */
	private volatile boolean changed;

	private @Nullable Thread thread;

	public KeepAlive(ReplicaGroup group) {
		this.group = group;
		// This precedes the reply to a command, so its caller cannot end the JVM first
		group.service().changes().watch("vr.timers", (_) -> hold());
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.lasting = (this.group.hasReplica() && !this.group.isOnlyReplica()) || beans.stream()
			.map(CandidateBean::type)
			.anyMatch((type) -> LeaderLifecycle.class.isAssignableFrom(type)
					|| !BeanMethod.annotatedMethods(type, ReplicatedEventListener.class).isEmpty());
	}

	@Override
	public synchronized void start() {
		this.running = this.lasting || this.group.hasReplica();
		hold();
	}

	private synchronized void hold() {
		this.changed = true;
		if (this.running && this.thread == null) {
			this.thread = Thread.ofPlatform().name("vr-keep-alive").daemon(false).start(this::waitForWork);
		}
	}

	private void waitForWork() {
		try {
			do {
				Thread.sleep(this.lasting ? Duration.ofDays(1) : CHECK_INTERVAL);
				this.changed = false;
			}
			while (this.running && (this.lasting || mayHaveTimers() || !release()));
		}
		catch (InterruptedException _) {
			logger.debug("The group no longer keeps the JVM running");
		}
	}

	private synchronized boolean release() {
		if (!this.changed) {
			this.thread = null;
		}
		return !this.changed;
	}

	private boolean mayHaveTimers() {
		GroupStatus status = this.group.monitor().status();
		if (!status.available()) {
			// Any other condition lasts until an operator acts
			GroupCondition condition = status.condition();
			return condition == null || condition.code() == Code.RECOVERING || condition.code() == Code.STUCK_LOOP;
		}
		try {
			return hasTimersOfApplication();
		}
		catch (VrException ex) {
			logger.debug("Failed to look for pending timers; retrying", ex);
			return true;
		}
	}

	private boolean hasTimersOfApplication() {
		UUID from = null;
		do {
			Listing<ListedTimer> page = this.group.operations()
				.query(new ListTimers(false, from, false), ReadOptions.stale());
			if (page.items().stream().anyMatch((timer) -> !timer.command().startsWith(LibraryNames.PREFIX))) {
				return true;
			}
			from = (page.next() != null) ? UUID.fromString(page.next()) : null;
		}
		while (from != null);
		return false;
	}

	@Override
	public synchronized void stop() {
		this.running = false;
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

}
