package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import org.jspecify.annotations.Nullable;

/**
 * The part of a backup that a new group inherits, and from which each founder builds the
 * <i>founding checkpoint</i>. Not in the paper.
 * <p>
 * The group inherits the maps, the agreed versions, and the time as a lower bound unless
 * the operator resets it. It does not inherit the members and the client table, which
 * belong to the old group, nor the distributed locks. If lock sessions were restored, a
 * client that is still running could renew its session, and would believe that it still
 * holds the locks that it acquired after the backup was taken.
 */
public final class RestorableState {

	/**
	 * The minimum gap between a backup's op-number and the restored group's first one. It
	 * prevents the reuse of op-numbers even if the clocks understate the backup's age.
	 */
	private static final long MIN_SKIPPED_OPS = 1_000_000_000;

	/**
	 * No group is assumed to sustain more than one log entry per this many nanoseconds.
	 */
	private static final long NANOS_PER_OP = 1000;

	private final BackupHeader header;

	private final CheckpointId id;

	/** The maps, or {@code null} at a witness that keeps only the log. */
	private final @Nullable Snapshot maps;

	private final StateLayout layout;

	private final long timestampNanos;

	private final Versions versions;

	/**
	 * Extract the state from a backup.
	 * @throws IllegalArgumentException if the protocol's section cannot be read
	 */
	public RestorableState(BackupFile backup, StateLayout layout) {
		// Take the time and versions from the checkpoint, not the file header, because
		// only the checkpoint is verified to be the same on all founders
		ProtocolSection section = Checkpoints.section(backup.checkpoint());
		this.header = backup.header();
		this.id = Checkpoints.idOf(backup.checkpoint());
		this.maps = backup.checkpoint().snapshot().forRestore(layout);
		this.layout = layout;
		this.timestampNanos = section.timestampNanos();
		this.versions = section.membership().versions();
	}

	/**
	 * Create the state of a log-only witness, which needs only the header of the backup.
	 * The full members verify the backup's contents.
	 */
	public RestorableState(BackupHeader header) {
		this.header = header;
		this.id = new CheckpointId(header.viewstamp(), header.digest());
		this.maps = null;
		this.layout = StateLayout.UNDIVIDED;
		this.timestampNanos = header.timestampNanos();
		this.versions = header.versions();
	}

	public BackupHeader header() {
		return this.header;
	}

	public CheckpointId id() {
		return this.id;
	}

	/**
	 * Choose the op-number and time at which the restored group starts. To avoid reusing
	 * op-numbers, it skips as many as any group could have used since the backup was
	 * taken, plus a fixed margin.
	 * @param nowNanos the time that a majority of the founders' clocks has reached
	 * @param resetsTime whether to start at that time even if the backup's is later
	 */
	public Founding foundingAt(long nowNanos, boolean resetsTime) {
		long startNanos = resetsTime ? nowNanos : Math.max(this.timestampNanos, nowNanos);
		// Replicated time can be ahead of the wall clock, which would understate the
		// backup's age. Use the file header's wall-clock time if that is earlier
		long takenNanos = Math.min(this.timestampNanos, Instant.EPOCH.until(this.header.takenAt(), ChronoUnit.NANOS));
		return new Founding(this.id, this.id.opNumber() + skippedOps(nowNanos - takenNanos), startNanos);
	}

	/**
	 * Return how many op-numbers to skip: more than a group can use in the given time.
	 */
	static long skippedOps(long elapsedNanos) {
		return MIN_SKIPPED_OPS + Math.max(0, elapsedNanos) / NANOS_PER_OP;
	}

	/**
	 * Build the restored group's first checkpoint, which is identical on all founders
	 * with state. This is fast, because it reuses the digests computed for the backup.
	 * @param founders the first configuration of the new group
	 */
	public Checkpoint checkpoint(Founding founding, Configuration founders) {
		Viewstamp viewstamp = new Viewstamp(0, 0, founding.opNumber());
		History history = new History(viewstamp, List.of());
		Membership membership = Membership.first(founders).withVersions(this.versions);
		if (this.maps == null) {
			return new WitnessBase(history, founding.timestampNanos(), membership, founding.opNumber(), 0)
				.toCheckpoint();
		}
		ProtocolSection section = new ProtocolSection(founding.timestampNanos(), founding.timestampNanos(), 0, history,
				membership, new ClientTableSnapshot(List.of()));
		Snapshot founded = this.layout.advanceCounters(this.maps, this.timestampNanos,
				founding.opNumber() - this.id.opNumber());
		return Checkpoint.take(viewstamp, founded.with(ProtocolSection.NAME, section.encode()));
	}

}
