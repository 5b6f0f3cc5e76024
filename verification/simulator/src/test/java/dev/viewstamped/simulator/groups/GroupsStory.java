package dev.viewstamped.simulator.groups;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Calls.Timer;
import dev.viewstamped.simulator.groups.Ledger.Access;
import dev.viewstamped.simulator.groups.Ledger.Ending;
import dev.viewstamped.simulator.groups.Ledger.Plan;
import dev.viewstamped.simulator.network.Packet;
import org.jspecify.annotations.Nullable;

/**
 * A run with several groups that a test scripts step by step. It has the checks of the
 * random runs, and no faults of its own.
 */
final class GroupsStory {

	/** Keys that belong to group 0, whether there are two groups or three. */
	static final String X = key("k", 0, 0, 0);

	static final String V = key("k", 0, 0, 1);

	/** Keys that belong to group 1, once it has joined. */
	static final String Y = key("k", 1, 1, 0);

	static final String Z = key("k", 1, 1, 1);

	static final String W = key("k", 1, 1, 2);

	/** A key that moves from group 0 to group 2. */
	static final String M = key("k", 0, 2, 0);

	/** A key of group 1 whose list a coordinator has to fetch. */
	static final String LARGE = key(Ledger.LARGE_LIST, 1, 1, 0);

	private static final List<String> KEYS = List.of(X, V, Y, Z, W, M, LARGE);

	/** Large, because a request that is held pins the window. */
	private static final int CLIENT_WINDOW = 256;

	private static final long MILLI = 1_000_000;

	private final Deployment deployment;

	private final GroupsOperator operator;

	private final List<Hold> holds = new ArrayList<>();

	private GroupsStory(GroupsOptions options) {
		this.deployment = new Deployment(options, false);
		this.operator = new GroupsOperator(this.deployment);
		this.deployment.interceptWith((packet) -> this.holds.stream().anyMatch((hold) -> hold.takes(packet)));
	}

	/**
	 * Run a script, release what it holds, and check that the groups settle and that the
	 * history is strictly serializable.
	 * @param sizes the number of members of each group
	 * @param started how many of the groups run from the start
	 */
	static void tell(List<Integer> sizes, int started, Consumer<GroupsStory> script) {
		tell(sizes, started, CLIENT_WINDOW, script);
	}

	static void tell(List<Integer> sizes, int started, int clientWindow, Consumer<GroupsStory> script) {
		tell(GroupsOptions.quiet(sizes, KEYS, false, clientWindow), started, script);
	}

	static void tellDurable(List<Integer> sizes, int started, Consumer<GroupsStory> script) {
		tell(GroupsOptions.quiet(sizes, KEYS, true, CLIENT_WINDOW), started, script);
	}

	/**
	 * Run a script with further keys, and with timeouts of several seconds.
	 */
	static void tellSlowly(List<Integer> sizes, int started, List<String> keys, Consumer<GroupsStory> script) {
		tell(GroupsOptions.quiet(sizes, Stream.concat(KEYS.stream(), keys.stream()).toList(), false, CLIENT_WINDOW,
				1000 * MILLI), started, script);
	}

	/**
	 * Run a script in which one group has a quota.
	 */
	static void tellWithQuota(List<Integer> sizes, int started, int group, long quotaBytes,
			Consumer<GroupsStory> script) {
		GroupsStory story = new GroupsStory(GroupsOptions.quiet(sizes, KEYS, true, CLIENT_WINDOW, 500 * MILLI));
		story.group(group).setQuota(quotaBytes);
		tell(story, started, script);
	}

	private static void tell(GroupsOptions options, int started, Consumer<GroupsStory> script) {
		tell(new GroupsStory(options), started, script);
	}

	private static void tell(GroupsStory story, int started, Consumer<GroupsStory> script) {
		Deployment deployment = story.deployment;
		Settlement settlement = new Settlement(deployment);
		deployment.checked(() -> {
			deployment.groups().subList(0, started).forEach(SimulatedGroup::start);
			story.until(() -> deployment.group(0).primary() != null);
			settlement.await();
			story.refreshRouting();
			script.accept(story);
			List.copyOf(story.holds).forEach(Hold::release);
			deployment.packets().heal();
			story.runFor(100);
			story.until(story.operator::isIdle);
			settlement.await();
			story.refreshRouting();
			settlement.untilSuccess("a query",
					() -> story.calls().look(story.client(), deployment.options().keys(), true));
			story.calls().history().check();
		});
	}

