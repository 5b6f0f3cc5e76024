package dev.viewstamped.internal.service.execution;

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
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.service.handler.CandidateBean;
import dev.viewstamped.internal.service.handler.HandlerKind;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.MessageType;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import dev.viewstamped.internal.service.template.VrTemplate;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a service with a bean of its own, without a replica: a test is the
 * protocol.
 */
public final class ServiceReplica {

	private static final UUID CLIENT = new UUID(0xC11E47, 1);

	private final PayloadMapper mapper = new PayloadMapper();

	private final HandlerRegistry registry;

	private final ReplicatedMaps maps = new ReplicatedMaps();

	private final ServiceStateMachine service;

	private Viewstamp last = Viewstamp.ZERO;

	/** Whether another copy runs a newer release, and is about to become the primary. */
	boolean newerElsewhere;

	/** The protocol version that the group has agreed on. */
	public int protocol = Versions.OLDEST_PROTOCOL;

	/** The state quota of the group. */
	public long quotaBytes = Long.MAX_VALUE;

	/** Added to the time of commands, which is a microsecond for each op-number. */
	public long clockOffsetNanos;

	/** How often the service has asked for a restart of the process. */
	public final AtomicInteger fatalErrors = new AtomicInteger();

	/**
	 * Create a copy.
	 * @param release creates the bean with the handlers
	 */
	public ServiceReplica(Function<ReplicatedState, Object> release) {
		this(release, new AtomicLong()::incrementAndGet);
	}

	/**
	 * Create a copy with a clock.
	 * @param release creates the bean with the handlers
	 * @param nanoTime the clock that says how long handlers take
	 */
	ServiceReplica(Function<ReplicatedState, Object> release, LongSupplier nanoTime) {
		this(true, nanoTime, (copy) -> List.of(release.apply(copy.maps)));
	}

	private ServiceReplica(boolean inlineHandlers, LongSupplier nanoTime,
			Function<ServiceReplica, List<Object>> release) {

		this.registry = new HandlerRegistry(this.mapper, false);
		this.service = new ServiceStateMachine(this.registry, this.mapper, this.maps, 1 << 20, StateShares.DEFAULT,
				inlineHandlers, nanoTime, this.fatalErrors::incrementAndGet);
		List<CandidateBean> beans = new ArrayList<>();
		for (Object bean : release.apply(this)) {
			beans.add(CandidateBean.of(beans.isEmpty() ? "bean" : "bean" + beans.size(), bean));
		}
		this.registry.register(beans);
	}

	/**
	 * Create a copy with several beans.
	 * @param release creates the beans with the handlers
	 */
	public static ServiceReplica of(Function<ReplicatedState, List<Object>> release) {
		return withBeans((copy) -> release.apply(copy.maps));
	}

	/**
	 * Create a copy with beans that need more than its maps.
	 * @param release creates the beans with the handlers
	 */
	public static ServiceReplica withBeans(Function<ServiceReplica, List<Object>> release) {
		return new ServiceReplica(true, new AtomicLong()::incrementAndGet, release);
	}

	/**
	 * Create a replica whose handlers are fast, but must not run on the event loop.
	 * @param release creates the bean with the handlers
	 */
	static ServiceReplica withPooledHandlers(Function<ReplicatedState, Object> release) {
		return new ServiceReplica(false, () -> 0, (replica) -> List.of(release.apply(replica.maps)));
	}

	/**
	 * What an application sends commands and queries with.
	 * @param client takes them to the group
	 * @param timeout how long each of them waits
	 */
	public VrTemplate template(VrClient client, Duration timeout) {
		return new VrTemplate(client, this.mapper, this.registry, () -> false, timeout, 1 << 20,
				(command, outcome, nanos) -> {
				});
	}

	public ServiceStateMachine service() {
		return this.service;
	}

	public ReplicatedMaps maps() {
		return this.maps;
	}

	/**
	 * Execute a command, and commit it.
	 * @return what its handler returned
	 */
	public <R> @Nullable R run(long opNumber, Command<R> command) {
		return decode(command, apply(opNumber, execute(opNumber, command)));
	}

	/**
	 * Execute the first timer if it is due, and commit that.
	 * @param opNumber also the time of the group, in microseconds
	 */
	public void runTimer(long opNumber) {
		apply(opNumber, execute(opNumber, TimerQueue.runCommand()));
	}

	/**
	 * Execute a command as the primary, with an entry that is not committed yet.
	 * @return the entry's payload
	 */
	byte[] execute(long opNumber, Command<?> command) {
		return execute(opNumber, payload(command));
	}

	byte[] execute(long opNumber, byte[] command) {
		byte[] payload = result(this.service.execute(new Invocation(opNumber, opNumber * 1000 + this.clockOffsetNanos,
				CLIENT, 1, opNumber, false, 3, this.protocol, this.quotaBytes, this.newerElsewhere), command));
		this.service.appended(opNumber, payload);
		return payload;
	}

	static Invocation invocation(long opNumber, boolean repeated) {

		return new Invocation(opNumber, opNumber * 1000, CLIENT, 1, opNumber, repeated, 3, Versions.OLDEST_PROTOCOL,
				Long.MAX_VALUE, false);
	}

	/**
	 * What an answer gives, worked out on this thread if it is not at hand.
	 */
	static byte[] result(HandlerResult answer) {
		byte[] result = answer.result();
		return (result != null) ? result : Objects.requireNonNull(answer.work()).get();
	}

	/**
	 * Apply an entry that is committed.
	 * @return the reply for the client
	 */
	byte[] apply(long opNumber, byte[] payload) {
		this.last = new Viewstamp(0, 0, opNumber);
		return this.service.apply(this.last, opNumber * 1000, payload);
	}

	byte[] payload(Command<?> command) {
		MessageType type = this.mapper.typeOf(HandlerKind.COMMAND, command.getClass());
		return this.mapper.encode(this.registry.nameOf(command.getClass()), type, command);
	}

	@SuppressWarnings("unchecked")
	<R> @Nullable R decode(Command<R> command, byte[] reply) {
		return (R) this.mapper.decodeResult(reply, this.mapper.typeOf(HandlerKind.COMMAND, command.getClass()));
	}

	public byte[] payload(Query<?> query) {
		MessageType type = this.mapper.typeOf(HandlerKind.QUERY, query.getClass());
		return this.mapper.encode(this.registry.nameOf(query.getClass()), type, query);
	}

	@SuppressWarnings("unchecked")
	<R> @Nullable R decode(Query<R> query, byte[] answer) {
		return (R) this.mapper.decodeResult(answer, this.mapper.typeOf(HandlerKind.QUERY, query.getClass()));
	}

	public <R> @Nullable R query(Query<R> query) {
		return decode(query, this.service.query(payload(query)));
	}

	Checkpoint checkpoint() {
		return Checkpoint.take(this.last, this.service.snapshot());
	}

}
