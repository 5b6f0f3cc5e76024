package dev.viewstamped.internal.shard;

import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.handler.execution.Transactions.Claim;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.shard.directory.DirectoryCommands;
import dev.viewstamped.internal.shard.directory.Registrar;
import dev.viewstamped.internal.shard.member.LocalShard;
import dev.viewstamped.internal.shard.member.Messenger;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.member.ShardStatistics;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.LockedEntries;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardCodec.Addressed;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.internal.shard.model.ShardMessage;
import dev.viewstamped.internal.shard.model.ShardMessage.Advance;
import dev.viewstamped.internal.shard.model.ShardMessage.Commit;
import dev.viewstamped.internal.shard.model.ShardMessage.Describe;
import dev.viewstamped.internal.shard.model.ShardMessage.Drain;
import dev.viewstamped.internal.shard.model.ShardMessage.FeatureQuery;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import dev.viewstamped.internal.shard.model.ShardMessage.Forget;
import dev.viewstamped.internal.shard.model.ShardMessage.Leave;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import dev.viewstamped.internal.shard.model.ShardMessage.Measure;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardMessage.Register;
import dev.viewstamped.internal.shard.model.ShardMessage.Release;
import dev.viewstamped.internal.shard.model.ShardMessage.Resolve;
import dev.viewstamped.internal.shard.model.ShardMessage.Resume;
import dev.viewstamped.internal.shard.model.ShardMessage.Retire;
import dev.viewstamped.internal.shard.model.ShardMessage.Store;
import dev.viewstamped.internal.shard.model.ShardMessage.Sweep;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.move.Mover;
import dev.viewstamped.internal.shard.move.Sweeper;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.shard.routing.Topology;
import dev.viewstamped.internal.shard.transaction.CommitSender;
import dev.viewstamped.internal.shard.transaction.Coordinator;
import dev.viewstamped.internal.shard.transaction.LockQueue;
import dev.viewstamped.internal.shard.transaction.LockResolver;
import dev.viewstamped.internal.shard.transaction.Participant;
import dev.viewstamped.internal.shard.transaction.QueryGate;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Handles a replica's share of the work between several groups. It creates the components
 * for transactions, slot moves and the directory, and dispatches each message to one of
 * them. Everything runs on the replica's loop.
 */
public final class ShardMember implements Transactions {

	/** The interval at which {@link #tick()} should be called. */
	public static final Duration TICK_INTERVAL = Duration.ofMillis(10);

	/** The number of bits that hold the op-number in the ID of a scheduled command. */
	private static final int OP_NUMBER_BITS = 48;

	private static final Log logger = NonBlockingLog.of(ShardMember.class);

	private final ShardContext context;

	private final ShardCodec codec;

	private final LockQueue queue;

	private final CommitSender commits;

	private final Coordinator coordinator;

	private final Participant participant;

	private final LockResolver resolver;

	private final QueryGate queries;

	private final Sweeper sweeper;

	private final Mover mover;

	private final DirectoryCommands directory;

	private final Registrar registrar;

	/** Whether the slots or the directory have changed since the last tick. */
	private boolean changed = true;

	private volatile BiFunction<byte[], ShardState, Object> featureQueries = (_, _) -> Deferral
		.busy("no feature of its replica answers the query");

	private byte @Nullable [] cachedBytes;

	private @Nullable GroupDirectory cachedDirectory;

	/**
	 * Create the components, and register them with a service that has not started.
	 * @param mac computes a MAC with the members' secret, on any thread
	 * @param commandTimeout the value of {@code vr.limits.command-time}
	 * @param random the source of the IDs of attempts
	 */
	public ShardMember(ServiceStateMachine service, LocalShard local, ShardLinks links, Topology topology,
			ShardCodec.Mac mac, Duration commandTimeout, LongSupplier nanoTime, RandomGenerator random) {
		this.codec = new ShardCodec(mac);
		this.context = new ShardContext(service, local, links, topology, new Messenger(local, links, this.codec),
				new ShardStatistics(), commandTimeout, nanoTime, random);
		this.queue = new LockQueue(this.context);
		this.commits = new CommitSender(this.context);
		this.coordinator = new Coordinator(this.context, this.queue, this.commits);
		this.participant = new Participant(this.context, this.queue);
		this.resolver = new LockResolver(this.context);
		this.queries = new QueryGate(service.changes(), local.number());
		this.sweeper = new Sweeper(this.context);
		this.mover = new Mover(this.context, this.sweeper);
		this.directory = new DirectoryCommands(this.context);
		this.registrar = new Registrar(this.context, this.directory);
		service.changes().watch(Ownership.SLOTS, (_) -> this.changed = true);
		service.changes().watch(GroupDirectory.TREE, (_) -> this.changed = true);
		service.plugins().setTransactions(this);
	}

	/**
	 * Set the function that answers each {@link FeatureQuery}, on a query thread.
	 * @param answers returns the bytes of the reply, or a {@link Deferral}
	 */
	public void answerFeatureQueriesWith(BiFunction<byte[], ShardState, Object> answers) {
		this.featureQueries = answers;
	}