	/**
	 * Find a key in one of the first slots, which are the first to move.
	 */
	private static String key(String prefix, int homeAmongTwo, int homeAmongThree, int skipped) {
		return IntStream.iterate(0, (number) -> number + 1).mapToObj((number) -> prefix + number).filter((key) -> {
			int slot = Partition.of(key).slot();
			return slot < 200 && directory(2).homeOf(slot) == homeAmongTwo
					&& directory(3).homeOf(slot) == homeAmongThree;
		}).skip(skipped).findFirst().orElseThrow();
	}

	/**
	 * Find keys in any slots that move to group 2.
	 */
	static List<String> keysThatMove(int count) {
		GroupDirectory three = directory(3);
		return IntStream.iterate(0, (number) -> number + 1)
			.mapToObj((number) -> "m" + number)
			.filter((key) -> three.homeOf(Partition.of(key).slot()) == 2)
			.limit(count)
			.toList();
	}

	/**
	 * Find keys in any slots that belong to one of two groups.
	 */
	static List<String> keysOf(int group, int count) {
		GroupDirectory two = directory(2);
		return IntStream.iterate(0, (number) -> number + 1)
			.mapToObj((number) -> "b" + number)
			.filter((key) -> two.homeOf(Partition.of(key).slot()) == group)
			.limit(count)
			.toList();
	}

	private static GroupDirectory directory(int groups) {
		return new GroupDirectory(1,
				IntStream.range(0, groups)
					.mapToObj((number) -> new ShardEntry(number, null, List.of(), 0, false))
					.toList(),
				null, List.of());
	}

	/**
	 * Step all wall clocks of a group forward.
	 */
	void advanceClocks(int group, long millis) {
		group(group).members().forEach((member) -> member.clock().jumpWallClock(millis * MILLI));
	}

	void refreshRouting() {
		runFor(10);
		this.deployment.callers().forEach((caller) -> caller.topology().refresh());
		runFor(20);
	}

	/**
	 * Let the client append to lists.
	 */
	Future<?> write(String... keys) {
		return update(client(), keys.length, keys);
	}

	/**
	 * Read lists, and append to the first of them.
	 */
	Future<?> update(Application caller, int written, String... keys) {
		return calls().update(caller, List.of(keys), plan(written, keys));
	}

	Plan plan(int written, String... keys) {
		return calls().plan(List.of(keys), written, Access.NONE, false, Ending.RETURN);
	}

	/**
	 * Schedule a command that appends to lists, and run until that is done.
	 */
	Timer schedule(int delayMillis, String... keys) {
		Timer timer = new Timer(List.of(keys), plan(keys.length, keys));
		await(calls().schedule(client(), List.of(keys[0]), plan(1, keys[0]), timer, delayMillis));
		return timer;
	}

	/**
	 * Check that a list ends with a timer's token and one other.
	 */
	void checkOrder(String key, int timer, int next) {
		List<Integer> list = committed().list(key);
		InvariantViolation.check(list.subList(list.size() - 2, list.size()).equals(List.of(timer, next)), "S20-TIMER",
				"token %d has overtaken the timer with token %d in %s", next, timer, list);
	}

	/**
	 * Take a backup of one group, whatever the others are doing.
	 */
	BackupFile backUp(int group) {
		return Objects.requireNonNull(primary(group).replica().captureState(committed().opNumber(group)))
			.toBackup("group", Instant.EPOCH, StateLayout.UNDIVIDED, (length) -> {
			});
	}

	Future<?> look(String... keys) {
		return calls().look(client(), List.of(keys), false);
	}

	/**
	 * Run until a call has succeeded.
	 */
	void await(Future<?> call) {
		until(call::isDone);
		InvariantViolation.check(!((CompletableFuture<?>) call).isCompletedExceptionally(), "L10-LIVENESS-SERVED",
				"a call has failed");
	}

	/**
	 * Check that calls end within a time that is shorter than the longest wait for a
	 * lock.
	 */
	void awaitPromptly(Future<?>... calls) {
		runFor(70);
		InvariantViolation.check(Arrays.stream(calls).allMatch(Future::isDone), "L10-LIVENESS-NO-DEADLOCK",
				"calls wait for each other");
		Arrays.stream(calls).forEach(this::await);
	}

	void until(BooleanSupplier condition) {
		long limitNanos = this.deployment.events().nowNanos() + Settlement.LIMIT.toNanos();
		while (!condition.getAsBoolean()) {
			InvariantViolation.check(this.deployment.events().nowNanos() < limitNanos, "STORY",
					"the story does not get to its next step");
			runFor(1);
		}
	}

