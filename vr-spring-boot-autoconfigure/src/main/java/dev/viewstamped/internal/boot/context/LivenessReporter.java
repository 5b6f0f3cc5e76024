package dev.viewstamped.internal.boot.context;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Sets the liveness state to broken when the replica can recover only through a process
 * restart. It ignores the other members, because an instance must not be restarted merely
 * for lacking a quorum.
 */
public final class LivenessReporter implements ApplicationListener<ApplicationReadyEvent> {

	private final ApplicationContext context;

	private volatile boolean broken;

	public LivenessReporter(ApplicationContext context) {
		this.context = context;
	}

	/**
	 * Report that this process needs a restart. May be called from any thread.
	 */
	public void report() {
		this.broken = true;
		AvailabilityChangeEvent.publish(this.context, LivenessState.BROKEN);
	}

	/**
	 * Set the liveness state to {@code BROKEN} again if it was set during startup,
	 * because Spring Boot sets it to {@code CORRECT} once the application has started.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (this.broken) {
			report();
		}
	}

}
