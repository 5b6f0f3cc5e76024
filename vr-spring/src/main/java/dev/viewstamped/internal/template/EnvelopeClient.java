package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * {@link VrClient} that sends a {@link CallEnvelope} only to a group that has agreed on a
 * protocol version with envelopes. Until it knows of that agreement, it withholds the
 * envelope, and repeats the call if the replica asks for it. So no call runs without its
 * envelope in a group that has agreed, not even the first call of a process.
 * <p>
 * Sending the envelope first and falling back would not work: during a rolling upgrade,
 * an older primary makes a command that it cannot read wait for a newer primary.
 * <p>
 * Commands that are repeated keep their order, and later ones do not overtake them.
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

	/** The commands that may still have to be sent with their envelope. */
	private final SubmissionOrder order;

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
		this.order = new SubmissionOrder();
		this.waiting = new EnvelopeClient(this);
	}

	private EnvelopeClient(EnvelopeClient other) {
		this.client = other.client.waiting();
		this.composable = other.composable;
		this.mapper = other.mapper;
		this.agreedLocally = other.agreedLocally;
		this.nanoTime = other.nanoTime;
		this.asked = other.asked;
		this.order = other.order;
		this.waiting = this;
	}

	@Override
	public VrClient waiting() {
		return this.waiting;
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		if (!CallEnvelope.precedes(command) || (isAgreed() && this.order.isEmpty())) {
			return this.client.submit(command, timeout);
		}
		long startNanos = this.nanoTime.getAsLong();
		CompletableFuture<Optional<Reply>> negotiated = negotiate(command, Consistency.LINEARIZABLE, timeout,
				(plain) -> this.composable.submit(plain, timeout), Reply::result);
		SubmissionOrder.Position position = this.order.reserve();
		CompletableFuture<Reply> outcome = new CompletableFuture<>();
		negotiated.whenComplete((reply, failure) -> {
			if (failure == null && reply.isEmpty()) {
				position.run(() -> this.composable.submit(command, remaining(timeout, startNanos))
					.whenComplete((repeated, ex) -> complete(outcome, repeated, ex)));
				return;
			}
			// The caller's continuation may wait for a further command
			position.skip();
			complete(outcome, (failure == null) ? reply.get() : null, failure);
		});
		return outcome;
	}

	private static void complete(CompletableFuture<Reply> future, @Nullable Reply reply, @Nullable Throwable failure) {
		if (failure != null) {
			future.completeExceptionally(failure);
		}
		else {
			future.complete(reply);
		}
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		if (!CallEnvelope.precedes(query) || isAgreed()) {
			return this.client.query(query, consistency, afterOpNumber, timeout);
		}
		long startNanos = this.nanoTime.getAsLong();
		return negotiate(query, (consistency == Consistency.STALE) ? consistency : Consistency.LINEARIZABLE, timeout,
				(plain) -> this.composable.query(plain, consistency, afterOpNumber, timeout), QueryReply::result)
			.thenCompose((reply) -> reply.isPresent() ? CompletableFuture.completedFuture(reply.get())
					: this.composable.query(query, consistency, afterOpNumber, remaining(timeout, startNanos)));
	}

	private boolean isAgreed() {
		return this.asked.get() || this.agreedLocally.getAsBoolean();
	}

	private Duration remaining(Duration timeout, long startNanos) {
		return timeout.minusNanos(this.nanoTime.getAsLong() - startNanos);
	}

	/**
	 * Find out whether a call is to be sent with its envelope, by sending it without. If
	 * it must not run without, a probe is sent instead.
	 * @return the reply if the call has run, or nothing if it is to be sent with its
	 * envelope
	 */
	private <A> CompletableFuture<Optional<A>> negotiate(byte[] payload, Consistency probing, Duration timeout,
			Function<byte[], CompletableFuture<A>> send, Function<A, byte[]> result) {
		if (isAgreed()) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		String essential = CallEnvelope.in(payload, Versions.PROGRAMMING_MODEL_PROTOCOL).essentialPart();
		if (essential == null) {
			return send.apply(CallEnvelope.withhold(payload))
				.thenApply((reply) -> asksForEnvelope(result.apply(reply)) ? Optional.empty() : Optional.of(reply));
		}
		return this.composable.query(PROBE, probing, 0, timeout).thenApply((reply) -> {
			if (!asksForEnvelope(reply.result())) {
				throw HandlerRefusal.upgradePending(essential);
			}
			return Optional.empty();
		});
	}

	/**
	 * Return whether a result asks for the envelope, and remember if it does.
	 */
	private boolean asksForEnvelope(byte[] result) {
		boolean asks = this.mapper.wantsEnvelope(result);
		if (asks) {
			this.asked.set(true);
		}
		return asks;
	}

}
