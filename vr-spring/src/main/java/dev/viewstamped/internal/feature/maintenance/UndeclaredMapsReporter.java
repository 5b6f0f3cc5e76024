package dev.viewstamped.internal.feature.maintenance;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;

/**
 * Logs the maps and migrations that this release does not declare, once the local replica
 * has caught up.
 */
public final class UndeclaredMapsReporter implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(UndeclaredMapsReporter.class);

	private static final long RETRY_MILLIS = 500;

	private final ReplicatedMaps maps;

	private final VrOperations operations;

	private final GroupMonitor monitor;

	private final Worker worker;

	public UndeclaredMapsReporter(ReplicatedMaps maps, VrOperations operations, GroupMonitor monitor,
			GroupThreads threads) {
		this.maps = maps;
		this.operations = operations;
		this.monitor = monitor;
		this.worker = new Worker(threads, "undeclared-maps");
	}

	@Override
	public void start() {
		this.worker.startResuming(this::reportWhenAvailable);
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

	private void reportWhenAvailable() throws InterruptedException {
		while (!this.monitor.status().available() || !tryReport()) {
			Thread.sleep(RETRY_MILLIS);
		}
	}

	private boolean tryReport() {

		try {
			// Read the local state instead of sending a query, which a replica that runs
			// another release might answer
			Inventory inventory = this.operations.read(ReadOptions.linearizable(),
					() -> Inventory.of(this.maps.handlers().forReading(MapStatus.MAP), this.maps));
			inventory.missingMigrations().forEach(logger::error);
			inventory.forgottenMigrations().forEach(logger::warn);
			inventory.undeclaredMaps()
				.forEach((map) -> logger
					.warn(("This release does not declare the replicated map %s. It is kept, and counts "
							+ "towards the state quota. If no release needs it any more, drop it with DELETE /actuator/vr/maps/%s")
						.formatted(map, map.name())));
			return true;
		}
		catch (VrException ex) {
			logger.debug("The state cannot be read at the moment", ex);
			return false;
		}
	}

}
