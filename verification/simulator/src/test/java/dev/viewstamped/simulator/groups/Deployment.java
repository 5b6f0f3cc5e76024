package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

/**
 * The groups and clients of an application on one event queue, with their network.
 */
final class Deployment {

	/** The number of the client in the network. */
	static final int CLIENT_NODE = 100;

	private static final long CHECK_NANOS = 20_000_000;

	private static final long MAX_SKEW_NANOS = 200_000_000;

	private static final int MAX_DRIFT_PARTS_PER_MILLION = 200;

	private final GroupsOptions options;

	private final SplittableRandom random;

	private final SimulatedTime time = new SimulatedTime();

	private final EventQueue events = new EventQueue(this.time);

	private final EventLog log;

	private final PacketSimulator packets;

	private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);

	private final List<SimulatedGroup> groups = new ArrayList<>();

	private final List<SimulatedMember> members = new ArrayList<>();

	private final Calls calls;

	private final CommittedState committed;

	private final GroupFaults faults;

	private Application client;

	private BiConsumer<SimulatedMember, String> onAppended;

	private Predicate<Packet> interceptor = (packet) -> false;

	Deployment(GroupsOptions options, boolean printing) {
		this.options = options;
		this.random = new SplittableRandom(options.seed() ^ 0x5EED);
		this.log = new EventLog(this.time, printing);
		this.packets = new PacketSimulator(PacketOptions.reliable(), this.events, splitRandom(), this.log);
		for (int size : options.sizes()) {
			this.groups.add(new SimulatedGroup(this, this.groups.size(), size,
					(options.groupSkewNanos() > 0) ? this.random.nextLong(options.groupSkewNanos()) : 0));
		}
		this.groups.forEach((group) -> this.members.addAll(group.members()));
		this.calls = new Calls(this);
		this.committed = new CommittedState(this);
		this.faults = new GroupFaults(this);
		this.onAppended = (member, entry) -> this.faults.ambush(member);
		this.client = startClient();
	}

	private Application startClient() {
		Application started = new Application(this,
				new SimulatedProcess(CLIENT_NODE, newClock(0), this.events, splitRandom(), Runnable::run), null);
		started.start();
		return started;
	}

	/**
	 * Replace the client, which is pinned to the groups from before a restore.
	 */
	void restartClient() {
		this.client.process().end();
		this.client = startClient();
	}

	/**
	 * Run an action. If it fails, add the run and the preceding events to the failure.
	 */
	void checked(Runnable action) {
		checked("GroupsSimulatorTests", this.options::toString, action);
	}

	/**
	 * Variant of {@link #checked(Runnable)} for the runs of another test class.
	 */
	void checked(String test, Supplier<String> description, Runnable action) {
		try {
			action.run();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new SimulationFailure(this.options.seed(), "-Psimulate -Dtest=" + test, description.get(), this.log,
					this.time, ex);
		}
	}

	/**
	 * Fail the run from code whose exceptions are caught.
	 */
	void fail(String invariant, String detail) {
		fail(new InvariantViolation(invariant, detail));
	}

	void fail(InvariantViolation violation) {
		this.events.after(0, () -> {
			throw violation;
		});
	}

	void runFor(long nanos) {
		long limitNanos = this.events.nowNanos() + nanos;
		boolean more = true;
		while (more) {
			more = this.events.runNext(limitNanos);
		}
	}

	/**
	 * Run until a goal is reached.
	 * @param invariant the check that fails if it is not reached in time
	 * @param shortfall tells what is missing, or returns {@code null}
	 */
	void runUntil(String invariant, Duration limit, Supplier<@Nullable String> shortfall) {
		long limitNanos = this.events.nowNanos() + limit.toNanos();
		for (String missing = shortfall.get(); missing != null; missing = shortfall.get()) {
			InvariantViolation.check(this.events.nowNanos() < limitNanos, invariant, "after %d ms, %s",
					limit.toMillis(), missing);
			runFor(CHECK_NANOS);
		}
	}

	/**
	 * Take note of an entry that a primary has appended, and that is not a deferral.
	 */
	void appended(SimulatedMember primary, WriteSet entry) {
		if (entry.command().equals("vr.group.resolve")) {
			count(Situation.RESOLVE);
		}
		if (entry.command().equals("vr.group.commit") && entry.reply()[1] == 'f') {
			count(Situation.REPEATED_COMMIT);
		}
		this.onAppended.accept(primary, entry.command());
	}

	/**
	 * Replace the random faults that follow appended entries.
	 */
	void onAppended(BiConsumer<SimulatedMember, String> listener) {
		this.onAppended = listener;
	}

	/**
	 * Let a story take packets before they are sent, also those within a process.
	 */
	void interceptWith(Predicate<Packet> takes) {
		this.interceptor = takes;
	}

	void send(Packet packet) {
		if (!this.interceptor.test(packet)) {
			transmit(packet);
		}
	}

	void transmit(Packet packet) {
		if (packet.from() == packet.to()) {
			this.events.after(0, () -> packet.receiver().accept(packet.message()));
		}
		else {
			this.packets.send(packet);
		}
	}

	/**
	 * Return the processes that can make a call now.
	 */
	List<Application> callers() {
		List<Application> callers = new ArrayList<>(List.of(this.client));
		for (SimulatedMember member : this.members) {
			if (member.isRunning() && member.hasState()) {
				callers.add(member.application());
			}
		}
		return callers;
	}

	void count(Situation situation) {
		this.counts.merge(situation, 1L, Long::sum);
	}

	Map<Situation, Long> counts() {
		return this.counts;
	}

	SimulatedTime.Clock newClock(long groupSkewNanos) {
		return this.time.clock(this.random.nextLong(1L << 40), groupSkewNanos + this.random.nextLong(MAX_SKEW_NANOS),
				this.random.nextInt(-MAX_DRIFT_PARTS_PER_MILLION, MAX_DRIFT_PARTS_PER_MILLION));
	}

	SplittableRandom splitRandom() {
		return this.random.split();
	}

	SimulatedGroup group(int number) {
		return this.groups.get(number);
	}

	List<SimulatedGroup> groups() {
		return this.groups;
	}

	List<SimulatedMember> members() {
		return this.members;
	}

	Application client() {
		return this.client;
	}

	GroupsOptions options() {
		return this.options;
	}

	EventQueue events() {
		return this.events;
	}

	EventLog log() {
		return this.log;
	}

	PacketSimulator packets() {
		return this.packets;
	}

	Calls calls() {
		return this.calls;
	}

	CommittedState committed() {
		return this.committed;
	}

	GroupFaults faults() {
		return this.faults;
	}

}
