package dev.viewstamped.internal.protocol.replica;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.checkpoint.ProtocolSection;
import dev.viewstamped.internal.protocol.replica.checkpoint.WitnessBase;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.session.ClientTable;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.WriteSet;
import org.jspecify.annotations.Nullable;

/**
 * Advances a stored checkpoint by committed entries, without a replica. The result equals
 * the checkpoint that a replica takes after those entries. A large state and its journal
 * thus need not be in the heap together. The commands must be {@link WriteSet write
 * sets}.
 */
public final class CheckpointReplay {

	private final StateMaps maps = new StateMaps();

	private final ClientTable clients = new ClientTable((_) -> {
	});

	/** Tracks the history and the time. It keeps few entries. */
	private final Log log = new Log();

	private Membership membership;

	private long lastWriteNanos;

	private long payloadBytes;

	/**
	 * Start from a checkpoint of a replica that keeps the state. The caller should
	 * release the checkpoint, so that replaced pages become garbage.
	 */
	public CheckpointReplay(Checkpoint checkpoint) {
		ProtocolSection section = Checkpoints.section(checkpoint);
		this.maps.restore(checkpoint.snapshot());
		this.clients.restore(section.clientTable());
		this.log.reset(section.base());
		this.membership = section.membership();
		this.lastWriteNanos = section.lastWriteNanos();
		this.payloadBytes = section.payloadBytes();
	}

	/** Return whether a checkpoint has a state, unlike that of a log-only witness. */
	public static boolean accepts(Checkpoint checkpoint) {
		return !WitnessBase.isBase(checkpoint);
	}

	/** Apply the next entries, which must be committed. */
	public void apply(List<Entry> entries) {
		entries.forEach(this::apply);
		this.log.truncate(this.log.opNumber());
	}

	private void apply(Entry entry) {
		this.log.append(entry);
		this.payloadBytes += entry.payload().length;
		switch (entry.operation()) {
			case REGISTER -> this.clients.register(entry);
			case ACKNOWLEDGE -> record(entry, null);
			case COMMAND -> {
				WriteSet changes = WriteSet.decode(entry.payload());
				changes.applyTo(this.maps);
				this.lastWriteNanos = entry.timestampNanos();
				record(entry, changes.reply());
			}
			default -> this.membership = LogApplier.membershipAfter(this.membership, entry);
		}
	}

	private void record(Entry entry, byte @Nullable [] result) {
		ClientTableEntry session = this.clients.find(entry.client(), entry.session());
		if (session != null) {
			this.clients.record(session, entry, result);
		}
	}

	/** Return the checkpoint after the last entry. This is slow. */
	public Checkpoint checkpoint() {
		ProtocolSection section = new ProtocolSection(this.log.lastTimestampNanos(), this.lastWriteNanos,
				this.payloadBytes, LogBase.recent(this.log.history()), this.membership, this.clients.snapshot());
		return Checkpoint.take(this.log.lastViewstamp(),
				this.maps.snapshot().with(ProtocolSection.NAME, section.encode()));
	}

}
