package dev.viewstamped.internal.service.template;

import java.util.Objects;
import java.util.function.Supplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.internal.protocol.client.QueryCall;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.service.execution.LocalService;
import dev.viewstamped.internal.service.execution.ServiceReader;
import dev.viewstamped.internal.service.handler.HandlerKind;
import dev.viewstamped.internal.service.handler.MessageType;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.json.UnreadableJsonException;
import org.jspecify.annotations.Nullable;

/**
 * Client-side wrapper of a query object, which is either serialized for a replica or run
 * directly on the local replica's state. A small, immutable one is only serialized once a
 * replica has to be asked; the handler of this process gets it as it is.
 */
final class TypedQuery implements QueryCall<QueryResponse> {

	/** So that those who wait, of whom only the number is bounded, need little memory. */
	private static final int MOST_WAITING_BYTES = 4096;

	private final String name;

	private final MessageType type;

	private final PayloadMapper mapper;

	private final int maxBytes;

	private final boolean quick;

	/** Until it is written. */
	private @Nullable Object query;

	private byte @Nullable [] written;

	/**
	 * Create a query.
	 * @throws IllegalArgumentException if it cannot be written as JSON
	 */
	TypedQuery(String name, MessageType type, Object query, PayloadMapper mapper, int maxBytes, LocalService service) {
		this.name = name;
		this.type = type;
		this.mapper = mapper;
		this.maxBytes = maxBytes;
		this.quick = service.isLeftToCallers(query.getClass());
		if (!this.quick || !type.message().isSmallValue(query)) {
			this.written = mapper.encode(name, type, query);
		}
		else {
			this.query = query;
		}
	}

	@Override
	public byte[] payload() {
		byte[] payload = this.written;
		if (payload == null) {
			payload = this.mapper.encode(this.name, this.type, Objects.requireNonNull(this.query));
			this.written = payload;
			this.query = null;
		}
		PayloadMapper.checkSize(HandlerKind.QUERY, this.name, payload, this.maxBytes);
		return payload;
	}

	@Override
	public boolean isLeftToCallers() {
		byte[] payload = this.written;
		return this.quick && (payload == null || payload.length <= MOST_WAITING_BYTES);
	}

	@Override
	public @Nullable QueryResponse ask(ReadableState open) {
		Object present = this.query;
		if (present == null) {
			QueryReply reply = open.answer(payload());
			return (reply != null) ? answered(reply) : null;
		}
		ServiceReader reader = (ServiceReader) open.reader();
		Supplier<@Nullable Object> value = reader.read(present);
		return (value != null)
				? new QueryResponse(open.groupId(), open.opNumber(), () -> read(value), () -> reader.token(open))
				: null;
	}

	@Override
	public QueryResponse answered(QueryReply reply) {
		return new QueryResponse(reply.groupId(), reply.opNumber(),
				() -> read(() -> this.mapper.decodeResult(reply.result(), this.type)),
				() -> new ReadToken(reply.groupId(), reply.epoch(), reply.opNumber()).encode());
	}

	private @Nullable Object read(Supplier<@Nullable Object> value) {
		try {
			return value.get();
		}
		catch (UnreadableJsonException ex) {
			throw new CommandFailedException("unreadable-result",
					"The answer to the query '%s' cannot be read: %s".formatted(this.name, ex.getMessage()));
		}
	}

}