	public ShardStatistics statistics() {
		return this.context.statistics();
	}

	/**
	 * Enforce the time limits, and continue the background work.
	 * @return whether the next tick is needed soon, because this replica is a primary
	 * with transactions or moves in progress
	 */
	public boolean tick() {
		ShardState applied = applied();
		if (applied.isAlone()) {
			return false;
		}
		if (this.changed) {
			this.changed = false;
			statistics().ownedSlots = (applied.directory() != null) ? applied.ownership().owned().cardinality() : 0;
			this.context.topology().refresh();
			this.mover.schedule();
			this.sweeper.schedule();
		}
		boolean primary = this.context.local().isPrimary();
		this.queue.tick();
		this.coordinator.tick();
		this.participant.tick();
		this.registrar.tick(applied, primary);
		this.resolver.tick(applied, primary && applied.isListed());
		if (primary && applied.isListed()) {
			this.commits.tick(applied);
			this.mover.tick(applied);
			this.sweeper.tick();
		}
		return primary && !isIdle(applied);
	}

	private boolean isIdle(ShardState applied) {
		return this.queue.isIdle() && this.coordinator.isIdle() && this.mover.isIdle()
				&& applied.tree(ShardState.LOCKS).size() == 0 && applied.tree(ShardState.DECISIONS).size() == 0;
	}

	private ShardState applied() {
		return stateOf(this.context.service()::appliedTree);
	}

	private ShardState stateOf(Function<String, Tree> trees) {
		byte[] bytes = trees.apply(GroupDirectory.TREE).get(KeyRange.MIN_KEY);
		if (!Arrays.equals(bytes, this.cachedBytes)) {
			this.cachedDirectory = GroupDirectory.in(trees);
			this.cachedBytes = bytes;
		}
		return new ShardState(trees, this.context.local().number(), this.context.local().id(), this.cachedDirectory);
	}

	private boolean hasGlobalState() {
		return this.context.local().number() == 0;
	}

	@Override
	public long opNumberOffset() {
		UUID id = hasGlobalState() ? null : this.context.local().id();
		return (id != null) ? id.getLeastSignificantBits() & ((1L << (OP_NUMBER_BITS - 1)) - 1) : 0;
	}

	@Override
	public StateQuota settled(StateQuota quota, Function<String, Tree> state) {
		return ShardState.settled(quota, state);
	}

	@Override
	public boolean isAlone(Function<String, Tree> state) {
		return stateOf(state).isAlone();
	}

	@Override
	public Admission admit(Claim claim, SpeculativeState head) {
		Deferral misdirected = checkRouting(claim.footprint(), claim.groupId());
		if (misdirected != null || claim.footprint().partitions().isEmpty()) {
			return (misdirected != null) ? Admission.of(misdirected) : Admission.LOCAL;
		}
		ShardState state = stateOf(head::entries);
		return state.isAlone() ? Admission.LOCAL : this.coordinator.admit(claim, state);
	}

	@Override
	public Admission admit(Footprint footprint, @Nullable UUID groupId, @Nullable BitSet slots, StateView applied,
			long sinceOpNumber) {
		Deferral obstacle = checkRouting(footprint, groupId);
		ShardState state = stateOf(applied::tree);
		if (obstacle == null && (slots != null || !footprint.partitions().isEmpty())) {
			obstacle = state.obstacle();
		}
		if (obstacle != null || state.isAlone()) {
			return (obstacle != null) ? Admission.of(obstacle) : Admission.LOCAL;
		}
		return (slots != null) ? this.queries.admit(slots, state, sinceOpNumber)
				: this.queries.admit(footprint, state, sinceOpNumber);
	}

	@Override
	public void reserve(Claim claim, SpeculativeState head) {
		this.queue.leave(claim.key());
		this.queue.admit(claim.key(), claim.footprint().partitions().stream().map(Partition::prefix).toList(),
				claim.sinceNanos(), claim.nowNanos(), Ownership.in(head::entries));
	}

	private @Nullable Deferral checkRouting(Footprint footprint, @Nullable UUID groupId) {
		return (footprint.global() && !hasGlobalState())
				? new Deferral(Deferral.Kind.NEEDS_GROUP_ZERO, "only group 0 has the global state", null)
				: checkId(groupId);
	}

	private @Nullable Deferral checkId(@Nullable UUID expected) {
		UUID id = (expected != null) ? this.context.local().id() : null;
		if (Objects.equals(expected, id)) {
			return null;
		}
		int number = this.context.local().number();
		return (id == null) ? Deferral.busy("group %s is starting".formatted(number))
				: new Deferral(Deferral.Kind.REPLACED,
						("group %s has been formed again and has lost its state. "
								+ "Restore all groups from one backup, and restart the clients")
							.formatted(number),
						null);
	}

	@Override
	public boolean handles(@Nullable String name) {
		return name != null && name.startsWith(PREFIX) && ShardCodec.isName(name);
	}

