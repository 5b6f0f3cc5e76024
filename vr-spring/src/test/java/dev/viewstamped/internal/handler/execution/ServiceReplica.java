package dev.viewstamped.internal.handler.execution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.feature.idempotency.IdempotencySettings;
import dev.viewstamped.internal.feature.idempotency.IdempotencyStore;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.template.CallRouter;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.VrTemplate;
import org.jspecify.annotations.Nullable;

/**
 * The service of one replica, with its own handler bean. The test plays the role of the
 * protocol.
 */
public final class ServiceReplica {

	private static final long MAX_HELD_BYTES = 64L << 20;

	private static final UUID CLIENT = new UUID(0xC11E47, 1);

	private final PayloadMapper mapper;

	private final HandlerRegistry registry;

	private final ReplicatedMaps maps;

	private final ServiceStateMachine service;

	private final Timers timers;

	private final IdempotencyStore idempotency;

	private final EventPublisher events;

	private Viewstamp last = Viewstamp.ZERO;

	/**
	 * Whether another replica runs a newer release and is about to become the primary.
	 */
	public boolean newerElsewhere;

	/** Whether the group could fail over without this replica. */
	public boolean mayBlockLoop = true;

	/** The protocol version that the group has agreed on. */
	public int protocol = Versions.NEWEST_PROTOCOL;

	/** The state quota of the group. */
	public long quotaBytes = Long.MAX_VALUE;

	/**
	 * An offset added to command timestamps, which otherwise advance by one microsecond
	 * per op-number.
	 */
	public long clockOffsetNanos;

	/** Whether anyone waits for the commit of the latest command. */
	public boolean awaited;

	/** The number of times that the service requested a process restart. */
	public final AtomicInteger fatalErrors = new AtomicInteger();

	/**
	 * Create a replica.
	 * @param release a factory for the handler bean
	 */
	public ServiceReplica(Function<ReplicatedState, Object> release) {
		this(release, new AtomicLong()::incrementAndGet);
	}

	/**
	 * Create a replica with a custom clock.
	 * @param release a factory for the handler bean
	 * @param nanoTime the clock that measures handler duration
	 */
	public ServiceReplica(Function<ReplicatedState, Object> release, LongSupplier nanoTime) {
		this(new PayloadMapper(), true, nanoTime, IdempotencySettings.DEFAULT,
				(replica) -> List.of(release.apply(replica.maps)));
	}

	private ServiceReplica(PayloadMapper mapper, boolean inlineHandlers, LongSupplier nanoTime,
			IdempotencySettings idempotency, Function<ServiceReplica, List<Object>> release) {
		this(mapper, inlineHandlers, MAX_HELD_BYTES, nanoTime, idempotency, release);
	}

	/** Create a replica whose commands may hold only the given heap. */
	public ServiceReplica(long maxHeldBytes, Function<ReplicatedState, Object> release) {
		this(new PayloadMapper(), true, maxHeldBytes, () -> 0, IdempotencySettings.DEFAULT,
				(replica) -> List.of(release.apply(replica.maps)));
	}

	private ServiceReplica(PayloadMapper mapper, boolean inlineHandlers, long maxHeldBytes, LongSupplier nanoTime,
			IdempotencySettings idempotency, Function<ServiceReplica, List<Object>> release) {
		this.mapper = mapper;
		this.maps = new ReplicatedMaps(mapper);
		this.registry = new HandlerRegistry(this.mapper, false);
		this.service = new ServiceStateMachine(this.registry, this.mapper, this.maps, 0, 1 << 20,
				new StateMaps(StandardLayout.DEFAULT, OldPages.unbounded()), inlineHandlers, maxHeldBytes, nanoTime);
		this.service.onFatalError(this.fatalErrors::incrementAndGet);
		this.timers = Timers.plugInto(this.service);
		this.idempotency = IdempotencyStore.plugInto(this.service, idempotency);
		this.events = EventPublisher.plugInto(this.service);
		List<CandidateBean> beans = new ArrayList<>();
		for (Object bean : release.apply(this)) {
			beans.add(CandidateBean.of(beans.isEmpty() ? "bean" : "bean" + beans.size(), bean));
		}
		this.registry.register(beans);
		this.timers.checkHandlers();
	}

	/**
	 * Create a replica with several beans.
	 * @param release a factory for the handler beans
	 */
	public static ServiceReplica of(Function<ReplicatedState, List<Object>> release) {
		return of(new PayloadMapper(), release);
	}

	/**
	 * Create a replica with a mapper that other replicas may share.
	 * @param release a factory for the handler beans
	 */
	public static ServiceReplica of(PayloadMapper mapper, Function<ReplicatedState, List<Object>> release) {
		return new ServiceReplica(mapper, true, new AtomicLong()::incrementAndGet, IdempotencySettings.DEFAULT,
				(replica) -> release.apply(replica.maps));
	}

	/**
	 * Create a replica with beans that need more than its maps.
	 * @param release a factory for the handler beans
	 */
	public static ServiceReplica withBeans(Function<ServiceReplica, List<Object>> release) {
		return withRetention(IdempotencySettings.DEFAULT.retention(), release);
	}

	/**
	 * Create a replica that remembers idempotency keys for the given time.
	 * @param release a factory for the handler beans
	 */
	public static ServiceReplica withRetention(Duration retention, Function<ServiceReplica, List<Object>> release) {
		return new ServiceReplica(new PayloadMapper(), true, new AtomicLong()::incrementAndGet,
				new IdempotencySettings(retention, null, List.of()), release);
	}

	/**
	 * Create a replica whose handlers are fast, but must not run on the event loop.
	 * @param release creates the bean with the handlers
	 */
	public static ServiceReplica withPooledHandlers(Function<ReplicatedState, Object> release) {
		return withPooledHandlers(() -> 0, release);
	}

