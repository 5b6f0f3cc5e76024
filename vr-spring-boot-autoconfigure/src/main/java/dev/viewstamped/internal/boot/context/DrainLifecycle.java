package dev.viewstamped.internal.boot.context;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.web.ConnectionDrain;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Drains the application's HTTP traffic while the group drains its replica. The
 * application continues to serve requests in the meantime.
 */
public final class DrainLifecycle extends GroupLifecycle {

	private final ReplicaRuntime replica;

	private final ApplicationEventPublisher publisher;

	private final @Nullable ConnectionDrain connections;

	/**
	 * Create the lifecycle.
	 * @param group the group, which must have a local replica
	 * @param publisher publishes that the application is no longer ready
	 * @param connections drains the HTTP connections, or {@code null} if there is no
	 * graceful shutdown
	 */
	public DrainLifecycle(ReplicaGroup group, ApplicationEventPublisher publisher,
			@Nullable ConnectionDrain connections) {
		super(group, Stage.TRAFFIC);
		this.replica = group.replica();
		this.publisher = publisher;
		this.connections = connections;
	}

	@Override
	public void stop() {
		AvailabilityChangeEvent.publish(this.publisher, this.replica, ReadinessState.REFUSING_TRAFFIC);
		if (this.connections != null) {
			this.connections.start();
		}
		super.stop();
		if (this.connections != null) {
			this.connections.finish();
		}
	}

}
