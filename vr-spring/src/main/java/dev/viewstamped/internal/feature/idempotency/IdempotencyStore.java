package dev.viewstamped.internal.feature.idempotency;

import java.lang.ScopedValue.CallableOp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import dev.viewstamped.CallerContext;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.handler.KeyDeclaration;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.CallIds;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.Deduplicator;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that have an {@link IdempotencyKey}, and remembers their results in a
 * replicated map with a time to live.
 * <p>
 * The result is stored in the same log entry as the handler's changes, so both are
 * committed or neither is. A duplicate that arrives before the commit finds the result in
 * the primary's uncommitted state. It gets a later log entry without changes, so it is
 * answered only after the original has been committed.
 */
public final class IdempotencyStore implements Deduplicator {

	public static final String MAP = "vr.idempotency";

	/** The map for calls with partition keys, each stored in its first partition. */
	private static final String PARTITIONED_MAP = MAP + ".partitioned";

	private static final List<String> TREES = List.of(MAP, ExpiryTimes.treeName(MAP), PARTITIONED_MAP,
			ExpiryTimes.treeName(PARTITIONED_MAP));

	private static final Log logger = NonBlockingLog.of(IdempotencyStore.class);

	private final TypedMap<UUID, RememberedCall> calls;

	private final TypedMap<PartitionedId, RememberedCall> partitionedCalls;

	private final PayloadMapper mapper;

	private final Fingerprints fingerprints;

	private final IdempotencySettings settings;

	private final AtomicLong replays = new AtomicLong();

	private final AtomicLong refusals = new AtomicLong();

	/** When a full store was last logged, in replicated time. */
	private volatile Instant warned = Instant.MIN;

	private volatile long keys;

	private volatile long sizeBytes;

	private IdempotencyStore(ReplicatedMaps maps, PayloadMapper mapper, IdempotencySettings settings) {
		this.calls = maps.createMap(MAP, UUID.class, RememberedCall.class);
		this.partitionedCalls = maps.createMap(PARTITIONED_MAP, PartitionedId.class, RememberedCall.class);
		this.mapper = mapper;
		this.fingerprints = new Fingerprints(mapper.json(), mapper.applicationJson());
		this.settings = settings;
	}

	/**
	 * Add idempotency keys to a service that has not started.
	 */
	public static IdempotencyStore plugInto(ServiceStateMachine service, IdempotencySettings settings) {
		IdempotencyStore store = new IdempotencyStore(service.maps(), service.mapper(), settings);
		store.measure(service.changes(), service::appliedTree);
		service.plugins().setDeduplicator(store);
		return store;
	}

	@Override
	public byte[] execute(Handler handler, Object message, CallContext context) throws Throwable {
		KeyDeclaration declaration = handler.type().key();
		String key = (declaration != null) ? declaration.keyIn(handler.name(), message) : null;
		if (declaration == null || key == null) {
			checkNoKeyIsIgnored(handler, context);
			return invoke(handler, message, context);
		}
		KeyedCall keyed = new KeyedCall(handler.name(), key, new HashSet<>());
		context.keyedCalls().add(keyed);
		return once(handler.signature(), message, keyed, retentionOf(declaration, context.envelope()),
				context.work().scope().footprint().first(), context, (id) -> {
					context.identifyBy(id);
					return invoke(handler, message, context);
				}, context::markReplayed);
	}

	@Override
	public @Nullable Object join(HandlerSignature inner, Object message, CallContext context,
			CallableOp<@Nullable Object, Throwable> call) throws Throwable {
		KeyDeclaration declaration = Objects.requireNonNull(inner.type().key());
		String key = (declaration.accessor().apply(message) != null) ? declaration.keyIn(inner.name(), message) : null;
		KeyedCall keyed = (key != null) ? begin(inner.name(), key, context.keyedCalls()) : null;
		if (keyed == null) {
			return call.call();
		}
		Footprint own = inner.type().partitions().footprintOf(inner.name(), message);
		Partition owner = (own.partitions().isEmpty() ? context.work().scope().footprint() : own).first();
		List<@Nullable Object> returned = new ArrayList<>(1);
		try {
			byte[] reply = once(inner, message, keyed, orDefault(declaration.retention()), owner, context, (_) -> {
				returned.add(call.call());
				return this.mapper.encodeResult(inner.type(), inner.toResult(returned.getFirst()));
			}, () -> {
			});
			return returned.isEmpty() ? replay(inner, reply) : returned.getFirst();
		}
		finally {
			context.keyedCalls().removeLast();
		}
	}

