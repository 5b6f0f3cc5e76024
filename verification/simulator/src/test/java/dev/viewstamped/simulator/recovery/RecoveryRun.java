package dev.viewstamped.simulator.recovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Recovered;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.network.PacketOptions;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A random run. Under load and network faults, a group loses more members than it
 * tolerates. Operators ask any replica for a recovery at any time, and durable survivors
 * crash. Once the faults end, all members must be in one group again.
 */
public final class RecoveryRun {

	private final World world;

	private final RecoveryOptions options;

	private final SplittableRandom random;

	/** The members that an operator confirms to be gone. */
	private final Set<Integer> gone = new TreeSet<>();

	/** Those of them that are only cut off. */
	private final Set<Integer> cutOff = new TreeSet<>();

	private final Set<Situation> seen = EnumSet.noneOf(Situation.class);

	private boolean hasStandby;

	RecoveryRun(long seed, boolean printing) {
		this.options = RecoveryOptions.fromSeed(seed);
		this.world = new World(this.options, printing);
		this.random = new SplittableRandom(seed * 31);
	}

	/**
	 * Perform runs until one fails.
	 * @return the failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		try {
			LongStream.range(firstSeed, firstSeed + seeds).forEach((seed) -> new RecoveryRun(seed, false).run());
			return null;
		}
		catch (SimulationFailure ex) {
			return ex;
		}
	}

	Set<Situation> run() {
		this.world.run((formed) -> {
			this.hasStandby = this.random.nextInt(4) == 0;
			if (this.hasStandby) {
				this.world.addStandby(0);
			}
			this.world.packets()
				.setOptions(new PacketOptions(100_000, this.random.nextLong(100_000, 5_000_000),
						this.random.nextDouble(0.01), 2 * RecoveryOptions.TIMEOUT_NANOS, this.random.nextDouble(0.15),
						this.random.nextDouble(0.2), 0.5, 200));
			faults(this.random.nextInt(10, 80));
			check(this.world.checker().recoveries().isEmpty(), "S30-NEEDLESS", "an intact group was replaced");
			if (this.options.seed() % 7 == 3) {
				// The group is idle when it loses its majority
				this.world.later(2);
			}
			disaster();
			faults(this.random.nextInt(40, 200));
			settle();
		});
		for (Recovered recovery : this.world.checker().recoveries()) {
			this.seen.add(recovery.automatic() ? Situation.AUTOMATIC : Situation.BY_OPERATOR);
			this.seen.add(recovery.complete() ? Situation.COMPLETE_LOG : Situation.POSSIBLE_LOSS);
			note(recovery.uncommitted() > 0, Situation.UNCOMMITTED_ENTRIES);
		}
		return this.seen;
	}

	private void note(boolean happened, Situation situation) {
		if (happened) {
			this.seen.add(situation);
		}
	}

	private void faults(int steps) {
		for (int step = 0; step < steps; step++) {
			Machine machine = this.world.machine(this.random.nextInt(this.options.size()));
			int dice = this.random.nextInt(100);
			if (!machine.isUp() && (!this.gone.contains(machine.memberId()) || dice < 5)) {
				comeBack(machine);
			}
			else if (dice < 4) {
				this.world.isolate(machine.memberId(), this.options.size() + this.random.nextInt(2));
			}
			else if (dice < 12) {
				heal();
			}
			else if (dice < 14 && this.options.durable() && machine.isUp()) {
				machine.crash();
			}
			else if (dice < 20 && machine.isUp() && (!this.options.automatic() || dice == 19)) {
				request(machine);
			}
			else if (machine.isUp()) {
				this.world.write(machine.memberId());
			}
			this.world.later(0.1);
		}
	}

	private void heal() {
		this.world.heal();
		this.world.isolate(this.cutOff.toArray(Integer[]::new));
	}

	private void comeBack(Machine machine) {
		if (!this.cutOff.contains(machine.memberId())) {
			this.gone.remove(machine.memberId());
		}
		machine.start();
	}

	private CompletableFuture<ForcedRecoveryOutcome> request(Machine machine) {
		// An operator who has an answer confirms nothing further
		boolean confirms = this.world.checker().recoveries().isEmpty() && !this.gone.contains(machine.memberId());
		CompletableFuture<ForcedRecoveryOutcome> outcome = this.world.request(machine.memberId(),
				confirms ? this.gone.toArray(Integer[]::new) : new Integer[0]);
		boolean damaged = ReplicaInternals.of(machine.replica()).status() == Status.RECOVERING;
		boolean witness = machine.report().membership().witness().kind().isWitness();
		outcome.thenAccept((answer) -> {
			note(answer instanceof Refused refused && refused.reason() == Reason.MORE_RECENT_LOG,
					Situation.MORE_RECENT_LOG);
			note(answer instanceof Recovered && damaged, Situation.DAMAGED_SURVIVOR);
			note(answer instanceof Recovered && witness, Situation.WITNESS_SURVIVOR);
		});
		return outcome;
	}

	/**
	 * Take the state of a majority. At least one replica with state is spared, although
	 * its journal may lose its end.
	 */
	private void disaster() {
		List<Integer> members = new ArrayList<>(IntStream.range(0, this.options.size()).boxed().toList());
		Collections.shuffle(members, new Random(this.random.nextLong()));
		if (members.get(0) == this.options.size() - 1 && !this.options.lastKind().keepsState()) {
			Collections.swap(members, 0, 1);
		}
		int spared = this.random.nextInt(1, this.options.size() / 2 + 1);
		int kind = this.random.nextInt(5);
		for (int memberId : members.subList(spared, members.size())) {
			Machine victim = this.world.machine(memberId);
			this.gone.add(memberId);
			if (kind == 0 && victim.isUp()) {
				this.cutOff.add(memberId);
				this.world.checker().operatorIsMisinformed();
			}
			else if (kind == 1 && this.options.durable()) {
				damage(victim);
			}
			else {
				victim.loseState();
			}
		}
		heal();
		if (kind == 1 && this.options.durable() && this.random.nextBoolean()) {
			members.subList(0, spared)
				.stream()
				.map(this.world::machine)
				.filter((survivor) -> !survivor.hasJournalInOneSector())
				.forEach(this::damage);
		}
	}