	@Override
	public boolean isEssential(String name) {
		return handles(name) && !name.equals(ShardCodec.nameOf(ShardMessage.Lock.class));
	}

	@Override
	public HandlerResult execute(String name, byte[] payload, Invocation invocation, SpeculativeState head,
			StateQuota quota) {
		ShardCommand command = new ShardCommand(name, invocation, stateOf(head::entries), quota);
		try {
			Addressed addressed = this.codec.decode(name, payload);
			Deferral misdirected = checkId(addressed.to());
			if (misdirected == null) {
				return execute(addressed.message(), command);
			}
			if (misdirected.kind() == Deferral.Kind.REPLACED && command.head().isAlone()
					&& addressed.message() instanceof Register) {
				this.context.local()
					.execute(() -> this.context.local().stop(StringUtils.capitalize(misdirected.reason())));
			}
			return command.defer(misdirected);
		}
		catch (MalformedDataException | RuntimeException ex) {
			return command.defer(unserved(name, ex));
		}
	}

	private HandlerResult execute(ShardMessage<?> message, ShardCommand command) {
		return switch (message) {
			case Lock lock -> this.participant.lock(lock, command);
			case Commit commit -> this.participant.commit(commit, command);
			case Release release -> this.participant.release(release, command);
			case Resolve resolve -> command.reply(mayRelease(resolve, command.head()));
			case Forget forget -> CommitSender.forget(forget, command);
			case Advance advance -> this.mover.advance(advance, command);
			case Sweep _ -> this.sweeper.sweep(this.mover.importing(), command);
			case Register register -> this.directory.register(register, command);
			case Store(var directory) -> this.directory.store(directory, command);
			case Drain(var number) -> this.directory.drain(number, command);
			case Leave leave -> this.directory.leave(leave, command);
			case Pause pause -> this.directory.pause(pause, command);
			case Resume(var cut) -> this.directory.resume(cut, command);
			case Retire _ -> this.directory.retire(command);
			case Fetch _, Measure _, Describe _, FeatureQuery _ ->
				throw new IllegalArgumentException("it is not a command");
		};
	}

	/**
	 * Return whether a participant may release an attempt's lock: the attempt has ended,
	 * and the log, including uncommitted entries, holds no decision for the participant.
	 * Relying on uncommitted entries is safe, because the reply is sent only after they
	 * are committed.
	 */
	private boolean mayRelease(Resolve resolve, ShardState head) {
		return !this.coordinator.isAlive(resolve.attempt()) && !this.mover.isAlive(resolve.attempt())
				&& !head.hasDecision(resolve.attempt(), resolve.participant());
	}

	@Override
	public HandlerResult answer(String name, byte[] payload, StateView applied) {
		ShardState state = stateOf(applied::tree);
		return applied.defer(() -> ShardCodec.encodeReply(answer(name, payload, state)));
	}

	private Object answer(String name, byte[] payload, ShardState state) {
		try {
			Addressed addressed = this.codec.decode(name, payload);
			Deferral misdirected = checkId(addressed.to());
			if (misdirected != null) {
				return misdirected;
			}
			LockedEntries entries = new LockedEntries(state, this.context.service().plugins());
			return switch (addressed.message()) {
				case Fetch fetch -> entries.fetch(fetch);
				case Measure(var slots) -> entries.measure(slots);
				case Describe _ -> ShardDescription.of(state, this.context.local().number(),
						this.context.service().plugins().backlogSize(state::tree));
				case FeatureQuery(var query) -> this.featureQueries.apply(query, state);
				case Lock _, Commit _, Release _, Resolve _, Forget _, Advance _, Sweep _, Register _, Store _, Drain _,
						Leave _, Pause _, Resume _, Retire _ ->
					throw new IllegalArgumentException("it is not a query");
			};
		}
		catch (MalformedDataException | RuntimeException ex) {
			return unserved(name, ex);
		}
	}

	/**
	 * Log a request that has thrown an exception, and reject it. If the exception crashed
	 * the replica instead, the sender's retries would crash the others in turn.
	 */
	private Deferral unserved(String name, Exception ex) {
		String reason = "group %s cannot serve '%s': %s".formatted(this.context.local().number(), name,
				ex.getMessage());
		if (ex instanceof MalformedDataException) {
			logger.debug(StringUtils.capitalize(reason));
		}
		else {
			logger.error(StringUtils.capitalize(reason), ex);
		}
		return Deferral.busy(reason);
	}

	@Override
	public void applied(long opNumber) {
		while (this.coordinator.hasApplied(opNumber)) {
			this.coordinator.settleNext(applied());
		}
	}

	@Override
	public void reset() {
		this.context.messenger().reset();
		this.queue.reset();
		this.coordinator.reset();
		this.participant.reset();
		this.commits.reset();
		this.resolver.reset();
		this.sweeper.reset();
		this.mover.reset();
		this.registrar.reset();
		this.changed = true;
	}

}
