package dev.viewstamped.internal.template;

import java.lang.annotation.Retention;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.handler.KeyDeclaration;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.handler.context.OutgoingCall;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.handler.execution.PartialResult;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.spi.CallRetry;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.spi.LongPoll;
import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.support.OperatorCall;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Default {@link VrOperations} implementation, which sends commands and queries to the
 * replica group.
 */
public class VrTemplate implements VrOperations {

	/**
	 * The extra time that a blocked caller waits, so that the client's own timeout for
	 * the call fires first.
	 */
	private static final Duration MARGIN = Duration.ofSeconds(1);

	private final CallRouter router;

	private final PayloadMapper mapper;

	private final HandlerRegistry registry;

	private final BooleanSupplier insideHandler;

	private final Duration requestTimeout;

	private final int maxCommandBytes;

	private final CommandObserver observer;

	private final ContextPropagation propagation;

	private final @Nullable LocalReads reads;

	private final WaitingThreads threads = new WaitingThreads();

	private final CallValidator validator;

	private final RequestThreads requestThreads;

	private final WaitingRequests waitingRequests = new WaitingRequests();

	private volatile Duration defaultRetention = Duration.ZERO;

	/**
	 * Create a template.
	 * @param router sends each call to its group
	 * @param mapper encodes commands and queries, and decodes results
	 * @param registry provides the names of commands and queries
	 * @param insideHandler whether the calling thread is running a handler or a read
	 * @param requestTimeout how long a call waits
	 * @param maxCommandBytes the maximum size of a command or query
	 * @param validator checks each call before it is sent
	 * @param observer notified when a call completes
	 * @param propagation provides the context of each call
	 * @param snapshots the snapshots of the local replica, or {@code null} in client mode
	 */
	public VrTemplate(CallRouter router, PayloadMapper mapper, HandlerRegistry registry, BooleanSupplier insideHandler,
			Duration requestTimeout, int maxCommandBytes, CallValidator validator, CommandObserver observer,
			ContextPropagation propagation, @Nullable LocalSnapshots snapshots) {
		this.router = router;
		this.mapper = mapper;
		this.registry = registry;
		this.insideHandler = insideHandler;
		this.requestTimeout = requestTimeout;
		this.maxCommandBytes = maxCommandBytes;
		this.observer = observer;
		this.propagation = propagation;
		this.validator = validator;
		this.requestThreads = new RequestThreads(requestTimeout, System::nanoTime);
		this.reads = (snapshots != null) ? new LocalReads(snapshots, this::awaitReply, requestTimeout) : null;
	}

	public RequestThreads requestThreads() {
		return this.requestThreads;
	}

	public WaitingRequests waitingRequests() {
		return this.waitingRequests;
	}

	public boolean validates() {
		return this.validator != CallValidator.NONE;
	}

