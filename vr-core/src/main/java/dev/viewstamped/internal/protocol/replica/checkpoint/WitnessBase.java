package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;

/**
 * The substitute for a checkpoint at a witness that keeps only the log: the position,
 * time and membership after the last entry that it has dropped. It is stored as a
 * checkpoint without maps and with a mark, so that no member mistakes it for an empty
 * state.
 *
 * @param history the viewstamps up to that entry
 * @param timestampNanos the replicated time of that entry
 * @param membership the membership after that entry
 * @param stableOpNumber the op-number up to which a quorum of full members held all
 * entries. It tells a restarted witness whether it has dropped entries beyond that
 * @param stableEpoch the epoch in which {@code stableOpNumber} is valid
 */
public record WitnessBase(History history, long timestampNanos, Membership membership, long stableOpNumber,
		long stableEpoch) {

	/** The name of the section that marks a checkpoint as a witness's base. */
	private static final String MARK = "witness";

	public Checkpoint toCheckpoint() {
		ProtocolSection section = new ProtocolSection(this.timestampNanos, 0, 0, this.history, this.membership,
				new ClientTableSnapshot(List.of()));
		byte[] mark = ByteBuffer.allocate(2 * Long.BYTES)
			.putLong(this.stableOpNumber)
			.putLong(this.stableEpoch)
			.array();
		return Checkpoint.take(section.base().viewstamp(),
				Snapshot.EMPTY.with(ProtocolSection.NAME, section.encode()).with(MARK, mark));
	}

	/**
	 * Return whether a checkpoint is a witness's base, and therefore has no state.
	 */
	public static boolean isBase(Checkpoint checkpoint) {
		return checkpoint.snapshot().section(MARK) != null;
	}

	static WitnessBase of(Checkpoint checkpoint) {
		ProtocolSection section = Checkpoints.section(checkpoint);
		ByteBuffer mark = ByteBuffer.wrap(Objects.requireNonNull(checkpoint.snapshot().section(MARK)));
		return new WitnessBase(section.history(), section.timestampNanos(), section.membership(), mark.getLong(),
				mark.getLong());
	}

}
