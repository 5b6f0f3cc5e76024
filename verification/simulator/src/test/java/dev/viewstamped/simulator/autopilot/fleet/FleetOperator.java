package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.storage.FenceFile;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Does what the conditions tell an operator to do when a group cannot go on by itself.
 */
public final class FleetOperator {

	private final Fleet fleet;

	public FleetOperator(Fleet fleet) {
		this.fleet = fleet;
	}

	/**
	 * Ask a replica for a forced recovery, and confirm the loss of the members that are
	 * really gone. As the guide says, the operator first compares the members that the
	 * instances report.
	 */
	public void recoverAt(Instance survivor) {
		if (hasMovedOn(survivor) || survivor.runsCopy()) {
			return;
		}
		Set<Integer> gone = new TreeSet<>(this.fleet.usedIds());
		gone.addAll(survivor.askedAbout());
		if (survivor.hasState()) {
			// The survivor's condition also names a standby that never learned its ID
			survivor.report().membership().standbys().forEach((standby) -> gone.add(standby.memberId()));
		}
		this.fleet.instances()
			.stream()
			.filter((it) -> it.group() != null && it.replica().hasState())
			.forEach((it) -> gone.remove(it.memberId()));
		// An instance that is about to resume is not gone
		this.fleet.instances()
			.stream()
			.filter((it) -> it.state() instanceof NodeState.Resuming)
			.forEach((it) -> gone.remove(it.volume().machine().storedMember()));
		survivor.recover(gone);
	}

	/**
	 * Run one of the steps that an instance's message offers, without thinking.
	 * @param choice picks among the steps
	 */
	public void followAdvice(Instance instance, SplittableRandom choice) {
		String message = instance.message();
		List<Runnable> steps = new ArrayList<>();
		if (message.contains("operation repair")) {
			steps.add(instance::repair);
		}
		if (mayLiftFence(instance)) {
			steps.add(() -> liftFence(instance));
		}
		if (instance.condition() instanceof Condition.NoQuorum it && it.lasting() && isTrue(it, instance)) {
			steps.add(() -> recoverAsPrinted(instance, it));
		}
		if (!steps.isEmpty()) {
			steps.get(choice.nextInt(steps.size())).run();
		}
	}

	/**
	 * Lifting the fence of a copy or of a replaced group can lose writes, and the
	 * comparison in the message is all that warns of that.
	 */
	public static boolean mayLiftFence(Instance instance) {
		String message = instance.message();
		return message.contains("delete the file 'fenced'") && message.contains("The other group is")
				&& !message.contains("forced recovery") && !instance.runsCopy();
	}

	/** Stop the instances that serve, and restart a fenced one without its fence. */
	public Instance liftFence(Instance fenced) {
		this.fleet.note("FENCE_LIFTED");
		this.fleet.instances().stream().filter(Instance::hasQuorum).toList().forEach(Instance::kill);
		fenced.kill();
		fenced.volume().machine().directory().delete(FenceFile.NAME);
		return this.fleet.resumeAt(fenced.host());
	}

	/** Return whether the replicas that a command declares gone are gone. */
	private boolean isTrue(Condition.NoQuorum condition, Instance survivor) {
		return survivor.group() != null && !hasMovedOn(survivor)
				&& this.fleet.instances()
					.stream()
					.filter((it) -> survivor.groupId().equals(it.volume().machine().formerGroup())
							|| survivor.groupId().equals(it.groupId()))
					.noneMatch((it) -> condition.gone().contains(it.memberId())
							|| condition.gone().contains(it.volume().machine().storedMember()));
	}

	public void recoverAsPrinted(Instance survivor, Condition.NoQuorum condition) {
		this.fleet.note("RECOVERY_AS_PRINTED");
		survivor.recover(new TreeSet<>(condition.gone()));
		this.fleet.later(2.5);
	}

	/**
	 * Repair the replicas that have stopped, or else recover from any survivor, or else
	 * start again.
	 * @param attempt how often the operator has acted before
	 */
	public void intervene(int attempt) {
		List<Instance> instances = this.fleet.instances();
		List<Instance> stopped = instances.stream()
			.filter((it) -> it.isFenced()
					|| (it.state() instanceof NodeState.Repairable && !this.fleet.options().durable()))
			.toList();
		if (!stopped.isEmpty()) {
			for (Instance instance : stopped) {
				if (!instance.repair().started() && this.fleet.options().durable()) {
					// As the refusal says, the directory is kept for a restore
					instance.kill();
					this.fleet.remount(instance, null);
				}
			}
		}
		else if (!unwanted().isEmpty()) {
			for (Instance instance : unwanted()) {
				if (!instance.repair().started()) {
					instance.kill();
					this.fleet.remount(instance, null);
				}
			}
		}
		else if (attempt < 3) {
			for (Instance survivor : instances) {
				recoverAt(survivor);
				this.fleet.later(2.5);
			}
		}
		else {
			check(instances.stream()
				.noneMatch(
						(it) -> it.group() != null && it.replica().hasState() && it.replica().inside().opNumber() > 0),
					"L12-LIVENESS-RECOVERED", "no survivor could continue: %s",
					instances.stream().map((it) -> it + " " + it.condition()).toList());
			this.fleet.note("STARTED_AGAIN");
			this.fleet.template().bootstrap = Bootstrap.AUTO;
			instances.forEach(Instance::kill);
			instances.forEach((it) -> this.fleet.remount(it, null));
			while (this.fleet.instances().size() < this.fleet.template().fullCount()) {
				this.fleet.start();
			}
		}
	}

	/**
	 * Choose one of several durable groups, and return the instances with the directories
	 * of the others.
	 */
	private List<Instance> unwanted() {
		List<Instance> holders = this.fleet.instances()
			.stream()
			.filter((it) -> this.fleet.options().durable() && it.volume().machine().formerGroup() != null)
			.sorted(Comparator.comparing((Instance it) -> !it.isReady()).thenComparing((it) -> !it.hasState()))
			.toList();
		return holders.stream()
			.filter((it) -> !Objects.equals(it.volume().machine().formerGroup(),
					holders.get(0).volume().machine().formerGroup()))
			.toList();
	}

	/**
	 * Return whether the group has gone on with members that the survivor has never heard
	 * of. No election could show that.
	 */
	private boolean hasMovedOn(Instance survivor) {
		if (survivor.group() == null) {
			return false;
		}
		Configuration known = survivor.report().configuration();
		return this.fleet.instances()
			.stream()
			.filter((it) -> it.group() == survivor.group() && it.replica().hasState()
					&& it.report().configuration().epoch() > known.epoch())
			.anyMatch((later) -> hasNewMajority(later.report().configuration(), known)
					|| (this.fleet.isPartitioned() && !knows(survivor, later.memberId())));
	}

	private static boolean hasNewMajority(Configuration current, Configuration known) {
		return current.members().stream().filter((it) -> !known.contains(it.memberId())).count() >= current.majority();
	}

	private static boolean knows(Instance survivor, int memberId) {
		return survivor.report().configuration().contains(memberId) || survivor.report()
			.membership()
			.standbys()
			.stream()
			.anyMatch((standby) -> standby.memberId() == memberId);
	}

}
