package dev.viewstamped.simulator.story;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketScript.Selector;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.SimulatedClient;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A scripted simulator run, written as a chain of steps. All invariants are checked as in
 * a random run. Client 0 runs in its own process and connects to all replicas. Members
 * are identified by number. Where a step selects messages by sender, receiver and type,
 * -1 matches any node and an empty list of types matches all types.
 */
public final class Story extends ChangeStory<Story> {

	/**
	 * Denotes client 0 as the sender or receiver of a message.
	 */
	public static final int CLIENT = -2;

	private @Nullable Invocation last;

	Story(SimulatorOptions options) {
		super(options);
	}

	/**
	 * Describe the group of a story, if no other factory has its options.
	 * @param replicas the group size
	 */
	public static StoryBuilder group(int replicas) {
		return new StoryBuilder(replicas);
	}

	/**
	 * Start a story with a bootstrapped group that has executed a command, and in which
	 * no commit is announced early.
	 * @param replicas the group size
	 * @param durable whether the members are in durable mode
	 */
	public static Story withoutEarlyCommits(int replicas, boolean durable) {
		SimulatorOptions options = SimulatorOptions.quiet(1, replicas);
		return new Story(durable ? options.with(DiskOptions.quiet()) : options.withLeases())
			.eventuallyBootstrapped(replicas)
			.writes(1)
			.later(1);
	}

	/**
	 * Start a story with newly started processes that have not bootstrapped yet.
	 * @param replicas the group size
	 */
	public static Story start(int replicas) {
		return new Story(SimulatorOptions.quiet(1, replicas));
	}

	/**
	 * Start a story with a bootstrapped group.
	 * @param replicas the group size
	 */
	public static Story bootstrapped(int replicas) {
		return start(replicas).eventuallyBootstrapped(replicas);
	}

	/** Start a story with a bootstrapped group that has the given options. */
	public static Story bootstrapped(SimulatorOptions options) {
		return new Story(options).eventuallyBootstrapped(options.replicas());
	}

	/**
	 * Start a story with a bootstrapped group whose backups never learn of a commit
	 * before the primary does. This enables leases, because a primary that uses leases
	 * does not announce commits early.
	 * @param replicas the group size
	 */
	public static Story bootstrappedWithLateCommits(int replicas) {
		return group(replicas).withLeases().bootstrap();
	}

	/**
	 * Start a story with a bootstrapped group in durable mode.
	 * @param replicas the group size
	 */
	public static Story durable(int replicas) {
		return group(replicas).durable().bootstrap();
	}

	/**
	 * Start a story with three members, whose state takes hundreds of messages to
	 * transfer, and too long to hash at every interval.
	 */
	public static Story withManyPages() {
		return withManyPages(new Ballast(100_000, 500, 2000), Long.MAX_VALUE, 1000);
	}

	public static Story withManyPages(Ballast ballast, long maxLogBytes, long timeoutMillis) {
		CheckpointOptions checkpoints = CheckpointsEvery.ops(10)
			.orBytes(100)
			.maxLogBytes(maxLogBytes)
			.pageBytes(6000)
			.largeState(Long.MAX_VALUE)
			.options();
		return new Story(SimulatorOptions.quietWith(ballast, timeoutMillis).with(checkpoints))
			.eventuallyBootstrapped(3);
	}

	/**
	 * Start a story with a bootstrapped group that uses leases, and has the default
	 * timing and round trips of about a millisecond.
	 * @param seed the seed, which also decides whether the members use locks
	 * @param replicas the group size
	 */
	public static Story withDefaultTiming(long seed, int replicas) {
		return new Story(SimulatorOptions.quietWithDefaultTiming(seed, replicas).withLeases()).slow(0.005)
			.eventuallyBootstrapped(replicas);
	}

	/**
	 * Start a story with a bootstrapped group that has the default timing, and in which
	 * each member has executed a command.
	 * @param window the number of commands that a session can have in flight
	 */
	public static Story withWindow(int window) {
		Story story = new Story(SimulatorOptions.quietWithWindow(3, window)).eventuallyBootstrapped(3);
		// Like a real connection, the network keeps the many batches of a burst in order
		story.simulator.cluster().packets().setOptions(new PacketOptions(200_000, 0, 0, 0, 0, 0, 0, 10_000));
		return story.writeAt(0).succeeds().writeAt(1).succeeds().writeAt(2).succeeds();
	}

	/**
	 * Wait until the members have measured the rates of each other's clocks, and assert
	 * that the primary holds a lease.
	 */
	public Story withLease() {
		return later(4).now("the primary holds a lease", (cluster) -> cluster.count(SimulatedReplica::hasLease) == 1);
	}