	void runFor(long millis) {
		this.deployment.runFor(millis * MILLI);
	}

	/**
	 * Act once, when a primary has appended an entry and before it sends it.
	 */
	void onAppended(String command, Consumer<SimulatedMember> action) {
		this.deployment.onAppended((primary, name) -> {
			if (name.equals(command)) {
				this.deployment.onAppended((later, other) -> {
				});
				action.accept(primary);
			}
		});
	}

	/**
	 * Let the next member of a group become its primary.
	 */
	void transferLeadership(int group) {
		SimulatedMember old = primary(group);
		old.transferLeadership();
		until(() -> !old.isPrimary() && group(group).primary() != null);
		runFor(10);
	}

	/**
	 * Start or restart a durable group with a release, and run until it has agreed on its
	 * level.
	 */
	void deploy(int group, Release release) {
		group(group).deploy(release);
		until(() -> group(group).primary() != null
				&& primary(group).application().service().level() == release.level());
	}

	/**
	 * Cut a member off from the rest of its group.
	 */
	Hold isolate(SimulatedMember member) {
		return hold((packet) -> packet.message() instanceof PeerMessage
				&& (packet.from() == member.node() || packet.to() == member.node()));
	}

	/**
	 * Keep the entries of a primary from its backups, which still hear its heartbeats.
	 */
	Hold holdEntries(SimulatedMember primary) {
		return hold((packet) -> packet.from() == primary.node()
				&& (packet.message() instanceof Prepare || packet.message() instanceof NewState));
	}

	/**
	 * Hold all requests with a command from now on, however they travel.
	 */
	Hold holdAll(String command) {
		return hold((packet) -> requestOf(packet, command) != null);
	}

	/**
	 * Hold the next request with a command, and its retransmissions.
	 */
	Hold holdNext(String command) {
		List<Request> first = new ArrayList<>();
		return hold((packet) -> {
			Request request = requestOf(packet, command);
			if (request != null && first.isEmpty()) {
				first.add(request);
			}
			return request != null && request.client().equals(first.get(0).client())
					&& request.requestNumber() == first.get(0).requestNumber();
		});
	}

	static @Nullable Request requestOf(Packet packet, String command) {
		Message message = (packet.message() instanceof Forward forward) ? forward.message() : packet.message();
		return (message instanceof Request request && request.payload().length > 0
				&& command.equals(PayloadMapper.nameIn(request.payload()))) ? request : null;
	}

	/**
	 * Delay packets until the hold is released.
	 */
	Hold delay(long millis, Predicate<Packet> which) {
		Hold hold = new Hold(which,
				(packet) -> this.deployment.events().after(millis * MILLI, () -> this.deployment.transmit(packet)));
		this.holds.add(hold);
		return hold;
	}

	Hold hold(Predicate<Packet> which) {
		Hold hold = new Hold(which, null);
		this.holds.add(hold);
		return hold;
	}

	SimulatedMember primary(int group) {
		return Objects.requireNonNull(group(group).primary());
	}

	SimulatedGroup group(int number) {
		return this.deployment.group(number);
	}

	Application client() {
		return this.deployment.client();
	}

	Calls calls() {
		return this.deployment.calls();
	}

	CommittedState committed() {
		return this.deployment.committed();
	}

	GroupsOperator operator() {
		return this.operator;
	}

	Deployment deployment() {
		return this.deployment;
	}

	/**
	 * Packets that are kept back.
	 */
	final class Hold {

		private final Predicate<Packet> which;

		private final List<Packet> packets = new ArrayList<>();

		/** Sends a packet later, or {@code null} to keep it until the release. */
		private final @Nullable Consumer<Packet> delay;

		private Hold(Predicate<Packet> which, @Nullable Consumer<Packet> delay) {
			this.which = which;
			this.delay = delay;
		}

		private boolean takes(Packet packet) {
			if (!this.which.test(packet)) {
				return false;
			}
			Objects.requireNonNullElse(this.delay, (Consumer<Packet>) this.packets::add).accept(packet);
			return true;
		}

		/**
		 * Run until a packet is held.
		 */
		Message await() {
			until(() -> !this.packets.isEmpty());
			return this.packets.get(0).message();
		}

		/**
		 * Send the packets, and hold no further ones.
		 */
		void release() {
			GroupsStory.this.holds.remove(this);
			this.packets.forEach(GroupsStory.this.deployment::transmit);
		}

	}

}
