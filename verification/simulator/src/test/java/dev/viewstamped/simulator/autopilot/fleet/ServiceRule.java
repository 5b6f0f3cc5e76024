package dev.viewstamped.simulator.autopilot.fleet;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.internal.node.NodeState;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that a group waits only for something that may still serve or still holds state.
 * Two minutes after the faults have ended, every healthy instance must serve, unless one
 * of the {@link Wait exceptions} applies. Those follow from the processes that run, their
 * logs and the messages that they have received, and from no decision of theirs.
 */
public final class ServiceRule {

	public static final int SECONDS = 120;

	private static final int MAX_INTERVENTIONS = 8;

	private final Fleet fleet;

	private final FleetOperator operator;

	private int interventions;

	public ServiceRule(Fleet fleet) {
		this.fleet = fleet;
		this.operator = new FleetOperator(fleet);
	}

	/**
	 * Wait until every instance serves. The operator acts only in an exception.
	 */
	public void awaitService() {
		while (!settlesInTime() && !waiting().isEmpty()) {
			intervene();
		}
	}

	private boolean settlesInTime() {
		for (int i = 0; i < 10 * SECONDS && !this.fleet.isSettled(); i++) {
			this.fleet.later(0.1);
		}
		return this.fleet.isSettled();
	}

	/**
	 * Check that each instance that does not serve has a reason, and let the operator
	 * act.
	 */
	public void intervene() {
		for (Instance instance : waiting()) {
			Wait reason = reason(instance);
			check(reason != null, "L14-SERVES", "%s waits for nothing: %s", instance, describe());
			this.fleet.note(Objects.requireNonNull(reason).name());
		}
		check(this.interventions < MAX_INTERVENTIONS, "L12-LIVENESS-RECOVERED", "the operator cannot help: %s",
				describe());
		this.fleet.note("OPERATOR_NEEDED");
		this.operator.intervene(this.interventions++);
	}

	public List<Instance> waiting() {
		return this.fleet.instances().stream().filter((it) -> !it.hangs() && !it.isReady()).toList();
	}

	private @Nullable Wait reason(Instance instance) {
		if (this.fleet.options().durable()) {
			return durableReason(instance);
		}
		if (!this.fleet.template().policy().continues()) {
			return waitsBySettings() ? Wait.SETTINGS : null;
		}
		if (waiting().size() < this.fleet.instances().size()) {
			return holdsWhatOthersLack(instance) ? Wait.TWO_GROUPS : null;
		}
		if (this.fleet.instances().stream().anyMatch(this::isReplaced)) {
			return Wait.REPLACED_GROUP;
		}
		if (this.fleet.instances().stream().noneMatch((it) -> it.hasState() || it.hearsay().hasHadState())
				&& cannotForm()) {
			return Wait.SETTINGS;
		}
		if (instance.policy().acceptsProof()) {
			// Only the pods of running instances are left
			return null;
		}
		if (awaitsSilentReplica()) {
			return Wait.SILENT_REPLICA;
		}
		return (!instance.mayLoseCommands() && mayLackCommands()) ? Wait.INCOMPLETE_LOG : null;
	}

	/**
	 * Return whether some state is left, but no group that has it can serve.
	 */
	private boolean mayLackCommands() {
		List<Instance> running = this.fleet.instances();
		return running.stream().anyMatch((it) -> it.hasState() || it.hearsay().hasHadState()) && running.stream()
			.filter((it) -> it.hasState() && it.state() instanceof NodeState.Active)
			.noneMatch((it) -> Objects.requireNonNull(it.group()).canServe());
	}

	private @Nullable Wait durableReason(Instance instance) {
		List<GroupChecker> groups = this.fleet.groups()
			.stream()
			.filter((it) -> it.isOf(Template.INSTALLATION))
			.toList();
		if (instance.runsCopy()) {
			return Wait.COPY;
		}
		if (groups.isEmpty()) {
			return cannotForm() ? Wait.SETTINGS : null;
		}
		boolean meet = this.fleet.instances()
			.stream()
			.map((it) -> it.volume().machine().formerGroup())
			.filter(Objects::nonNull)
			.distinct()
			.count() > 1;
		boolean fenced = groups.size() > 1
				&& this.fleet.instances().stream().anyMatch((it) -> it.isFenced() && !it.runsCopy());
		if (meet || fenced) {
			return Wait.TWO_GROUPS;
		}
		if (groups.stream().noneMatch(GroupChecker::hasMajorityOfDirectories)) {
			return Wait.MISSING_DIRECTORIES;
		}
		// A displaced original waits itself, and counts towards no quorum
		boolean lacksOriginal = this.fleet.instances().stream().noneMatch(Instance::hasQuorum)
				&& this.fleet.instances().stream().anyMatch(this.fleet.copies()::isDisplaced);
		return (lacksOriginal || this.fleet.copies().isDisplaced(instance)) ? Wait.COPY : null;
	}