	private Story eventuallyBootstrapped(int replicas) {
		return eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == replicas);
	}

	/**
	 * Wait until a matching message is held.
	 */
	public Story eventuallyHeld(int from, int to, Class<?>... kinds) {
		return eventually("a message is held", (cluster) -> this.script.isHeld(Selector.of(from, to, kinds)));
	}

	/**
	 * Submit a new command from client 0.
	 */
	public Story write() {
		return perform(() -> this.last = client().submit(this.simulator.workload().nextPut()));
	}

	/**
	 * Submit the given command from client 0.
	 */
	public Story submit(String command) {
		return perform(() -> this.last = client().submit(command));
	}

	/**
	 * Submit commands from client 0, waiting for each one to succeed.
	 * @param commands the number of commands
	 */
	public Story writes(int commands) {
		for (int i = 0; i < commands; i++) {
			write().succeeds();
		}
		return this;
	}

	/**
	 * Kill the process of client 0 and start a new one.
	 */
	public Story restartClient() {
		return perform(this.simulator.workload()::restartExternal);
	}

	/**
	 * Start additional clients in their own processes, each of which submits one command.
	 * @param clients the number of clients
	 */
	public Story crowd(int clients) {
		return perform(() -> this.simulator.workload().crowd(clients));
	}

	public Story read(Consistency consistency) {
		return perform(() -> this.last = client().query("get k0", consistency));
	}

	/**
	 * Submit a new command from the client in a member's process.
	 */
	public Story writeAt(int member) {
		return perform(() -> this.last = local(member).submit(this.simulator.workload().nextPut()));
	}

	public Story readAt(int member, Consistency consistency) {
		return perform(() -> this.last = local(member).query("get k0", consistency));
	}

	/**
	 * Submit a new command from the client in a member's process, without waiting for it.
	 * @param millis how long its handler takes
	 */
	public Invocation submitAt(int member, long millis) {
		return submitAt(member, millis, Long.toString(millis));
	}

	public Invocation submitAt(int member, long millis, String kind) {
		return this.simulator.workload().submitSlow(local(member), millis, kind);
	}

	public Invocation lastCall() {
		return Objects.requireNonNull(this.last, "No call was made");
	}

	/**
	 * Wait for the last call to complete, and assert that it succeeded.
	 */
	public Story succeeds() {
		return completesWith(Outcome.OK);
	}

	/**
	 * Wait for the last call to complete, and assert its outcome.
	 * @param outcomes the acceptable outcomes
	 */
	public Story completesWith(Outcome... outcomes) {
		eventually("the last call completes", (cluster) -> outcome() != Outcome.PENDING);
		return perform(() -> check(Arrays.asList(outcomes).contains(outcome()), "STORY", "%s should be %s", this.last,
				List.of(outcomes)));
	}

	/**
	 * Assert that the last call has already succeeded.
	 */
	public Story hasSucceeded() {
		return perform(() -> check(outcome() == Outcome.OK, "STORY", "%s should be answered by now", this.last));
	}

	public Story pending() {
		return perform(() -> check(outcome() == Outcome.PENDING, "STORY", "%s should be pending", this.last));
	}

	/**
	 * Let time pass.
	 * @param viewChangeTimeouts the duration, in view-change timeouts
	 */
	public Story later(double viewChangeTimeouts) {
		return perform(() -> this.simulator.runFor((long) (viewChangeTimeouts * this.simulator.timeouts(1))));
	}

	public Story eventuallyPrimary(int member) {
		return eventually("member " + member + " is primary",
				(cluster) -> cluster.replica(member).report().role() == Role.PRIMARY);
	}

	/**
	 * Let the primary commit a command, reply, and crash before the others learn of the
	 * commit. The next primary cannot commit the inherited entry immediately.
	 * @param next the next primary
	 * @param dead the primary that crashes
	 * @param other the member whose acknowledgements do not reach the next primary
	 */
	public Story inherits(int next, int dead, int other) {
		return drop(dead, -1, Commit.class).write()
			.succeeds()
			.crash(dead)
			.drop(other, next, PrepareOk.class)
			.eventuallyPrimary(next);
	}

	/**
	 * Wait until the given members are in normal status in a view.
	 */
	public Story eventuallyNormalIn(long view, int... members) {
		return eventually("members " + Arrays.toString(members) + " are normal in view " + view,
				(cluster) -> Arrays.stream(members).allMatch((member) -> cluster.replica(member).isNormalIn(view)));
	}

	/**
	 * Wait until a restarted member has recovered.
	 */
	public Story recovers(int member) {
		return eventually("member " + member + " recovers", (cluster) -> cluster.replica(member).isNormal());
	}

	/**
	 * Assert that a condition holds now.
	 */
	public Story now(String description, Predicate<Cluster> condition) {
		return perform(() -> check(condition.test(this.simulator.cluster()), "STORY", "expected: %s", description));
	}

	public Story eventuallyCondition(int member, Code code) {
		return eventually("member " + member + " has condition " + code, (cluster) -> {
			Condition condition = cluster.replica(member).report().condition();
			return condition != null && condition.code().equals(code);
		});
	}

	/**
	 * Inspect the current report of a member.
	 * @param member the member
	 * @param inspect receives the report
	 */
	public Story inspect(int member, Consumer<ReplicaReport> inspect) {
		return perform(() -> inspect.accept(replica(member).report()));
	}

	/**
	 * Stop all faults and wait for the group to converge.
	 */
	public Story converges() {
		return pass().perform(this.simulator::converge);
	}

	public Set<UUID> groups() {
		return this.simulator.cluster().normalGroups();
	}

	/**
	 * Return the number of commands applied by the group of the members in normal status.
	 */
	public int appliedCommands() {
		return this.simulator.cluster().checker().canon(groups().iterator().next()).size();
	}

	private Outcome outcome() {
		Invocation invocation = this.last;
		return (invocation != null) ? invocation.outcome() : Outcome.PENDING;
	}

	private SimulatedClient client() {
		return this.simulator.workload().external();
	}

	private SimulatedClient local(int member) {
		return Objects.requireNonNull(replica(member).localClient(), "No client at the member");
	}

	@Override
	Story self() {
		return this;
	}

}
