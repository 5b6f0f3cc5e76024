package dev.viewstamped.internal.service.execution;

import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateReader;
import dev.viewstamped.internal.service.common.LongPoll;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.service.handler.Handler;
import dev.viewstamped.internal.service.handler.HandlerFailures;
import dev.viewstamped.internal.service.handler.HandlerKind;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.CurrentHandler;
import dev.viewstamped.internal.service.map.StateView;
import org.jspecify.annotations.Nullable;

/**
 * Runs query handlers against a snapshot of the local replica's state, on any thread.
 * Calling threads may run the quick ones whose beans have no proxy.
 */
public final class ServiceReader implements StateReader {

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final HandlerFailures failures;

	private final CurrentHandler handlers;

	private final Snapshot state;

	private final LongSupplier nanoTime;

	private volatile @Nullable String token;

	ServiceReader(HandlerRegistry registry, PayloadMapper mapper, HandlerFailures failures, CurrentHandler handlers,
			Snapshot state, LongSupplier nanoTime) {
		this.registry = registry;
		this.mapper = mapper;
		this.failures = failures;
		this.handlers = handlers;
		this.state = state;
		this.nanoTime = nanoTime;
	}

	@Override
	public byte @Nullable [] read(byte[] query) {
		Handler handler = this.registry.query(this.mapper.nameIn(query));
		return (handler != null && handler.isLeftToCallers()) ? answer(handler, query) : null;
	}

	/**
	 * Answer a query for whom it was written, be it quick or not.
	 */
	byte[] answer(Handler handler, byte[] query) {
		try {
			return call(handler, () -> handler.invoke(this.mapper, query, null));
		}
		catch (Throwable ex) {
			return this.failures.of(HandlerKind.QUERY, handler, ex);
		}
	}

	/**
	 * Answer a long poll.
	 * @param news gives what to wait for if there is nothing to tell
	 * @return the answer
	 */
	HandlerResult answer(Handler handler, LongPoll<Object> poll, Supplier<ChangeSignal> news) {
		try {
			return call(handler, () -> {
				Object value = Objects.requireNonNull(handler.invoke(poll, null));
				byte[] result = this.mapper.encodeResult(handler.type(), value);
				return poll.isNews(value) ? HandlerResult.of(result)
						: HandlerResult.unless(result, news.get(), poll.waitMillis());
			});
		}
		catch (Throwable ex) {
			return HandlerResult.of(this.failures.of(HandlerKind.QUERY, handler, ex));
		}
	}

	/**
	 * Answer a query that never changes, without writing it, nor the result if that never
	 * changes either.
	 * @return the result, still to be read, or what the handler has thrown; {@code null}
	 * if only the replica can answer it
	 */
	public @Nullable Supplier<@Nullable Object> read(Object query) {
		Handler handler = this.registry.queryOf(query.getClass());
		if (handler == null || !handler.isLeftToCallers()) {
			return null;
		}
		Result result;
		try {
			result = call(handler, () -> result(handler, handler.invoke(query, null)));
		}
		catch (Throwable ex) {
			result = new Result(null, this.failures.of(HandlerKind.QUERY, handler, ex));
		}
		byte[] written = result.written();
		if (written == null) {
			return result::value;
		}
		return (written.length > QueryReply.MAX_RESULT_BYTES) ? null
				: () -> this.mapper.decodeResult(written, handler.type());
	}

	private Result result(Handler handler, @Nullable Object value) {
		return (value == null || handler.type().result().isSmallValue(value)) ? new Result(value, null)
				: new Result(null, this.mapper.encodeResult(handler.type(), value));
	}

	private <T extends @Nullable Object> T call(Handler handler, CurrentHandler.Call<T> call) throws Throwable {
		long beginNanos = this.nanoTime.getAsLong();
		try {
			return this.handlers.run(new StateView(this.state::map), call);
		}
		finally {
			handler.cost().took(this.nanoTime.getAsLong() - beginNanos);
		}
	}

	/**
	 * The token of whoever has seen this state, the same for all.
	 * @param open the state that this is the reader of
	 */
	public String token(ReadableState open) {
		String known = this.token;
		if (known == null) {
			known = new ReadToken(open.groupId(), open.epoch(), open.opNumber()).encode();
			this.token = known;
		}
		return known;
	}

	/**
	 * What a handler has returned: a value that never changes, or another one, written.
	 */
	private record Result(@Nullable Object value, byte @Nullable [] written) {

	}

}
