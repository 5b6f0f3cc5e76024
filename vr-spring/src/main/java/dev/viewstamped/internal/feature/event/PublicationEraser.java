package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import dev.viewstamped.Command;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;

/**
 * Removes the last {@link Publication} from the state at intervals. Listeners get events
 * from the log, and in a quiet group no later publication would overwrite them.
 */
public final class PublicationEraser implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(PublicationEraser.class);

	private final ReplicatedMap<String, ?> publications;

	private final VrOperations operations;

	private final BooleanSupplier primary;

	private final long intervalNanos;

	private final Worker worker;

	private volatile boolean paused;

	/**
	 * Create the extension of a replica, after its {@link EventExtension}.
	 * @param operations the operations of the replica's own group
	 * @param primary tells whether the replica is the primary
	 */
	@SuppressWarnings("unchecked")
	public PublicationEraser(ReplicatedMaps maps, VrOperations operations, BooleanSupplier primary, long intervalNanos,
			GroupThreads threads) {
		this.publications = (ReplicatedMap<String, ?>) Objects.requireNonNull(maps.find(EventPublisher.MAP));
		this.operations = operations;
		this.primary = primary;
		this.intervalNanos = intervalNanos;
		this.worker = new Worker(threads, "eraser");
	}

	@Override
	public List<Object> handlers() {
		return List.of(this);
	}

	@Override
	public void start() {
		this.worker.startRepeating(() -> {
			TimeUnit.NANOSECONDS.sleep(this.intervalNanos);
			eraseIfPrimary();
			return Duration.ZERO;
		});
	}

	@Override
	public void setPaused(boolean paused) {
		this.paused = paused;
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

	private void eraseIfPrimary() {
		try {
			if (!this.paused && this.primary.getAsBoolean()
					&& this.operations.read(ReadOptions.stale(), () -> this.publications.containsKey(""))) {
				this.operations.execute(new ErasePublication());
			}
		}
		catch (VrException ex) {
			logger.debug("The last published events cannot be removed at the moment", ex);
		}
	}

	@ReplicatedCommand
	void erase(ErasePublication command) {
		this.publications.remove("");
	}

	/**
	 * Command that removes the last publication.
	 */
	@ReplicatedName("vr.events.erase")
	record ErasePublication() implements Command<Void> {
	}

}
