package dev.viewstamped.simulator.check;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.ReplicaChangeDetector;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Shows the incarnations of one member to the {@link StateChecker} of their group, in a
 * run that checks the results of its own service. The checks of logs, views, epochs,
 * disks, checkpoints and client tables apply.
 */
public final class CheckedMember implements SimulatedMachine.Listener {

	private static final AppliedHistory NO_COMMANDS = AppliedHistory.all(List.of());

	private final int memberId;

	/** The checker of each group, which all members share. */
	private final Map<UUID, StateChecker> checkers;

	private int incarnations;

	private @Nullable Running running;

	/** The checker that knows the current incarnation. */
	private @Nullable StateChecker current;

	/** The checker of the group that has last written to the disk. */
	private @Nullable StateChecker lastWriter;

	public CheckedMember(int memberId, Map<UUID, StateChecker> checkers) {
		this.memberId = memberId;
		this.checkers = checkers;
	}

	/**
	 * Watch an incarnation that is about to start.
	 * @param machine its disk, or {@code null} in memory mode
	 */
	public void onOpened(Replica replica, ReplicaLimits limits, @Nullable SimulatedMachine machine) {
		this.incarnations++;
		this.running = new Running(replica, ReplicaInternals.of(replica), new ReplicaChangeDetector(replica),
				new StateChecker.Limits(limits.maxRequestsInFlight(), limits.maxSessions()), machine);
	}

	public void onEnded() {
		if (this.current != null) {
			this.current.crashed(this.memberId);
		}
		this.current = null;
		this.running = null;
	}

	/** Expect the group that the current incarnation has built in a forced recovery. */
	public void onFounding(Successor successor) {
		SimulatedMachine machine = running().machine();
		if (machine != null) {
			onLost(machine.contents().copy());
		}
		checkerOf(successor.location().groupId()).inherit(successor, List.of());
	}

	@Override
	public void onLost(DiskContents contents) {
		if (this.lastWriter != null) {
			this.lastWriter.diskLost(this.memberId, contents);
		}
	}

	/** Remember the entry that has been applied, which the same step may truncate. */
	public void onApplied() {
		running().inside().onApplied();
	}

	public void onSent(PeerMessage message) {
		checker().ifPresent((checker) -> checker.sent(message));
	}

	public void deliver(PeerMessage message) {
		Replica replica = running().replica();
		if (this.current != null && replica.groupId().equals(message.header().groupId())) {
			this.current.deliver(this.memberId, message, () -> replica.onMessage(message));
		}
		else {
			replica.onMessage(message);
		}
	}

	/** Check the replica after a step. */
	public void observe() {
		checker().ifPresent((checker) -> {
			ReplicaChangeDetector changes = running().changes();
			if (changes.isUnchanged()) {
				checker.checkSent();
			}
			else {
				checker.observe(this.memberId, this.incarnations, changes.report(), NO_COMMANDS);
			}
		});
	}

	/** Return the checker of the replica's group, once it has one. */
	private Optional<StateChecker> checker() {
		if (this.running == null || this.running.replica().groupId().equals(Header.NO_GROUP)) {
			return Optional.empty();
		}
		StateChecker checker = checkerOf(running().replica().groupId());
		if (checker != this.current) {
			if (this.current != null) {
				this.current.crashed(this.memberId);
			}
			this.current = checker;
			this.lastWriter = checker;
			SimulatedMachine machine = running().machine();
			if (machine != null) {
				checker.disks().watch(this.memberId, machine.model());
			}
			checker.started(this.memberId, this.incarnations, running().inside());
		}
		return Optional.of(checker);
	}

	private StateChecker checkerOf(UUID groupId) {
		return this.checkers.computeIfAbsent(groupId, (it) -> new StateChecker((group, applied) -> {
		}, running().limits()));
	}

	private Running running() {
		return Objects.requireNonNull(this.running, "The member runs no replica");
	}

	private record Running(Replica replica, ReplicaInternals.OfReplica inside, ReplicaChangeDetector changes,
			StateChecker.Limits limits, @Nullable SimulatedMachine machine) {
	}

}
