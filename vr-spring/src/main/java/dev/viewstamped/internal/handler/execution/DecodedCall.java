package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.handler.PayloadMapper;
import org.jspecify.annotations.Nullable;

/**
 * A command or query that has arrived, with the state that it declares. A call with
 * partition keys is decoded on the event loop, because the keys decide whether it can
 * run. Any other call is decoded on the thread of its handler.
 */
public final class DecodedCall {

	private final Handler handler;

	private final byte[] payload;

	private final PayloadMapper mapper;

	private Footprint footprint = Footprint.GLOBAL;

	private @Nullable Object message;

	/** Set if decoding the call or its partition keys failed. The call fails with it. */
	private @Nullable Throwable failure;

	public DecodedCall(Handler handler, byte[] payload, PayloadMapper mapper) {
		this.handler = handler;
		this.payload = payload;
		this.mapper = mapper;
		if (handler.type().partitions().hasKeys()) {
			decode();
		}
	}

	private void decode() {
		try {
			Object decoded = this.mapper.decode(this.payload, this.handler.type());
			this.footprint = this.handler.type().partitions().footprintOf(this.handler.name(), decoded);
			this.message = decoded;
		}
		catch (RuntimeException | Error ex) {
			this.failure = ex;
			this.footprint = Footprint.NONE;
		}
	}

	Handler handler() {
		return this.handler;
	}

	public Footprint footprint() {
		return this.footprint;
	}

	/**
	 * Return the command, the query, or the arguments of the method.
	 */
	Object message() throws Throwable {
		if (this.failure != null) {
			throw this.failure;
		}
		return (this.message != null) ? this.message : this.mapper.decode(this.payload, this.handler.type());
	}

	byte[] invoke(@Nullable CallContext context) throws Throwable {
		return this.mapper.encodeResult(this.handler.type(), this.handler.invoke(message(), context));
	}

}