	private boolean waitsBySettings() {
		return this.fleet.groups().size() > 1 || this.fleet.groups().stream().anyMatch(GroupChecker::mayNeedOperator)
				|| (this.fleet.groups().isEmpty() && cannotForm());
	}

	private boolean cannotForm() {
		return this.fleet.instances().size() < this.fleet.template().fullCount()
				|| this.fleet.instances().stream().anyMatch((it) -> !it.mayForm());
	}

	/**
	 * Return whether an instance has the state of another group than the one that serves,
	 * and that state is not simply part of the other.
	 */
	private boolean holdsWhatOthersLack(Instance instance) {
		return instance.hasState() && this.fleet.instances()
			.stream()
			.anyMatch((other) -> other.isReady() && other.group() != instance.group()
					&& !Objects.requireNonNull(other.group()).hasInherited(instance.replica()));
	}

	/**
	 * Return whether a recovery has replaced the group of an instance without its log.
	 */
	private boolean isReplaced(Instance instance) {
		return instance.hasState() && this.fleet.groups()
			.stream()
			.anyMatch((group) -> group != instance.group() && !group.hasInherited(instance.replica())
					&& this.fleet.continuity().ancestry(group).contains(instance.group()));
	}

	/**
	 * Return whether the instances that matter know of a replica whose address no longer
	 * answers. For all they know, it still serves or has the latest state.
	 */
	private boolean awaitsSilentReplica() {
		List<Instance> running = this.fleet.instances();
		List<Instance> holders = running.stream().filter(Instance::hasState).toList();
		if (holders.stream().map(Instance::group).distinct().count() == 1
				&& Objects.requireNonNull(holders.get(0).group()).canServe()) {
			return false;
		}
		if (holders.isEmpty() && running.stream().noneMatch((it) -> it.hearsay().hasHadState())
				&& running.size() >= this.fleet.template().fullCount()) {
			return false;
		}
		return (holders.isEmpty() ? running : holders).stream()
			.flatMap((it) -> it.hearsay().expected(it.hasState() ? it.replica() : null).stream())
			.anyMatch((address) -> this.fleet.everyone().stream().noneMatch((it) -> it.address().equals(address)));
	}

	private List<String> describe() {
		return this.fleet.instances()
			.stream()
			.map((it) -> it + " " + it.condition() + " " + it.report().membership().recovery().latest())
			.toList();
	}

	/**
	 * The exceptions. {@code discovery-rules.md} lists the same ones.
	 */
	public enum Wait {

		/**
		 * The majority is lost, and a replica has vanished without announcing its stop.
		 */
		SILENT_REPLICA("A silent replica"),

		/**
		 * The state that is left may lack acknowledged commands, and is not expendable.
		 */
		INCOMPLETE_LOG("Commands may be missing"),

		/** One of two groups serves, and the other keeps its state. */
		TWO_GROUPS("Two groups"),

		/** A recovery has replaced the group, and its successor does not serve. */
		REPLACED_GROUP("A replaced group"),

		/** The settings forbid the instances to continue, or to form a group. */
		SETTINGS("Configured to wait"),

		/**
		 * In durable mode, the running instances lack the intact directories of a
		 * majority of the voters.
		 */
		MISSING_DIRECTORIES("Missing directories"),

		/** In durable mode, a directory is a copy. */
		COPY("A copy");

		private final String label;

		Wait(String label) {
			this.label = label;
		}

		/**
		 * Return the name in the documentation.
		 */
		public String label() {
			return this.label;
		}

		/**
		 * Return how many runs have had each exception.
		 * @param situations the number of runs that have reached each situation
		 */
		public static List<String> summary(Map<String, Long> situations) {
			return Stream.of(values()).map((it) -> it + "=" + situations.getOrDefault(it.name(), 0L)).toList();
		}

	}

}
