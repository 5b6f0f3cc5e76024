package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.autopilot.fleet.ContinuityChecker.Acknowledged;
import dev.viewstamped.simulator.check.Applied;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that every acknowledged write of a durable run ends in the running group, or in
 * a directory that a restore accepts. The only excuse is that the simulator has destroyed
 * its last durable copy.
 */
final class KeptWrites {

	private final Fleet fleet;

	private final Set<Acknowledged> destroyed = new HashSet<>();

	KeptWrites(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Carry out a fault, and excuse the writes of which it leaves no durable copy. */
	void destroy(Volume victim, Runnable fault) {
		List<Acknowledged> endangered = new ArrayList<>(this.fleet.continuity().writes());
		List<StoredState> before = statesOf(victim).toList();
		endangered.removeIf((write) -> before.stream().noneMatch((state) -> holds(state, write)));
		fault.run();
		for (Volume volume : this.fleet.volumes().all()) {
			if (!endangered.isEmpty()) {
				long syncedOpNumber = volume.machine().contents().opNumber();
				volume.restorable()
					.ifPresent((state) -> endangered
						.removeIf((it) -> it.opNumber() <= syncedOpNumber && holds(state, it)));
				volume.setAside().forEach((state) -> endangered.removeIf((it) -> holds(state, it)));
			}
		}
		this.destroyed.addAll(endangered);
	}

	void checkAll() {
		List<Acknowledged> missing = new ArrayList<>(this.fleet.continuity().writes());
		missing.removeIf(this.destroyed::contains);
		this.fleet.instances()
			.stream()
			.filter(Instance::isReady)
			.forEach((it) -> missing.removeIf((write) -> hasCommitted(this.fleet.group(it.groupId()), write)));
		if (!missing.isEmpty()) {
			this.fleet.note("WRITES_ONLY_IN_DIRECTORIES");
			this.fleet.volumes()
				.all()
				.stream()
				.flatMap(KeptWrites::statesOf)
				.forEach((state) -> missing.removeIf((write) -> holds(state, write)));
		}
		check(missing.isEmpty(), "S39-WRITE-KEPT", "no group and no directory has %s",
				missing.stream().map(Acknowledged::subject).toList());
	}

	private static Stream<StoredState> statesOf(Volume volume) {
		return Stream.concat(volume.restorable().stream(), volume.setAside().stream());
	}

	private boolean holds(StoredState state, Acknowledged write) {
		long base = (state.checkpoint() != null) ? state.checkpoint().opNumber() : 0;
		if (write.opNumber() <= base) {
			return hasCommitted(this.fleet.group(state.persistentState().groupId()), write);
		}
		if (write.opNumber() > base + state.entries().size()) {
			return false;
		}
		Entry entry = state.entries().get((int) (write.opNumber() - base - 1));
		return entry.operation() == Operation.COMMAND
				&& WriteSet.decode(entry.payload()).command().equals(write.subject());
	}

	private static boolean hasCommitted(GroupChecker group, Acknowledged write) {
		Applied kept = group.safety().canon(group.id()).get(write.opNumber());
		return kept != null && kept.command().equals(write.subject());
	}

}
