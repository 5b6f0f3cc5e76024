package dev.viewstamped.internal.boot.context;

import org.springframework.boot.availability.ApplicationAvailability;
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

	private volatile boolean stuck;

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
	 * Report whether a stuck event loop calls for a restart. A state that is broken for
	 * another reason stays broken.
	 */
	public void reportStuckLoop(boolean needsRestart) {
		this.stuck = needsRestart;
		this.context.getBeanProvider(ApplicationAvailability.class).ifUnique((availability) -> {
			AvailabilityChangeEvent<LivenessState> last = availability.getLastChangeEvent(LivenessState.class);
			if (last != null && (last.getState() == LivenessState.CORRECT || last.getSource() == this)) {
				AvailabilityChangeEvent.publish(this.context, this,
						needsRestart ? LivenessState.BROKEN : LivenessState.CORRECT);
			}
		});
		// A fatal error may have been reported at the same time
		if (this.broken) {
			report();
		}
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
		else if (this.stuck) {
			reportStuckLoop(true);
		}
	}

}
