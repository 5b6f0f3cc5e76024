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
 * belong to the old group, nor the lock table. That table would know the session of a
 * client that lived through the restore, but not the locks that it acquired after the
 * backup. Its renewals would succeed, and it would never learn that others can acquire
 * those locks.
 */
public final class RestorableState {

	/**
	 * The fewest op-numbers that a restore skips, in case the clocks are wrong.
	 */
	private static final long MIN_SKIPPED_OPS = 1_000_000_000;

	/** A lower bound on the average time in which any group commits an op. */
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
		// Read the checkpoint, not the header: founders compare only its digest
		ProtocolSection section = Checkpoints.section(backup.checkpoint());
		this.header = backup.header();
		this.id = Checkpoints.idOf(backup.checkpoint());
		this.maps = backup.checkpoint().snapshot().forRestore(layout);
		this.layout = layout;
		this.timestampNanos = section.timestampNanos();
		this.versions = section.membership().versions();
	}

	/**
	 * Take what a witness that keeps only the log needs from the header of a backup. The
	 * full members verify the state, and propose the position and the time.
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
	 * Choose the op-number and time at which the restored group starts. It skips every
	 * op-number that the old group can have used since the backup, plus a fixed margin.
	 * Restoring the same backup again thus also skips the op-numbers of the earlier
	 * restore.
	 * @param nowNanos the time that a majority of the founders' clocks has reached
	 * @param resetsTime whether to start at that time even if the backup's is later
	 */
	public Founding foundingAt(long nowNanos, boolean resetsTime) {
		long startNanos = resetsTime ? nowNanos : Math.max(this.timestampNanos, nowNanos);
		// Date the backup by its header if its replicated time was ahead of the clocks.
		// Headers may differ between founders, but only one founder proposes the start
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
	 * Build the founding checkpoint, which is identical on all founders with state. The
	 * cost per map is constant, because the pages of a backup already have their digests.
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
		ProtocolSection section = new ProtocolSection(founding.timestampNanos(), 0, history, membership,
				new ClientTableSnapshot(List.of()));
		Snapshot founded = this.layout.afterSkipping(this.maps, this.timestampNanos,
				founding.opNumber() - this.id.opNumber());
		return Checkpoint.take(viewstamp, founded.with(ProtocolSection.NAME, section.encode()));
	}

}
