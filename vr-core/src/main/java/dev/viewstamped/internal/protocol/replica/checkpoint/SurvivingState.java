package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.session.ClientTableSnapshot;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.WriteSet;
import org.jspecify.annotations.Nullable;

/**
 * The state and the remaining log of a replica that has survived a lost majority. A
 * forced recovery builds its founding checkpoint from this. Immutable. Not in the paper.
 * <p>
 * Uncommitted log entries are applied too, because the lost members may have committed
 * them. As in a {@linkplain RestorableState restore}, the client table is dropped and
 * op-numbers are skipped. The locks are kept, because their holders are still running.
 *
 * @param groupId the ID of the group
 * @param state the maps before the entries
 * @param membership the membership before the entries
 * @param entries the rest of the log
 * @param last the viewstamp at which the log ends
 * @param timestampNanos the replicated time at that point
 * @param commitNumber the op-number up to which the log is known to be committed
 */
public record SurvivingState(UUID groupId, Snapshot state, Membership membership, List<Entry> entries, Viewstamp last,
		long timestampNanos, long commitNumber) {

	/**
	 * Create the surviving state from what could be read from a disk.
	 * @return the state, or {@code null} if the disk is that of a witness without state
	 */
	public static @Nullable SurvivingState of(StoredState stored) {
		Checkpoint checkpoint = stored.checkpoint();
		PersistentState persistent = stored.persistentState();
		List<Entry> entries = stored.entries();
		if (checkpoint != null && WitnessBase.isBase(checkpoint)) {
			return null;
		}
		ProtocolSection section = (checkpoint != null) ? Checkpoints.section(checkpoint) : new ProtocolSection(0, 0, 0,
				History.EMPTY, Membership.first(firstConfiguration(stored)), new ClientTableSnapshot(List.of()));
		Membership membership = section.membership();
		if (membership.epoch() == 0) {
			// A checkpoint of the first epoch has no addresses
			membership = membership.withConfiguration(firstConfiguration(stored));
		}
		Entry last = entries.isEmpty() ? null : entries.getLast();
		return new SurvivingState(persistent.groupId(), (checkpoint != null) ? checkpoint.snapshot() : Snapshot.EMPTY,
				membership, entries, (last != null) ? last.viewstamp() : section.base().viewstamp(),
				(last != null) ? last.timestampNanos() : section.timestampNanos(), persistent.commitNumber());
	}

	private static Configuration firstConfiguration(StoredState stored) {
		return stored.entries()
			.stream()
			.filter((entry) -> entry.operation() == Operation.RECONFIGURE)
			.map((entry) -> MembershipPayload.Change.decode(entry.payload()).replaced())
			.findFirst()
			.orElse(stored.persistentState().configuration());
	}

	/**
	 * Return the membership after the whole log.
	 */
	public Membership lastMembership() {
		Membership after = this.membership;
		for (Entry entry : this.entries) {
			after = LogApplier.membershipAfter(after, entry);
		}
		return after;
	}

	/**
	 * Return the standbys that could get a vote at some point of the log. The group may
	 * have continued from any of those points.
	 */
	public Set<Member> promotableStandbys() {
		Set<Standby> standbys = new LinkedHashSet<>(this.membership.standbys());
		Membership after = this.membership;
		for (Entry entry : this.entries) {
			after = LogApplier.membershipAfter(after, entry);
			standbys.addAll(after.standbys());
		}
		return standbys.stream()
			.filter((it) -> !it.leaving())
			.map((it) -> new Member(it.memberId(), it.address()))
			.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/**
	 * Return the op-number of the founding checkpoint, which is above every op-number
	 * that the old group can have used.
	 */
	public long foundingOpNumber(long nowNanos) {
		return this.last.opNumber() + RestorableState.skippedOps(nowNanos - this.timestampNanos);
	}

	/**
	 * Apply the log. This is slow, so do not call it on an event loop.
	 * @return the maps, without sections
	 */
	public Snapshot applyLog() {
		StateMaps maps = new StateMaps();
		maps.restore(this.state);
		for (Entry entry : this.entries) {
			if (entry.operation() == Operation.COMMAND) {
				WriteSet.decode(entry.payload()).applyTo(maps);
			}
		}
		return maps.snapshot();
	}

	/**
	 * Build the founding checkpoint. This is slow, so do not call it on an event loop.
	 * @param maps the result of {@link #applyLog()}
	 * @param founders the membership of the new group, which starts at that checkpoint
	 */
	public Checkpoint checkpoint(Snapshot maps, Membership founders, Succession succession, StateLayout layout) {
		Viewstamp viewstamp = founders.epochStart();
		Snapshot kept = succession.sessionsEnded() ? maps.without(layout::grantsAccess) : maps;
		if (!succession.complete()) {
			// Advance the fencing tokens past any that the old group may have issued in
			// commands that this replica never received
			kept = layout.advanceCounters(kept, this.timestampNanos, viewstamp.opNumber() - this.last.opNumber())
				.withOnlyEntry(StateLayout.RECOVERY, new byte[0],
						Long.toString(viewstamp.opNumber()).getBytes(StandardCharsets.US_ASCII));
		}
		return checkpoint(kept, founders, viewstamp);
	}

	/**
	 * Build a checkpoint without clients and without a history, at the time of the last
	 * entry, which also counts as the time of the last write.
	 */
	public Checkpoint checkpoint(Snapshot maps, Membership members, Viewstamp viewstamp) {
		ProtocolSection section = new ProtocolSection(this.timestampNanos, this.timestampNanos, 0,
				new History(viewstamp, List.of()), members, new ClientTableSnapshot(List.of()));
		return Checkpoint.take(viewstamp, maps.with(ProtocolSection.NAME, section.encode()));
	}

}
