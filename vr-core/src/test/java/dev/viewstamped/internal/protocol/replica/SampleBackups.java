package dev.viewstamped.internal.protocol.replica;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.checkpoint.ProtocolSection;
import dev.viewstamped.internal.protocol.replica.checkpoint.RestorableState;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * Creates and restores backups without a running group.
 */
public final class SampleBackups {

	private static final Configuration OLD_MEMBERS = new Configuration(2,
			List.of(new Member(4, "old4:8080"), new Member(7, "old7:8080"), new Member(9, "old9:8080")));

	private SampleBackups() {
	}

	/**
	 * Create a backup of a group named {@code old} that is in view 3 of epoch 2.
	 */
	public static BackupFile of(Snapshot state, long opNumber, long timestampNanos, Versions versions) {
		Viewstamp viewstamp = new Viewstamp(OLD_MEMBERS.epoch(), 3, opNumber);
		ProtocolSection section = new ProtocolSection(timestampNanos, timestampNanos, 0,
				new History(viewstamp, List.of()), Membership.first(OLD_MEMBERS).withVersions(versions),
				new ClientTableSnapshot(List.of()));
		return BackupFile.of("old", new UUID(1, 2), timestampNanos, versions, Instant.ofEpochSecond(0, timestampNanos),
				Checkpoint.take(viewstamp, state.with("replica", section.encode())));
	}

	/**
	 * Return the founding checkpoint of a group of one that restores a backup.
	 */
	public static Checkpoint restore(BackupFile backup, StateLayout layout, long nowNanos) {
		RestorableState state = new RestorableState(backup, layout);
		return state.checkpoint(state.foundingAt(nowNanos, false),
				new Configuration(0, List.of(new Member(0, "new:8080"))));
	}

}
