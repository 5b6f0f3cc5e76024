package dev.viewstamped.internal.feature.maintenance;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Logs the maps that this release does not declare, once the local replica has caught up.
 */
public final class UndeclaredMapsReporter implements GroupExtension {

	private static final Log logger = LogFactory.getLog(UndeclaredMapsReporter.class);

	private static final long RETRY_MILLIS = 500;

	private final ReplicaGroup group;

	private volatile @Nullable Thread thread;

	public UndeclaredMapsReporter(ReplicaGroup group) {
		this.group = group;
	}

	@Override
	public void start() {
		if (this.group.hasReplica()) {
			Thread started = this.group.threads().newThread("undeclared-maps", this::reportWhenAvailable);
			this.thread = started;
			started.start();
		}
	}

	@Override
	public void stop() {
		Thread running = this.thread;
		if (running != null) {
			running.interrupt();
		}
	}

	private void reportWhenAvailable() {
		try {
			while (!this.group.monitor().status().available() || !tryReport()) {
				Thread.sleep(RETRY_MILLIS);
			}
		}
		catch (InterruptedException ex) {
			logger.debug("The replica stopped before it had caught up");
		}
	}

	private boolean tryReport() {
		ReplicatedMaps maps = this.group.maps();
		try {
			// Unlike a query, a read is never answered by a replica with another release
			this.group.operations()
				.read(ReadOptions.linearizable(), () -> Inventory.of(maps.handlers().forReading(MapStatus.MAP), maps))
				.undeclaredMaps()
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
