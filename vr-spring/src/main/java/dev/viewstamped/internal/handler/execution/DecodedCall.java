package dev.viewstamped.internal.handler.execution;

import java.util.function.Function;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A command or query that has arrived, with the state that it declares. It is decoded on
 * the thread of its handler, because the application's constructors may block. Among
 * several groups, however, the event loop needs the partition keys to admit it.
 */
public final class DecodedCall {

	private final Handler handler;

	private final byte[] payload;

	private final PayloadMapper mapper;

	private @Nullable Footprint footprint;

	private @Nullable Object message;

	/** Set if decoding the call or its partition keys failed. The call fails with it. */
	private @Nullable Throwable failure;

	public DecodedCall(Handler handler, byte[] payload, PayloadMapper mapper) {
		this.handler = handler;
		this.payload = payload;
		this.mapper = mapper;
	}

	private Footprint decodeKeys() {
		try {
			this.message = this.mapper.decode(this.payload, this.handler.type());
			return this.handler.type().partitions().footprintOf(this.handler.name(), this.message);
		}
		catch (RuntimeException | Error ex) {
			this.failure = ex;
			return Footprint.NONE;
		}
	}

	Handler handler() {
		return this.handler;
	}

	public Footprint footprint() {
		if (this.footprint == null) {
			this.footprint = this.handler.type().partitions().hasKeys() ? decodeKeys() : Footprint.GLOBAL;
		}
		return this.footprint;
	}

	/**
	 * Return the footprint that decides whether the call can run. A group that is alone
	 * has all partitions and locks none, so it treats each call like one without keys.
	 */
	Footprint footprintToAdmit(Transactions transactions, Function<String, Tree> state) {
		return (this.handler.type().partitions().hasKeys() && !transactions.isAlone(state)) ? footprint()
				: Footprint.GLOBAL;
	}

	/**
	 * Return the command, the query, or the arguments of the method.
	 */
	Object message() throws Throwable {
		// Invalid partition keys fail the call, even if nothing has needed them
		footprint();
		if (this.failure != null) {
			throw this.failure;
		}
		return (this.message != null) ? this.message : this.mapper.decode(this.payload, this.handler.type());
	}

	byte[] invoke(@Nullable CallContext context) throws Throwable {
		return this.mapper.encodeResult(this.handler.type(), this.handler.invoke(message(), context));
	}

}
