package dev.viewstamped.internal.service.template;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.service.common.HandlerRefusal;
import dev.viewstamped.internal.service.handler.CallEnvelope;
import dev.viewstamped.internal.service.handler.PayloadMapper;

/**
 * {@link VrClient} that sends a {@link CallEnvelope} only to a group that has agreed on a
 * protocol version with envelopes. Until it knows of that agreement, it withholds the
 * envelope, and repeats the call if the replica asks for it. So no call runs without its
 * envelope in a group that has agreed, not even the first call of a process.
 * <p>
 * Sending the envelope first and falling back would not work: during a rolling upgrade,
 * an older primary makes a command that it cannot read wait for a newer primary.
 */
public final class EnvelopeClient implements VrClient {

	private static final byte[] PROBE = CallEnvelope.withhold(PayloadMapper.header(CallEnvelope.PROBE));

	private final VrClient client;

	/** The client whose futures may have dependent stages. */
	private final VrClient composable;

	private final PayloadMapper mapper;

	private final BooleanSupplier agreedLocally;

	private final LongSupplier nanoTime;

	/** Whether a replica has asked for an envelope. */
	private final AtomicBoolean asked;

	private final EnvelopeClient waiting;

	/**
	 * Create a client.
	 * @param agreedLocally whether the replica in this process has applied the agreement
	 * @param nanoTime the clock by which a repeated call keeps its timeout
	 */
	public EnvelopeClient(VrClient client, PayloadMapper mapper, BooleanSupplier agreedLocally, LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.client = client;
		this.composable = client;
		this.mapper = mapper;
		this.agreedLocally = agreedLocally;
		this.asked = new AtomicBoolean();
		this.waiting = new EnvelopeClient(this);
	}

	private EnvelopeClient(EnvelopeClient other) {
		this.client = other.client.waiting();
		this.composable = other.composable;
		this.mapper = other.mapper;
		this.agreedLocally = other.agreedLocally;
		this.nanoTime = other.nanoTime;
		this.asked = other.asked;
		this.waiting = this;
	}

	@Override
	public VrClient waiting() {
		return this.waiting;
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return isReadable(command) ? this.client.submit(command, timeout)
				: negotiate(command, Consistency.LINEARIZABLE, timeout, this.composable::submit, Reply::result);
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		if (isReadable(query)) {
			return this.client.query(query, consistency, afterOpNumber, timeout);
		}
		return negotiate(query, (consistency == Consistency.STALE) ? consistency : Consistency.LINEARIZABLE, timeout,
				(payload, remaining) -> this.composable.query(payload, consistency, afterOpNumber, remaining),
				QueryReply::result);
	}

	private boolean isReadable(byte[] payload) {
		return !CallEnvelope.precedes(payload) || this.asked.get() || this.agreedLocally.getAsBoolean();
	}

	private <A> CompletableFuture<A> negotiate(byte[] payload, Consistency probing, Duration timeout,
			BiFunction<byte[], Duration, CompletableFuture<A>> send, Function<A, byte[]> result) {
		long startNanos = this.nanoTime.getAsLong();
		Supplier<CompletableFuture<A>> sendWithEnvelope = () -> {
			this.asked.set(true);
			return send.apply(payload, timeout.minusNanos(this.nanoTime.getAsLong() - startNanos));
		};
		String essential = CallEnvelope.in(payload, Versions.PROGRAMMING_MODEL_PROTOCOL).essentialPart();
		if (essential == null) {
			return send.apply(CallEnvelope.withhold(payload), timeout)
				.thenCompose((reply) -> this.mapper.wantsEnvelope(result.apply(reply)) ? sendWithEnvelope.get()
						: CompletableFuture.completedFuture(reply));
		}
		return this.composable.query(PROBE, probing, 0, timeout)
			.thenCompose((reply) -> this.mapper.wantsEnvelope(reply.result()) ? sendWithEnvelope.get()
					: CompletableFuture.failedFuture(HandlerRefusal.upgradePending(essential)));
	}

}