	/**
	 * Add a call to the running ones.
	 * @return the call, or {@code null} if it is already running, as is the outermost one
	 * when it passes its own proxy
	 */
	private static @Nullable KeyedCall begin(String command, String key, List<KeyedCall> running) {
		Set<UUID> remembered = new HashSet<>();
		for (KeyedCall outer : running) {
			if (outer.key().equals(key)) {
				if (outer.command().equals(command)) {
					return null;
				}
				remembered = outer.remembered();
			}
		}
		running.add(new KeyedCall(command, key, remembered));
		return running.getLast();
	}

	private @Nullable Object replay(HandlerSignature inner, byte[] reply) {
		try {
			return inner.toReturned(this.mapper.decodeResult(reply, inner.type()));
		}
		catch (UnreadableJsonException ex) {
			throw new IdempotencyKeyReusedException(
					"The command '%s' has already succeeded with this idempotency key, but its result cannot be read: %s"
						.formatted(inner.name(), ex.getMessage()));
		}
	}

	/** Return the remembered reply to a call, or else make the call and remember it. */
	private byte[] once(HandlerSignature handler, Object message, KeyedCall keyed, Duration retention,
			@Nullable Partition owner, CallContext context, FirstCall firstCall, Runnable onReplay) throws Throwable {
		UnitOfWork work = context.work();
		UUID id = idOf(handler.name(), keyed.key(), Objects.requireNonNull(handler.type().key()), context, owner);
		StateView view = (owner != null) ? work.scope().viewOf(owner, PARTITIONED_MAP, work) : work;
		RememberedCall first = this.calls.handlers()
			.read(view,
					() -> Optional.ofNullable((owner != null) ? this.partitionedCalls.get(new PartitionedId(owner, id))
							: this.calls.get(id)))
			.orElse(null);
		if (first != null && keyed.remembered().contains(id)) {
			// A batch passes its own key to another item
			return firstCall.make(id);
		}
		if (first != null) {
			checkArguments(first, handler, message);
			onReplay.run();
			this.replays.incrementAndGet();
			return first.reply();
		}
		checkCapacity(view, owner, context);
		// Compute the fingerprint first, because the handler may modify its arguments
		byte[] fingerprint = this.fingerprints.of(handler.type().message(), message);
		byte[] reply = firstCall.make(id);
		keyed.remembered().add(id);
		RememberedCall call = new RememberedCall(fingerprint, reply);
		return this.calls.handlers().read(view, () -> {
			if (owner != null) {
				this.partitionedCalls.put(new PartitionedId(owner, id), call, retention);
			}
			else {
				this.calls.put(id, call, retention);
			}
			return reply;
		});
	}

	/** The caller's release may have promised more than this one. */
	private Duration retentionOf(KeyDeclaration declaration, CallEnvelope caller) {
		CallEnvelope.Retention promised = caller.retention();
		return Collections.max(List.of(orDefault(declaration.retention()),
				orDefault((promised != null) ? promised.duration() : null)));
	}

	private Duration orDefault(@Nullable Duration retention) {
		return Objects.requireNonNullElse(retention, this.settings.retention());
	}

	private byte[] invoke(Handler handler, Object message, CallContext context) throws Throwable {
		return this.mapper.encodeResult(handler.type(), handler.invoke(message, context));
	}

	private void checkArguments(RememberedCall first, HandlerSignature handler, Object message) {
		if (!this.fingerprints.matches(first.fingerprint(), handler.type().message(), message)) {
			throw new IdempotencyKeyReusedException(("The idempotency key of the command '%s' was already used with "
					+ "other arguments, or with names that a release has changed since. That call has succeeded. "
					+ "Use a new key for a new request")
				.formatted(handler.name()));
		}
	}