	/**
	 * Damage a disk, which may or may not cost its member the state.
	 */
	private void damage(Machine victim) {
		// After a power failure, damage to the last write looks like a torn write
		if (victim.isUp()) {
			victim.damageJournal();
		}
		this.gone.remove(victim.memberId());
	}

	/**
	 * End the faults, and do what the conditions tell an operator to do.
	 */
	private void settle() {
		this.world.packets().setOptions(PacketOptions.reliable());
		heal();
		IntStream.range(0, this.options.size())
			.mapToObj(this.world::machine)
			.filter((machine) -> !machine.isUp())
			.forEach(this::comeBack);
		// Answers to earlier requests may still be on their way
		this.world.later(3);
		if (!this.cutOff.isEmpty()) {
			this.cutOff.clear();
			this.gone.clear();
			heal();
			this.world.later(3);
		}
		boolean byItself = this.options.automatic() && this.options.lastKind().keepsState() && !this.options.durable()
				&& !this.hasStandby;
		for (int round = 0; round < 4 * this.options.size() && !isOneGroup(); round++) {
			repairStopped();
			if (!byItself) {
				recoverAt(this.world.machine(round % this.options.size()));
			}
			this.world.later(2);
		}
		int[] members = IntStream.range(0, expectedSize()).toArray();
		this.world.converge(members);
		this.world.commit(0);
		this.world.converge(members);
	}

	private void recoverAt(Machine machine) {
		if (this.world.await(request(machine)) instanceof Refused refused
				&& refused.reason() == Reason.MORE_RECENT_LOG) {
			Machine ahead = this.world.machine(refused.replicas().get(0).memberId());
			if (ahead.report().membership().witness().kind().keepsState()) {
				this.world.await(request(ahead));
			}
			else {
				// The entries that only a witness without state has are given up
				this.world.wipe(ahead.memberId());
			}
		}
	}

	/**
	 * A standby that has continued the group is an additional member.
	 */
	private int expectedSize() {
		int standbyId = this.options.size();
		return this.world.membership(0).configuration().contains(standbyId) ? standbyId + 1 : standbyId;
	}

	private boolean isOneGroup() {
		return IntStream.range(0, this.options.size())
			.mapToObj(this.world::machine)
			.allMatch((machine) -> machine.report().available()
					&& machine.report().configuration().size() == expectedSize()
					&& machine.report().groupId().equals(this.world.groupId(0)));
	}

	private void repairStopped() {
		for (Machine machine : this.world.running()) {
			if (machine.report().status() == Status.STOPPED && machine.memberId() < this.options.size()) {
				this.seen.add(Situation.PREDECESSOR_STOPPED);
				if (this.random.nextBoolean() || !machine.repair()) {
					this.world.wipe(machine.memberId());
				}
			}
		}
	}

	/**
	 * What enough of the runs must reach.
	 */
	enum Situation {

		BY_OPERATOR, AUTOMATIC, COMPLETE_LOG, POSSIBLE_LOSS, UNCOMMITTED_ENTRIES, MORE_RECENT_LOG, DAMAGED_SURVIVOR,
		WITNESS_SURVIVOR, PREDECESSOR_STOPPED

	}

}
