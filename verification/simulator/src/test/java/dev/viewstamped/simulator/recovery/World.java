package dev.viewstamped.simulator.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketCounts;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketScript;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A group with its network, and the steps of which random runs and stories consist.
 */
final class World {

	private static final long STEP_NANOS = 10_000_000;

	private static final int LIVENESS_TIMEOUTS = 100;

	private final RecoveryOptions options;

	private final SplittableRandom random;

	private final SimulatedTime time = new SimulatedTime();

	private final EventQueue events = new EventQueue(this.time);

	private final EventLog log;

	private final PacketSimulator packets;

	private final PacketScript script;

	private final RecoveryChecker checker = new RecoveryChecker(this);

	private final Map<UUID, StateChecker> stateCheckers = new HashMap<>();

	private final List<Machine> machines = new ArrayList<>();

	private long lastToken;

	private @Nullable AutopilotOptions autopilot;

	World(RecoveryOptions options, boolean printing) {
		this.options = options;
		this.random = new SplittableRandom(options.seed() ^ 0x5EED);
		this.log = new EventLog(this.time, printing);
		this.packets = new PacketSimulator(PacketOptions.reliable(), this.events, this.random.split(), this.log);
		this.script = new PacketScript(this.packets, () -> -1);
		this.packets.setFilter(this.script);
	}

	/**
	 * Form the group, let it commit a command, and run a script. If that fails, add the
	 * preceding events to the failure.
	 */
	void run(Consumer<World> steps) {
		try {
			IntStream.range(0, this.options.size()).forEach((memberId) -> addMachine().start());
			tick(0);
			until("the group is formed", () -> running().stream().allMatch((machine) -> machine.report().available()));
			commit(0);
			steps.accept(this);
		}
		catch (AssertionError | RuntimeException ex) {
			throw new SimulationFailure(this.options.seed(), "-Psimulate -Dtest=RecoverySimulatorTests", this.options,
					this.log, this.time, ex);
		}
	}

	/**
	 * Run a script with a group that manages its own members.
	 */
	void runOnPlatform(BiConsumer<World, SimulatedPlatform> steps) {
		SimulatedPlatform platform = new SimulatedPlatform(this);
		this.autopilot = new AutopilotOptions(this.options.size(), 10 * RecoveryOptions.TIMEOUT_NANOS,
				20 * RecoveryOptions.TIMEOUT_NANOS, "", null, platform);
		run((world) -> steps.accept(world, platform));
	}

	@Nullable AutopilotOptions autopilot() {
		return this.autopilot;
	}

	private Machine addMachine() {
		Machine machine = new Machine(this, this.machines.size(), this.random.split(), this.time
			.clock(this.random.nextLong(1L << 40), this.random.nextLong(RecoveryOptions.TIMEOUT_NANOS), 0));
		this.machines.add(machine);
		return machine;
	}

	/**
	 * Run the timers of the clients, and tell replicas of connections that they do not
	 * expect.
	 */
	private void tick(long count) {
		for (Machine machine : running()) {
			machine.client().tick();
			for (Machine other : (count % 10 == 0) ? running() : List.<Machine>of()) {
				int from = other.memberId();
				int to = machine.memberId();
				if (other.listensTo(to) && !machine.listensTo(from) && from != to && !this.packets.isBlocked(from, to)
						&& !this.packets.isBlocked(to, from)) {
					machine.input((replica) -> replica.onUnknownPeer(new Member(from, RecoveryOptions.address(from))));
				}
			}
		}
		this.events.after(STEP_NANOS, () -> tick(count + 1));
	}

	void send(Machine sender, int to, PeerMessage message) {
		this.packets.send(new Packet(sender.memberId(), to, message, PacketCounts.isRepeatable(message), (arrived) -> {
			if (to < this.machines.size() && machine(to).listensTo(sender.memberId())) {
				machine(to).receive(message);
			}
		}));
	}

	/**
	 * Have a member admit a standby, which gets the next ID.
	 */
	void addStandby(int at) {
		Machine standby = addMachine();
		standby.join(machine(at));
		until("the standby has the state", () -> standby.isUp() && !standby.applied().isEmpty());
	}

	void askToJoin(int at, int memberId, UUID processId, UUID replaced) {
		machine(at).input((replica) -> replica.onClientMessage(1,
				new Join(processId, RecoveryOptions.address(memberId), processId, replaced, false)));
	}

	/**
	 * Submit a command, without waiting for its outcome.
	 * @return its token
	 */
	String write(int at) {
		String token = "t" + ++this.lastToken;
		machine(at).client()
			.submit(token.getBytes(StandardCharsets.UTF_8), 5 * RecoveryOptions.TIMEOUT_NANOS, new Completion<>() {

				@Override
				public void succeeded(Reply reply) {
					checker().acknowledged(token, reply.groupId());
				}

				@Override
				public void failed(VrException ex) {
					log().note(token + " has failed");
				}

			});
		return token;
	}

	/**
	 * Submit a command, and wait until it is acknowledged.
	 */
	String commit(int at) {
		String token = write(at);
		until(token + " is acknowledged", () -> this.checker.acknowledgedBy(groupId(at)).contains(token));
		return token;
	}

	void reconfigure(int at, int... members) {
		operate(at, IntStream.of(members).mapToObj(RecoveryOptions::address).toList(), OperatorRequest.INHERIT);
	}

	/**
	 * Ask for other members once, without waiting for the outcome.
	 */
	void askToReconfigure(int at, int... members) {
		ask(at, membership(at).epoch(), IntStream.of(members).mapToObj(RecoveryOptions::address).toList(),
				OperatorRequest.INHERIT);
	}

