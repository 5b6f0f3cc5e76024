package dev.viewstamped.internal.boot.context;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.Stage;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops one {@link Stage} of a group with the application context.
 */
public class GroupLifecycle implements SmartLifecycle {

	/**
	 * The phase in which the replica or client itself runs. It starts once the web server
	 * is listening, and stops after the server has completed its in-flight requests.
	 */
	static final int SERVICE_PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 512;

	private final ReplicaGroup group;

	private final Stage stage;

	public GroupLifecycle(ReplicaGroup group, Stage stage) {
		this.group = group;
		this.stage = stage;
	}

	@Override
	public int getPhase() {
		return switch (this.stage) {
			case SERVICE -> SERVICE_PHASE;
			// Stopping this stage drains the replica, which must happen before the web
			// server refuses requests
			case TRAFFIC -> WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 512;
			// This stage needs the whole application, so it starts last and stops first
			case APPLICATION -> DEFAULT_PHASE;
		};
	}

	@Override
	public void start() {
		this.group.start(this.stage);
	}

	/**
	 * Stop the stage, blocking for at most the group's own timeouts. Spring's
	 * {@code spring.lifecycle.timeout-per-shutdown-phase} does not apply to a blocking
	 * stop.
	 */
	@Override
	public void stop() {
		this.group.stop(this.stage);
	}

	@Override
	public boolean isRunning() {
		return this.group.isRunning(this.stage);
	}

	/**
	 * When a test framework pauses the context, stop only {@link Stage#APPLICATION}. The
	 * other stages run the replica, which cannot be restarted.
	 */
	@Override
	public boolean isPauseable() {
		return this.stage == Stage.APPLICATION;
	}

}