	static ServiceReplica withPooledHandlers(LongSupplier nanoTime, Function<ReplicatedState, Object> release) {
		return new ServiceReplica(new PayloadMapper(), false, nanoTime, IdempotencySettings.DEFAULT,
				(replica) -> List.of(release.apply(replica.maps)));
	}

	/**
	 * Create a template through which an application sends commands and queries.
	 * @param client the client that delivers them to the group
	 * @param timeout the timeout of each call
	 */
	public VrTemplate template(VrClient client, Duration timeout) {
		return template(client, timeout, false);
	}

	/**
	 * Create a template that may read this replica's state on the caller's thread.
	 */
	public VrTemplate template(VrClient client, Duration timeout, boolean readsLocally) {
		return new VrTemplate(new CallRouter(client), this.mapper, this.registry, this.service::isHandling, timeout,
				1 << 20, CallValidator.NONE, (command, outcome, nanos) -> {
				}, this.service.propagation(), readsLocally ? this.service.snapshots() : null);
	}

	public static StateArea areaOf(String map) {
		return Objects.requireNonNull(StandardLayout.DEFAULT.areaOf(map));
	}

	public ServiceStateMachine service() {
		return this.service;
	}

	public Timers timers() {
		return this.timers;
	}

	public IdempotencyStore idempotency() {
		return this.idempotency;
	}

	public EventPublisher events() {
		return this.events;
	}

	public PayloadMapper mapper() {
		return this.mapper;
	}

	public ReplicatedMaps maps() {
		return this.maps;
	}

	/**
	 * Execute and commit a command.
	 * @return the handler's result
	 */
	public <R> @Nullable R run(long opNumber, Command<R> command) {
		return decode(command, apply(opNumber, execute(opNumber, command)));
	}

	/**
	 * Execute and commit an encoded command.
	 * @return the reply for the client
	 */
	public byte[] commit(long opNumber, byte[] command) {
		return apply(opNumber, execute(opNumber, command));
	}

	/**
	 * Execute and commit the first timer if it is due.
	 * @param opNumber the op-number, which is also the replicated time in microseconds
	 */
	public void runTimer(long opNumber) {
		apply(opNumber, execute(opNumber, Timers.runCommand()));
	}

	/**
	 * Execute a command as the primary, without committing its entry.
	 * @return the entry's payload
	 */
	public byte[] execute(long opNumber, Command<?> command) {
		return execute(opNumber, payload(command));
	}

	public byte[] execute(long opNumber, byte[] command) {
		byte[] payload = result(this.service.execute(new Invocation(opNumber, opNumber * 1000 + this.clockOffsetNanos,
				new Invocation.Request(CLIENT, 1, opNumber, false, false), new Versions(this.protocol, 3),
				this.quotaBytes, new QuotaSource(2, QuotaSource.Reason.VOLUME), this.newerElsewhere, this.mayBlockLoop),
				command));
		this.awaited = this.service.isAwaited();
		this.service.appended(opNumber, payload);
		return payload;
	}

	public static Invocation invocation(long opNumber, boolean repeated) {

		return new Invocation(opNumber, opNumber * 1000, new Invocation.Request(CLIENT, 1, opNumber, repeated, false),
				new Versions(Versions.NEWEST_PROTOCOL, 3), Long.MAX_VALUE, new QuotaSource(0, QuotaSource.Reason.HEAP),
				false, true);
	}

	/**
	 * Run a stale query to its end on this thread.
	 */
	public byte[] read(byte[] query) {
		return result(this.service.answer(query, 0));
	}

	/**
	 * Return the bytes of a handler result, computing them on this thread if necessary.
	 */
	public static byte[] result(HandlerResult answer) {
		byte[] result = answer.result();
		return (result != null) ? result : Objects.requireNonNull(answer.work()).get();
	}

	/**
	 * Apply a committed entry.
	 * @return the reply for the client
	 */
	public byte[] apply(long opNumber, byte[] payload) {
		this.last = new Viewstamp(0, 0, opNumber);
		byte[] reply = this.service.apply(this.last, opNumber * 1000, payload);
		reach(opNumber);
		return reply;
	}

	/**
	 * Tell the service the time and the agreed versions as of an entry.
	 */
	public void reach(long opNumber) {
		this.service.reached(opNumber * 1000 + this.clockOffsetNanos, new Versions(this.protocol, 3));
	}

	public byte[] payload(Command<?> command) {
		MessageType type = this.mapper.typeOf(HandlerKind.COMMAND, command.getClass());
		return this.mapper.encode(this.registry.nameOf(command.getClass()), type, command);
	}

	@SuppressWarnings("unchecked")
	public <R> @Nullable R decode(Command<R> command, byte[] reply) {
		return (R) this.mapper.decodeResult(reply, this.mapper.typeOf(HandlerKind.COMMAND, command.getClass()));
	}

	public byte[] payload(Query<?> query) {
		MessageType type = this.mapper.typeOf(HandlerKind.QUERY, query.getClass());
		return this.mapper.encode(this.registry.nameOf(query.getClass()), type, query);
	}

	@SuppressWarnings("unchecked")
	public <R> @Nullable R decode(Query<R> query, byte[] answer) {
		return (R) this.mapper.decodeResult(answer, this.mapper.typeOf(HandlerKind.QUERY, query.getClass()));
	}

	public <R> @Nullable R query(Query<R> query) {
		reach(this.last.opNumber());
		return decode(query, read(payload(query)));
	}

	public Checkpoint checkpoint() {
		return Checkpoint.take(this.last, this.service.snapshot());
	}

}
