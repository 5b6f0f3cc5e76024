package dev.viewstamped.simulator.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.search.Step.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A breadth-first search of all worlds (global states) that are reachable from an initial
 * world. Each world is checked once, regardless of how it was reached.
 * <p>
 * Equivalent schedules are explored only once. Independent steps of two replicas lead to
 * the same world in either order, and equal messages count as one choice. A message that
 * its receiver would ignore is not delivered, since it might as well be lost. A response
 * that does not change its sender is sent immediately, since it need not arrive, and
 * schedules do not list that step.
 * <p>
 * Message loss is not a separate step, because anything that can happen without a message
 * can also happen while it is in flight. Neither is a crash, because a member that is
 * down simply takes no steps until it restarts. As long as no replica leaves view 0,
 * members 1 and 2 are symmetric, so member 1 is always the first of them to restart.
 * <p>
 * These worlds do not model batches of inputs between flushes, Ping and Pong, clock
 * advances other than the two fixed amounts, jitter, queries or closed connections.
 */
final class Search {

	/**
	 * The number of heartbeat steps that can pass before any member has been silent for
	 * too long.
	 */
	private static final int MAX_HEARTBEATS_BEFORE_SUSPICION = 4;

	private final String name;

	private final Bounds bounds;

	private final LocalStates states;

	private final Visited visited = new Visited();

	private final Queue<World> queue = new ArrayDeque<>();

	private final Map<Witness, Integer> witnesses = new HashMap<>();

	private final List<Step> steps = new ArrayList<>();

	private final List<Integer> parents = new ArrayList<>();

	private @Nullable World first;

	private String property = "";

	private long stepsTaken;

	private int depth;

	private int maxApplied;

	private long lastView;

	private int recovered;

	/**
	 * Create a search.
	 */
	Search(String name, Bounds bounds) {
		this.name = name;
		this.bounds = bounds;
		this.states = new LocalStates(bounds.members(), bounds.heartbeats() > 0
				&& (bounds.timeouts() > 0 || bounds.heartbeats() > MAX_HEARTBEATS_BEFORE_SUSPICION));
	}

	/**
	 * Search for violations of one property only. Worlds that violate another property
	 * are not explored further.
	 */
	Search lookingFor(String name) {
		this.property = name;
		return this;
	}

	/**
	 * Return a replay that starts from the initial world of the completed search.
	 */
	Replay replay() {
		return new Replay(this.states, Objects.requireNonNull(this.first));
	}

	int messages() {
		return this.states.messages();
	}

	/**
	 * Search from newly started processes.
	 */
	SearchResult fromStart() {
		return search(new InitialWorlds(this.states, this.bounds).started());
	}

	/**
	 * Search from an idle, bootstrapped group in which a client has a session. Any
	 * message sent since bootstrap may be delivered again. Bootstrap messages are
	 * dropped, because every member except a recovering one has state.
	 */
	SearchResult fromBootstrapped() {
		return search(new InitialWorlds(this.states, this.bounds).bootstrapped());
	}

	/**
	 * Search from a bootstrapped group in which the primary has applied command 1. Member
	 * 1 has acknowledged the command, and member 2 has not received it.
	 */
	SearchResult fromAppliedCommand() {
		return search(new InitialWorlds(this.states, this.bounds).withAppliedCommand());
	}

	private SearchResult search(World initial) {
		long startedNanos = System.nanoTime();
		World start = new World(initial.members(),
				withResponses(initial.members(), initial.messages(), initial.witness()), initial.left(),
				initial.witness(), number(initial.witness()), 0, -1);
		this.first = start;
		this.visited.add(start);
		this.queue.add(start);
		String violation = "";
		List<Step> schedule = List.of();
		try {
			while (!this.queue.isEmpty() && this.visited.size() < this.bounds.worlds()) {
				World world = this.queue.remove();
				if (this.visited.isNeeded(world)) {
					expand(world);
				}
			}
		}
		catch (Violation ex) {
			violation = String.valueOf(ex.getMessage());
			schedule = schedule();
		}
		boolean exhausted = this.queue.isEmpty() && violation.isEmpty();
		return new SearchResult(this.name, this.bounds, this.visited.size(), this.visited.keys(), this.stepsTaken,
				this.states.size(), this.states.messages(), this.states.types(), exhausted, this.depth, this.maxApplied,
				this.lastView, this.recovered, (System.nanoTime() - startedNanos) / 1e9, violation, schedule,
				schedule.stream().map(this.states::describe).toList());
	}

	private void expand(World world) {
		MessageSet messages = world.messages();
		for (int i = messages.next(0); i >= 0; i = messages.next(i + 1)) {
			LocalState member = world.members()[this.states.receiver(i)];
			Transition transition = this.states.delivery(member, i);
			if (!transition.changesNothing(member) && !transition.onlySends(member)) {
				take(world, world.left(), new Step(Kind.DELIVER, member.memberId(), i));
			}
		}
		for (LocalState member : world.members()) {
			int id = member.memberId();
			if (this.bounds.anywhere() || member.report().role() == Role.PRIMARY) {
				for (int command = 1; command <= this.bounds.requests(); command++) {
					spend(world, World.SUBMISSIONS, new Step(Kind.SUBMIT, id, command));
				}
			}
			if (!isMirrored(world, id)) {
				spend(world, World.RESTARTS, new Step(Kind.RESTART, id, 0));
			}
		}
		pass(world, World.HEARTBEATS, Kind.HEARTBEAT);
		pass(world, World.TIMEOUTS, Kind.TIMEOUT);
	}

