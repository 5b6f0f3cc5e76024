package dev.viewstamped.internal.spring.context;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Sets the liveness state to broken when only a restart of the process can bring its
 * replica back. It knows nothing of the other members: a copy that misses a quorum must
 * not be restarted.
 */
public final class LivenessReporter implements ApplicationListener<ApplicationReadyEvent> {

	private final ApplicationContext context;

	private volatile boolean wornOut;

	public LivenessReporter(ApplicationContext context) {
		this.context = context;
	}

	/**
	 * This process should be restarted. May be called on any thread.
	 */
	public void report() {
		this.wornOut = true;
		AvailabilityChangeEvent.publish(this.context, LivenessState.BROKEN);
	}

	/** Spring Boot calls every application correct that has started. */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (this.wornOut) {
			report();
		}
	}

}
