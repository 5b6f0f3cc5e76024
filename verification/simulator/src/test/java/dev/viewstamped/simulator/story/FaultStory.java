package dev.viewstamped.simulator.story;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.Simulator;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketScript;
import dev.viewstamped.simulator.network.PacketScript.Selector;
import dev.viewstamped.simulator.network.PacketSimulator.Direction;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The steps of a {@link Story} that inject faults into members and their messages.
 *
 * @param <S> the story type
 */
public abstract class FaultStory<S extends FaultStory<S>> {

	final Simulator simulator;

	final PacketScript script;

	FaultStory(SimulatorOptions options) {
		this.simulator = new Simulator(options, false);
		this.script = new PacketScript(this.simulator.cluster().packets(),
				() -> this.simulator.workload().external().node());
		this.simulator.cluster().packets().setFilter(this.script);
		this.simulator.checked(this.simulator::start);
	}

	abstract S self();

	public S crash(int... members) {
		return each(members, this.simulator.faults()::crash);
	}

	public S restart(int... members) {
		return each(members, this.simulator.faults()::restart);
	}

	/**
	 * Kill the processes of the given members without stopping their machines.
	 */
	public S kill(int... members) {
		return each(members, this.simulator.faults()::kill);
	}

	/**
	 * Make all clients issue commands and queries continuously.
	 */
	public S busy() {
		return perform(this.simulator.workload()::resume);
	}

	/**
	 * Stop the clients from issuing further calls on their own.
	 */
	public S idle() {
		return perform(this.simulator.workload()::stop);
	}

	public S pause(int... members) {
		return each(members, SimulatedReplica::pause);
	}

	/**
	 * Suspend the machines of the given members, which also stops their monotonic clocks.
	 */
	public S suspend(int... members) {
		return each(members, SimulatedReplica::suspend);
	}

	/**
	 * Let the processes of members run for only 5 of every 100 ms.
	 */
	public S throttle(long viewChangeTimeouts, int... members) {
		EventQueue events = this.simulator.cluster().events();
		long endNanos = events.nowNanos() + this.simulator.timeouts(viewChangeTimeouts);
		return each(members, (replica) -> replica.loop().throttle(5, () -> events.nowNanos() < endNanos));
	}

	public S resume(int... members) {
		return each(members, SimulatedReplica::resume);
	}

	/**
	 * Ask a primary to transfer leadership, as an operator would.
	 */
	public S transferLeadership(int member) {
		return perform(() -> replica(member).transferLeadership());
	}

	/**
	 * Notify a replica that no process is listening at a member's address any more.
	 * @param member the member that is gone
	 * @param recipient the replica to notify
	 */
	public S reportGone(int member, int recipient) {
		return perform(() -> replica(recipient).onPeerGone(member));
	}

	/**
	 * Isolate a member from all other members. Clients can still reach it.
	 */
	public S isolate(int member) {
		return cut(member, Direction.BOTH);
	}

	/**
	 * Block all messages from other members to a member. Its own messages still reach
	 * them.
	 */
	public S deafen(int member) {
		return cut(member, Direction.TO_SOME);
	}

	/**
	 * Drop all messages between a member and the given other members, in both directions.
	 */
	public S separate(int member, int... others) {
		for (int other : others) {
			drop(member, other).drop(other, member);
		}
		return self();
	}

	/**
	 * Partition a member from the given other members until the network is healed. Unlike
	 * {@link #separate}, this also prevents either side from connecting to the other.
	 */
	public S disconnect(int member, int... others) {
		return perform(() -> {
			for (int other : others) {
				this.simulator.cluster().packets().block(member, other);
				this.simulator.cluster().packets().block(other, member);
			}
		});
	}

	/**
	 * Make the wall clock of a member's machine jump.
	 * @param member the member
	 * @param viewChangeTimeouts the size of the jump, negative for a jump backwards
	 */
	public S clockJumps(int member, double viewChangeTimeouts) {
		return perform(
				() -> replica(member).clock().jumpWallClock((long) (viewChangeTimeouts * this.simulator.timeouts(1))));
	}

	/**
	 * Make both clocks of a member's machine run at another rate.
	 * @param member the member
	 * @param percent how much faster than true time they run, negative for slower
	 */
	public S clockDrifts(int member, int percent) {
		return perform(() -> replica(member).clock().setDrift(percent * 10_000L));
	}

	/**
	 * Run a custom action on the cluster.
	 */
	public S happens(Consumer<Cluster> action) {
		return perform(() -> action.accept(this.simulator.cluster()));
	}

	/**
	 * Set the latency of all subsequent messages.
	 * @param heartbeats the latency, in heartbeat intervals
	 */
	public S slow(double heartbeats) {
		long nanos = (long) (heartbeats * this.simulator.timeouts(1) / 10);
		return perform(() -> this.simulator.cluster()
			.packets()
			.setOptions(new PacketOptions(nanos, nanos / 10, 0, 0, 0, 0, 0, 10_000)));
	}

	public S heal() {
		return perform(() -> this.simulator.cluster().packets().heal());
	}

	/**
	 * Hold back messages from one member to another.
	 */
	public S hold(int from, int to, Class<?>... kinds) {
		return perform(() -> this.script.add(Selector.of(from, to, kinds), Verdict.HOLD));
	}

	/**
	 * Deliver messages from one member to another, and also hold back a duplicate of
	 * each.
	 */
	public S copy(int from, int to, Class<?>... kinds) {
		return perform(() -> this.script.add(Selector.of(from, to, kinds), Verdict.COPY));
	}

	/**
	 * Drop messages from one member to another.
	 */
	public S drop(int from, int to, Class<?>... kinds) {
		return perform(() -> this.script.add(Selector.of(from, to, kinds), Verdict.DROP));
	}

	/**
	 * Stop holding and dropping messages. Messages that are already held stay held.
	 */
	public S pass() {
		return perform(this.script::clear);
	}

	/**
	 * Release the held messages.
	 */
	public S release(Class<?>... kinds) {
		return release(-1, -1, kinds);
	}

	/**
	 * Release the held messages from one member to another.
	 */
	public S release(int from, int to, Class<?>... kinds) {
		return perform(() -> {
			check(this.script.isHeld(Selector.of(from, to, kinds)), "STORY", "a message should be held");
			this.script.release(Selector.of(from, to, kinds));
		});
	}

	final S perform(Runnable action) {
		this.simulator.checked(action);
		return self();
	}

	final SimulatedReplica replica(int member) {
		return this.simulator.cluster().replica(member);
	}

	private S each(int[] members, Consumer<SimulatedReplica> action) {
		return perform(() -> Arrays.stream(members).mapToObj(this::replica).forEach(action));
	}

	private S cut(int member, Direction direction) {
		return perform(() -> this.simulator.cluster()
			.packets()
			.partition(List.of(member), this.simulator.cluster().others(member), direction));
	}

}