	void limitReplicationQuorum(int at, int max) {
		operate(at, List.of(), max);
	}

	private void operate(int at, List<String> addresses, int replicationQuorumMax) {
		long epoch = membership(at).epoch();
		until("the epoch has ended", () -> {
			ask(at, epoch, addresses, replicationQuorumMax);
			return membership(at).epoch() > epoch;
		});
	}

	private void ask(int at, long epoch, List<String> addresses, int replicationQuorumMax) {
		machine(at).input((replica) -> replica.onClientMessage(1, new OperatorRequest(new UUID(0, 1), 1,
				OperatorCommand.RECONFIGURE, epoch, addresses, replicationQuorumMax)));
	}

	/**
	 * Ask for a recovery, without waiting for its outcome.
	 */
	CompletableFuture<ForcedRecoveryOutcome> request(int at, Integer... gone) {
		CompletableFuture<ForcedRecoveryOutcome> outcome = new CompletableFuture<>();
		this.log.note("an operator asks member " + at + " to continue without " + List.of(gone));
		machine(at).input((replica) -> replica.forcedRecovery().request(Set.of(gone), outcome::complete));
		return outcome;
	}

	ForcedRecoveryOutcome recover(int at, Integer... gone) {
		return await(request(at, gone));
	}

	ForcedRecoveryOutcome await(CompletableFuture<ForcedRecoveryOutcome> outcome) {
		until("the operator has an answer", outcome::isDone);
		later(0.1);
		return outcome.join();
	}

	/**
	 * Restart members without their state.
	 */
	void wipe(int... members) {
		lose(members);
		start(members);
	}

	void lose(int... members) {
		IntStream.of(members).forEach((memberId) -> machine(memberId).loseState());
	}

	void start(int... members) {
		IntStream.of(members).forEach((memberId) -> machine(memberId).start());
	}

	void isolate(Integer... members) {
		List<Integer> others = new ArrayList<>(IntStream.range(0, 10).boxed().toList());
		others.removeAll(List.of(members));
		this.packets.partition(List.of(members), others, PacketSimulator.Direction.BOTH);
	}

	void hold(int from, int to, Class<?>... kinds) {
		this.script.add(PacketScript.Selector.of(from, to, kinds), PacketSimulator.Verdict.HOLD);
	}

	void drop(int from, int to, Class<?>... kinds) {
		this.script.add(PacketScript.Selector.of(from, to, kinds), PacketSimulator.Verdict.DROP);
	}

	void untilHeld(int from, int to, Class<?> kind) {
		until("a " + kind.getSimpleName() + " is held",
				() -> this.script.isHeld(PacketScript.Selector.of(from, to, kind)));
	}

	void release(Class<?>... kinds) {
		this.script.release(PacketScript.Selector.of(-1, -1, kinds));
	}

	/**
	 * End all partitions and scripted losses. Messages that are held stay held.
	 */
	void heal() {
		this.script.clear();
		this.packets.heal();
	}

	/**
	 * Wait until the given machines are the members of one group, and have the same
	 * state, and check that state.
	 * @return the state
	 */
	Set<String> converge(int... members) {
		Machine first = machine(members[0]);
		until("members " + Arrays.toString(members) + " are one group",
				() -> IntStream.of(members).mapToObj(this::machine).allMatch((machine) -> {
					ReplicaReport report = machine.isUp() ? machine.report() : null;
					return report != null && report.available() && report.configuration().size() == members.length
							&& first.isUp() && report.groupId().equals(first.report().groupId())
							&& report.appliedNumber() == first.report().opNumber();
				}));
		Set<String> state = first.applied();
		for (int memberId : members) {
			check(!machine(memberId).report().membership().witness().kind().keepsState()
					|| machine(memberId).applied().equals(state), "S9-SAME-STATE", "member %d differs from %s",
					memberId, first.name());
		}
		this.checker.checkFinal(first.report().groupId(), state);
		return state;
	}

	void until(String goal, BooleanSupplier condition) {
		long limitNanos = this.events.nowNanos() + LIVENESS_TIMEOUTS * RecoveryOptions.TIMEOUT_NANOS;
		while (!condition.getAsBoolean()) {
			if (this.events.nowNanos() > limitNanos) {
				throw new InvariantViolation("L12-LIVENESS-RECOVERED",
						"not in time: " + goal + "; " + running().stream()
							.map((machine) -> machine.name() + " " + machine.report().status() + " "
									+ machine.report().condition() + " " + machine.report().membership().recovery())
							.toList());
			}
			later(0.05);
		}
	}

	void later(double timeouts) {
		long limitNanos = this.events.nowNanos() + (long) (timeouts * RecoveryOptions.TIMEOUT_NANOS);
		boolean more = true;
		while (more) {
			more = this.events.runNext(limitNanos);
		}
	}

	UUID groupId(int memberId) {
		return ReplicaInternals.of(machine(memberId).replica()).groupId();
	}

	Membership membership(int memberId) {
		return ReplicaInternals.of(machine(memberId).replica()).membership();
	}

	UUID randomId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	Machine machine(int memberId) {
		return this.machines.get(memberId);
	}

	List<Machine> running() {
		return this.machines.stream().filter(Machine::isUp).toList();
	}

	RecoveryOptions options() {
		return this.options;
	}

	Map<UUID, StateChecker> stateCheckers() {
		return this.stateCheckers;
	}

	RecoveryChecker checker() {
		return this.checker;
	}

	PacketSimulator packets() {
		return this.packets;
	}

	EventQueue events() {
		return this.events;
	}

	EventLog log() {
		return this.log;
	}

}