	private static void checkNoKeyIsIgnored(Handler handler, CallContext context) {
		if (context.envelope().hasKey()) {
			throw new HandlerRefusal(("The command '%s' has an idempotency key that the primary's release does not "
					+ "declare. Finish deploying the release that has the @IdempotencyKey")
				.formatted(handler.name()), Reason.UNKNOWN_COMMAND);
		}
	}

	/**
	 * Derive the ID under which a call is remembered from its command, idempotency key,
	 * user, scope headers and partition. An absent header contributes nothing, so adding
	 * a scope header does not change the IDs of callers that never send it.
	 */
	private UUID idOf(String command, String key, KeyDeclaration declaration, CallerContext caller,
			@Nullable Partition owner) {
		CallerPrincipal principal = caller.principal();
		// Remember-me and a full login count as the same user
		String kind = principal.isAuthenticated() ? "USER" : principal.kind().name();
		List<String> parts = new ArrayList<>(List.of(command, key, kind, principal.name()));
		new TreeMap<>(caller.headers()).forEach((name, value) -> {
			if (declaration.scopeHeaders().contains(name) || this.settings.scopeHeaders().contains(name)) {
				parts.addAll(List.of(name, value));
			}
		});
		if (owner != null) {
			// The same key in another partition is a different call
			parts.add(HexFormat.of().formatHex(owner.prefix()));
		}
		ByteBuffer digest = ByteBuffer.wrap(new Digests().ofStrings(parts));
		return CallIds.uuid(digest.getLong(), digest.getLong());
	}

	private void checkCapacity(StateView view, @Nullable Partition owner, CallContext context) {
		long usedBytes = sizeBytes(view::tree);
		long limitBytes = this.settings.limitBytes(context.quotaOf(owner).quotaBytes());
		if (usedBytes < limitBytes) {
			return;
		}
		String message = ("New idempotency keys are refused until older ones expire, because the remembered calls "
				+ "have %s bytes and the limit is %s. Raise vr.idempotency.max-size, or shorten vr.idempotency.retention or the retention of an @IdempotencyKey. "
				+ "For Kafka records, store each partition's offset instead of a key, as the guide 'Message brokers' shows")
			.formatted(usedBytes, limitBytes);
		if (context.time().minus(Duration.ofMinutes(1)).isAfter(this.warned)) {
			this.warned = context.time();
			logger.warn(message);
		}
		this.refusals.incrementAndGet();
		throw new HandlerRefusal(message, Reason.BUSY);
	}

	private static long sizeBytes(Function<String, Tree> state) {
		long bytes = 0;
		for (String tree : TREES) {
			bytes += state.apply(tree).sizeBytes();
		}
		return bytes;
	}

	/**
	 * Keep {@link #keys()} and {@link #sizeBytes()} in step with the applied state.
	 */
	private void measure(ChangeFeed changes, Function<String, Tree> applied) {
		Runnable update = () -> {
			this.keys = applied.apply(MAP).size() + applied.apply(PARTITIONED_MAP).size();
			this.sizeBytes = sizeBytes(applied);
		};
		changes.watch(MAP, (_) -> update.run());
		changes.watch(PARTITIONED_MAP, (_) -> update.run());
		changes.onReplaced(update);
	}

	/**
	 * Return the number of remembered calls. May be called on any thread.
	 */
	public long keys() {
		return this.keys;
	}

	/**
	 * Return the size of the remembered calls. May be called on any thread.
	 */
	public long sizeBytes() {
		return this.sizeBytes;
	}

	/**
	 * Return how many calls this replica has answered with a remembered result.
	 */
	public long replays() {
		return this.replays.get();
	}

	/**
	 * Return how many new keys this replica has refused because the store was full.
	 */
	public long refusals() {
		return this.refusals.get();
	}

	/**
	 * A call that has succeeded.
	 *
	 * @param fingerprint the fingerprint of its arguments
	 * @param reply its encoded result
	 */
	record RememberedCall(byte[] fingerprint, byte[] reply) {
	}

	@FunctionalInterface
	private interface FirstCall {

		byte[] make(UUID id) throws Throwable;

	}

	private record PartitionedId(Partition owner, UUID id) {
	}

}
