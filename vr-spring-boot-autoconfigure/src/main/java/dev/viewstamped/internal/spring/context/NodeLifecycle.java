package dev.viewstamped.internal.spring.context;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * {@link SmartLifecycle} adapter that runs the start and stop callbacks of a replica,
 * client or related component in a given phase.
 */
public class NodeLifecycle implements SmartLifecycle {

	/**
	 * Starts once the web server listens, and stops once it has answered the requests
	 * under way.
	 */
	public static final int PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 512;

	/** Stops before the web server refuses requests. */
	public static final int DRAIN_PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 512;

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

	private final int phase;

	private final Runnable start;

	private final Runnable stop;

	private final BooleanSupplier running;

	/**
	 * Create a life cycle.
	 * @param stop called if it runs; the wait within it is bounded by itself alone, and
	 * not by {@code spring.lifecycle.timeout-per-shutdown-phase}, which starts to count
	 * after it
	 */
	public NodeLifecycle(int phase, Runnable start, Runnable stop, BooleanSupplier running) {
		this.phase = phase;
		this.start = start;
		this.stop = stop;
		this.running = running;
	}

	public static NodeLifecycle of(Runnable start, Consumer<Duration> stop, BooleanSupplier running) {
		return new NodeLifecycle(PHASE, start, () -> stop.accept(STOP_TIMEOUT), running);
	}

	@Override
	public void start() {
		this.start.run();
	}

	@Override
	public void stop() {
		this.stop.run();
	}

	@Override
	public boolean isRunning() {
		return this.running.getAsBoolean();
	}

	/**
	 * A replica lives once, so it runs on while a test framework pauses its context.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return this.phase;
	}

}