	/** Return whether the search covers the same case with members 1 and 2 swapped. */
	private boolean isMirrored(World world, int memberId) {
		return this.bounds.lastView() == 0 && memberId == 2 && world.members()[1].incarnation() == 1;
	}

	private void pass(World world, int budgetIndex, Kind kind) {
		Step[] all = Arrays.stream(world.members())
			.map((member) -> new Step(kind, member.memberId(), 0))
			.toArray(Step[]::new);
		if (this.bounds.together()) {
			spend(world, budgetIndex, all);
		}
		else {
			for (Step step : all) {
				spend(world, budgetIndex, step);
			}
		}
	}

	private void spend(World world, int budgetIndex, Step... together) {
		if (world.left()[budgetIndex] > 0) {
			take(world, world.leftAfter(budgetIndex), together);
		}
	}

	private void take(World world, int[] left, Step... together) {
		int nodes = this.steps.size();
		try {
			follow(world, left, together);
		}
		catch (Violation ex) {
			if (String.valueOf(ex.getMessage()).startsWith(this.property)) {
				throw ex;
			}
			forget(nodes);
		}
	}

	private void forget(int nodes) {
		this.steps.subList(nodes, this.steps.size()).clear();
		this.parents.subList(nodes, this.parents.size()).clear();
	}

	private void follow(World world, int[] left, Step... together) {
		LocalState[] members = world.members();
		MessageSet messages = world.messages();
		Witness witness = world.witness();
		int node = world.node();
		int nodes = this.steps.size();
		for (Step step : together) {
			LocalState before = members[step.memberId()];
			Transition transition = this.states.step(before, step);
			if (transition.changesNothing(before) || isBeyondBounds(transition.next())) {
				continue;
			}
			this.stepsTaken++;
			this.steps.add(step);
			this.parents.add(node);
			node = this.steps.size() - 1;
			members = members.clone();
			members[step.memberId()] = transition.next();
			witness = witness.after((step.kind() == Kind.RESTART) ? transition.next() : before, transition);
			messages = messages.with(transition.sent());
		}
		if (node == world.node()) {
			return;
		}
		checkOneGroup(members);
		witness.checkNothingLost(members);
		World next = new World(members, withResponses(members, messages, witness), left, witness, number(witness),
				world.depth() + this.steps.size() - nodes, node);
		if (this.visited.add(next)) {
			count(next);
			this.queue.add(next);
		}
		else {
			forget(nodes);
		}
	}

	private boolean isBeyondBounds(LocalState state) {
		return state.report().view() > this.bounds.lastView() || state.identities() > this.bounds.identities();
	}

	private MessageSet withResponses(LocalState[] members, MessageSet messages, Witness witness) {
		MessageSet all = messages;
		MessageSet before;
		do {
			before = all;
			for (int message = before.next(0); message >= 0; message = before.next(message + 1)) {
				LocalState member = members[this.states.receiver(message)];
				Transition transition = this.states.delivery(member, message);
				MessageSet more = transition.onlySends(member) ? all.with(transition.sent()) : all;
				if (more != all) {
					witness.after(member, transition);
					all = more;
				}
			}
		}
		while (all != before);
		return all;
	}

	private static void checkOneGroup(LocalState[] members) {
		for (LocalState one : members) {
			for (LocalState other : members) {
				Violation.check(isOneGroup(one.report(), other.report()), "ONE-GROUP",
						() -> one.report() + " and " + other.report());
			}
		}
	}

	private static boolean isOneGroup(ReplicaReport one, ReplicaReport other) {
		return one.status() != Status.NORMAL || other.status() != Status.NORMAL
				|| one.groupId().equals(other.groupId());
	}

	private int number(Witness witness) {
		return this.witnesses.computeIfAbsent(witness, (key) -> this.witnesses.size());
	}

	private void count(World world) {
		this.depth = Math.max(this.depth, world.depth());
		boolean anyRecovered = false;
		for (LocalState member : world.members()) {
			this.maxApplied = Math.max(this.maxApplied, member.applied().size());
			if (member.report().role() == Role.PRIMARY) {
				this.lastView = Math.max(this.lastView, member.report().view());
			}
			anyRecovered |= member.incarnation() > 1 && member.report().status() == Status.NORMAL;
		}
		if (anyRecovered) {
			this.recovered++;
		}
	}

	/**
	 * Return the schedule that leads to the last recorded step, which is the one that
	 * caused the violation.
	 */
	private List<Step> schedule() {
		List<Step> schedule = new ArrayList<>();
		for (int node = this.steps.size() - 1; node >= 0; node = this.parents.get(node)) {
			schedule.add(this.steps.get(node));
		}
		Collections.reverse(schedule);
		return schedule;
	}

}