	@Override
	public <R extends @Nullable Object> CommandResult<R> executeForResult(Command<R> command) {
		return awaitCommand(callOf(HandlerKind.COMMAND, command));
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command) {
		return submit(command, this.requestTimeout);
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command,
			Duration timeout) {
		Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0,
				() -> "'timeout' must be positive, but is " + timeout.toMillis() + " ms");
		return this.<R>send(false, callOf(HandlerKind.COMMAND, command), timeout).future();
	}

	@Override
	@NullUnmarked
	public <R extends @Nullable Object> R query(Query<R> query) {
		return query(query, readOptionsOf(query));
	}

	/**
	 * Return the consistency that the handler of a query declares.
	 */
	ReadOptions readOptionsOf(Query<?> query) {
		Assert.notNull(query, "'query' must not be null");
		Handler handler = this.registry.queryOf(query.getClass());
		return (handler != null) ? handler.signature().readOptions() : ReadOptions.linearizable();
	}

	@Override
	public <R extends @Nullable Object> QueryResult<R> queryForResult(Query<R> query, ReadOptions options) {
		Call call = callOf(HandlerKind.QUERY, query);
		QueryResult<R> local = (query instanceof LocalQuery) ? runLocally(call, query, options) : null;
		return (local != null) ? local : awaitQuery(call, options);
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<QueryResult<R>> submitQuery(Query<R> query,
			ReadOptions options) {
		return this.<R>send(false, callOf(HandlerKind.QUERY, query), options).future();
	}

	@Override
	public <R extends @Nullable Object> Stream<R> queryAllInPages(Query<R> query) {
		Call call = callOnAllPartitions(query);
		BitSet unread = new BitSet();
		unread.set(0, Partition.SLOTS);
		return StreamSupport.stream(new Spliterators.AbstractSpliterator<R>(Long.MAX_VALUE, Spliterator.ORDERED) {

			@Override
			public boolean tryAdvance(Consumer<? super R> action) {
				if (unread.isEmpty()) {
					return false;
				}
				action.accept(VrTemplate.this.<R>nextPage(call, unread));
				return true;
			}

			// Never split, or a parallel stream would read all pages into memory
			@Override
			public @Nullable Spliterator<R> trySplit() {
				return null;
			}

		}, false);
	}

	/**
	 * Query the next page of partition slots, and on success remove them from the set.
	 */
	private <R extends @Nullable Object> R nextPage(Call call, BitSet unread) {
		NonBlockingThreads.refuse(call.kind(), call.name());
		return this.<PartialResult, R>start(call,
				(payload, _) -> this.router.queryPage(payload, unread, this.requestTimeout), (page) -> {
					R value = this.<R>queryValue(call.name(), call.type(), page.result());
					unread.andNot(page.slots());
					return value;
				})
			.await(this.threads, this.requestTimeout.plus(MARGIN));
	}

	private Call callOnAllPartitions(Query<?> query) {
		Call call = callOf(HandlerKind.QUERY, query);
		Assert.isTrue(!call.type().partitions().hasKeys(),
				() -> "'%s' has partition keys, so it cannot run on all partitions. Send it with query()"
					.formatted(call.name()));
		return call;
	}

	@Override
	public <R extends @Nullable Object> List<R> queryAll(Query<R> query) {
		Call call = callOnAllPartitions(query);
		NonBlockingThreads.refuse(call.kind(), call.name());
		return this.<List<byte[]>, List<R>>start(call,
				(payload, _) -> this.router.queryAll(payload, this.requestTimeout),
				(results) -> results.stream().<R>map((result) -> queryValue(call.name(), call.type(), result)).toList())
			.await(this.threads, this.requestTimeout.plus(MARGIN));
	}

	@Override
	public <T extends @Nullable Object> T read(ReadOptions options, Supplier<T> read) {
		ReadToken after = tokenOf(options);
		return this.insideHandler.getAsBoolean() ? read.get()
				: reads().read(options.consistency(), after, read, (value, _) -> value);
	}

	@Override
	public <T extends @Nullable Object> QueryResult<T> readForResult(ReadOptions options, Supplier<T> read) {
		Assert.state(!this.insideHandler.getAsBoolean() || reads().isReading(),
				"The state that a handler sees has no token. Use read instead of readForResult inside a handler");
		return reads().read(options.consistency(), tokenOf(options), read, LocalReads::withToken);
	}

	private LocalReads reads() {
		NonBlockingThreads.refuse("method", "VrOperations.read");
		Assert.state(this.reads != null, "A read needs a replica in this process, but vr.mode is 'client'. "
				+ "Put the code into a @ReplicatedQuery method of the replicas, and send that query");
		return this.reads;
	}

	private <R extends @Nullable Object> @Nullable QueryResult<R> runLocally(Call call, Query<R> query,
			ReadOptions options) {
		NonBlockingThreads.refuse(call.kind(), call.name());
		checkMaySend(call.name());
		Handler handler = this.registry.query(call.name());
		return (this.reads != null && handler != null && this.router.isLocal(call))
				? this.reads.query(handler, query, options.consistency(), tokenOf(options)) : null;
	}

	private QueryReply awaitReply(String name, byte[] query, Consistency consistency, @Nullable ReadToken after,
			Duration timeout) {
		return new PendingCall<QueryReply, QueryReply>(HandlerKind.QUERY, name, this.observer, CallScope.NONE,
				this.waitingRequests, () -> this.router.local().query(name, query, consistency, after, timeout, true),
				Function.identity())
			.await(this.threads, timeout.plus(MARGIN));
	}

	/**
	 * Send the call of a handler method, and wait for the handler's return value.
	 * @throws Throwable the handler's exception, as the method's caller should see it
	 */
	public @Nullable Object invoke(HandlerSignature signature, Object target, @Nullable Object[] arguments)
			throws Throwable {
		Call call = callOf(signature, target, arguments);
		try {
			return signature.toReturned((call.kind() == HandlerKind.COMMAND) ? awaitCommand(call).value()
					: awaitQuery(call, signature.readOptions()).value());
		}
		catch (CommandFailedException ex) {
			throw FailureTranslator.thrownBy(signature.method(), ex);
		}
	}

	/**
	 * Validate a nested call, which runs directly inside the current handler or read.
	 */
	public void validate(HandlerSignature signature, Object target, @Nullable Object[] arguments) {
		RuntimeException invalid = this.validator.findViolations(callOf(signature, target, arguments));
		if (invalid != null) {
			throw invalid;
		}
	}

	private static Call callOf(HandlerSignature signature, Object target, @Nullable Object[] arguments) {
		MessageType type = signature.type();
		return type.isArguments() ? new Call(signature.name(), type, arguments, signature.method(), target)
				: new Call(signature.name(), type, checkNotNull(type.kind(), arguments[0]), null, null);
	}

	private Call callOf(HandlerKind kind, Object message) {
		Class<?> messageClass = checkNotNull(kind, message).getClass();
		String name = this.registry.nameOf(messageClass);
		MessageType type = this.mapper.typeOf(kind, messageClass, name);
		if (type.partitions().hasKeys()) {
			// Prefer the local handler's message type, because only the handler's
			// annotations show whether the call uses the global state
			Handler handler = (kind == HandlerKind.COMMAND) ? this.registry.commandOf(messageClass)
					: this.registry.queryOf(messageClass);
			type = (handler != null) ? handler.type() : type;
		}
		return new Call(name, type, message, null, null);
	}

	private static Object checkNotNull(HandlerKind kind, @Nullable Object message) {
		if (message == null) {
			throw new IllegalArgumentException("'%s' must not be null".formatted(kind));
		}
		return message;
	}

	private <R extends @Nullable Object> CommandResult<R> awaitCommand(Call call) {
		return await(call, () -> this.<R>send(true, call, this.requestTimeout));
	}

	private <R extends @Nullable Object> QueryResult<R> awaitQuery(Call call, ReadOptions options) {
		return await(call, () -> this.<R>send(true, call, options));
	}

	private <A, T> T await(Call call, Supplier<PendingCall<A, T>> send) {
		NonBlockingThreads.refuse(call.kind(), call.name());
		Supplier<T> attempt = () -> block(call, send);
		// The library's features have their own retries, or can do without the group
		return call.name().startsWith(LibraryNames.PREFIX) ? attempt.get() : CallRetry.call(attempt);
	}

	private <A, T> T block(Call call, Supplier<PendingCall<A, T>> send) {
		Duration timeout = this.requestTimeout.plus(MARGIN);
		RequestThreads.Wait wait;
		try {
			// A long poll waits for an event, such as an unlock, and not for the group
			wait = (call.message() instanceof LongPoll) ? RequestThreads.Wait.UNCOUNTED
					: this.requestThreads.enter(call.name());
		}
		catch (CommandRejectedException refusal) {
			if (!(call.message() instanceof Essential)) {
				return this.<A, T>refused(call, refusal).await(this.threads, timeout);
			}
			send(false, call, this.requestTimeout).future();
			throw new CommandOutcomeUnknownException(("The command '%s' was sent, but too many request threads are "
					+ "blocked to wait for it. The command may have been applied")
				.formatted(call.name()));
		}
		try {
			return send.get().await(this.threads, timeout);
		}
		finally {
			wait.end();
		}
	}

	private <A, T> PendingCall<A, T> refused(Call call, RuntimeException reason) {
		return new PendingCall<>(call.kind(), call.name(), this.observer, CallScope.NONE, null,
				() -> CompletableFuture.<A>failedFuture(reason), (_) -> {
					throw reason;
				});
	}

	private <R extends @Nullable Object> PendingCall<Reply, CommandResult<R>> send(boolean blocking, Call call,
			Duration timeout) {
		return start(call, (payload, footprint) -> this.router.submit(call, footprint, payload, timeout, blocking),
				(reply) -> result(call.name(), call.type(), reply));
	}

	private <R extends @Nullable Object> PendingCall<QueryReply, QueryResult<R>> send(boolean blocking, Call call,
			ReadOptions options) {
		ReadToken token = tokenOf(options);
		return start(call, (payload, footprint) -> this.router.query(call, footprint, payload, options.consistency(),
				token, this.requestTimeout, blocking), (reply) -> result(call.name(), call.type(), reply));
	}

	/**
	 * Start a call. Every command and query passes through this method, on the thread of
	 * its caller.
	 * @param transmit hands the payload to the client
	 * @param result converts the reply
	 */
	private <A, T> PendingCall<A, T> start(Call call, BiFunction<byte[], Footprint, CompletableFuture<A>> transmit,
			Function<A, T> result) {
		checkMaySend(call.name());
		RuntimeException invalid = this.validator.findViolations(call);
		if (invalid != null) {
			return refused(call, invalid);
		}
		Footprint footprint = call.type().partitions().footprintOf(call.name(), call.message());
		OutgoingCall outgoing = (call.message() instanceof OperatorCall operator)
				? OutgoingCall.of(operator.principal()) : this.propagation.send(call.kind(), call.name());
		byte[] payload = encode(outgoing, call.name(), call.type(), call.message());
		// A long poll waits for an event, and an essential call ends the waits of others
		boolean counted = !(call.message() instanceof LongPoll || call.message() instanceof Essential);
		return new PendingCall<>(call.kind(), call.name(), this.observer, outgoing.scope(),
				counted ? this.waitingRequests : null, () -> {
					if (call.method() == null) {
						this.registry.checkName(call.kind(), call.message().getClass(), call.name());
					}
					PayloadMapper.checkSize(call.kind(), call.name(), payload, this.maxCommandBytes);
					return transmit.apply(payload, footprint);
				}, result);
	}

	private <R extends @Nullable Object> CommandResult<R> result(String name, MessageType type, Reply reply) {
		Viewstamp viewstamp = reply.viewstamp();
		try {
			R value = value(type, reply.result());
			ReadToken token = new ReadToken(reply.groupId(), viewstamp.epoch(), viewstamp.opNumber());
			return new CommandResult<>(value, viewstamp, token.encode());
		}
		catch (UnreadableJsonException ex) {
			throw new CommandOutcomeUnknownException(
					"The command '%s' was applied at %s, but its result cannot be read: %s".formatted(name, viewstamp,
							ex.getMessage()));
		}
	}

	private <R extends @Nullable Object> QueryResult<R> result(String name, MessageType type, QueryReply reply) {
		R value = queryValue(name, type, reply.result());
		ReadToken token = new ReadToken(reply.groupId(), reply.epoch(), reply.opNumber());
		return new QueryResult<>(value, reply.opNumber(), token.encode());
	}

	private <R extends @Nullable Object> R queryValue(String name, MessageType type, byte[] result) {
		try {
			return value(type, result);
		}
		catch (UnreadableJsonException ex) {
			throw new CommandFailedException("unreadable-result",
					"The result of query '%s' cannot be read: %s".formatted(name, ex.getMessage()));
		}
	}

	/**
	 * Decode a result. The cast is safe because the message class declares its type.
	 */
	@SuppressWarnings({ "unchecked", "NullAway" })
	private <R extends @Nullable Object> R value(MessageType type, byte[] result) {
		return (R) this.mapper.decodeResult(result, type);
	}

	private byte[] encode(OutgoingCall call, String name, MessageType type, Object message) {
		try {

			KeyDeclaration key = type.key();
			boolean hasKey = key != null && key.keyIn(name, message) != null;
			return this.mapper.encode(hasKey ? call.envelope().withKey(retentionOf(key)) : call.envelope(), name, type,
					message);
		}
		catch (RuntimeException | Error ex) {
			if (!(ex instanceof InvalidIdempotencyKeyException)) {
				call.scope().failed(ex);
			}
			call.scope().close();
			throw ex;
		}
	}

	private CallEnvelope.@Nullable Retention retentionOf(@Nullable KeyDeclaration key) {
		Duration declared = (key != null) ? key.retention() : null;
		return (declared != null) ? new CallEnvelope.Retention(declared, declared.compareTo(this.defaultRetention) > 0)
				: null;
	}

	/** Set how long a primary remembers a call that declares no retention. */
	public void setDefaultRetention(Duration retention) {
		this.defaultRetention = retention;
	}

	/**
	 * Reject a call from inside a handler or a read. The library's own calls may happen
	 * inside a read, for example when it touches a lazily loaded HTTP session.
	 */
	private void checkMaySend(String name) {
		if (!this.insideHandler.getAsBoolean()) {
			return;
		}
		if (this.validator.isValidating()) {
			// Allow the library's own calls, because a validator may look up the user's
			// locale, which loads the HTTP session from the group
			Assert.state(name.startsWith(LibraryNames.PREFIX),
					() -> "A validator cannot send '%s'. Check the state in the handler instead".formatted(name));
			return;
		}
		if (this.reads == null || !this.reads.isReading()) {
			throw new IllegalStateException("A handler cannot send commands or queries or acquire locks, because "
					+ "its replica would deadlock. Call the other handler's method directly, or send the command "
					+ "from outside the handler");
		}
		if (!name.startsWith(LibraryNames.PREFIX)) {
			throw new IllegalStateException(("'%s' cannot be sent inside VrOperations.read, because it would not "
					+ "run on the snapshot of that read. Send it before or after the read")
				.formatted(name));
		}
	}

	private static @Nullable ReadToken tokenOf(ReadOptions options) {
		if (options.consistency() != Consistency.CAUSAL) {
			return null;
		}
		String token = options.token();
		if (token == null) {
			throw new IllegalArgumentException("A causal read requires a token. Use ReadOptions.causalAfter(token)");
		}
		return ReadToken.parse(token);
	}

}
